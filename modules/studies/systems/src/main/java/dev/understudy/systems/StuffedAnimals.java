package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Promoted;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The stuffed-animal cluster: a child's favourite animal is the primary, two more of the same make are
 * its replicas, and three observers look after them.
 *
 * <p>The observers tell each other whether they miss the primary. Once two of three do, each looks for
 * a replica, and the first to find one promotes it. In a tie the observer that has run longest wins. If
 * the promotion fails, the second replica is next. The search begins after the missing animal, so the
 * replicas take turns and wear out evenly.
 */
public final class StuffedAnimals implements RealSystem {
  /** The observers. */
  static final List<String> OBSERVERS = List.of("aunt", "father", "mother");

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The messages between the observers. */
  sealed interface Message {}

  /** Who is the primary of this epoch, and whether the sender misses it. */
  record Gossip(long epoch, String primary, boolean isMissing) implements Message {}

  /** The sender has found a replica, and wants to promote it in this epoch. */
  record Claim(long epoch, Duration uptime, String observer) implements Message {}

  /** Agrees to a {@link Claim}. */
  record Agreed(long epoch) implements Message {}

  private final Tuning tuning;
  private final int agreement;

  /** Two of three observers have to agree. */
  public StuffedAnimals() {
    this(2);
  }

  StuffedAnimals(int agreement) {
    this(Tuning.NONE.and("quorum", String.valueOf(agreement)));
  }

  private StuffedAnimals(Tuning tuning) {
    this.tuning = tuning;
    agreement = (int) tuning.number("quorum", 1, OBSERVERS.size());
  }

  @Override
  public Map<String, String> settings() {
    return tuning.values();
  }

  @Override
  public StuffedAnimals with(String setting, String value) {
    return new StuffedAnimals(tuning.with(setting, value));
  }

  @Override
  public String version() {
    return "no real product";
  }

  @Override
  public String leftOut() {
    return "any fence, and any waiting for replicas.";
  }

  @Override
  public Profile profile() {
    return new Profile("stuffed-animals", Mode.ASYNC, OBSERVERS, "search");
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    cluster.start(() -> new LogReplica(Mode.ASYNC), "athens", "byzantium", "cyrene");
    cluster.attach(() -> new Observer(agreement), OBSERVERS.toArray(String[]::new));
  }

  /** Looks after the primary together with the other observers. */
  static final class Observer extends Node {
    /** The durable state: the primary, its epoch, and the latest epoch that it agreed to. */
    record Known(long epoch, String primary, long agreed) {}

    private static final Claim NONE = new Claim(0, Duration.ZERO, "");
    private static final Comparator<Claim> BY_UPTIME =
        Comparator.comparing(Claim::uptime).thenComparing(Claim::observer);

    private final int agreement;

    private Known known; // durable, or a restarted observer could agree to two claims of one epoch

    // Volatile.
    private FailureDetector detector;
    private final SortedSet<String> missing = new TreeSet<>(); // observers that miss the primary
    private Duration startedAt;
    private Duration busyUntil = Duration.ZERO; // with a replacement, its own or another's
    private String found = ""; // the replica that it wants to promote
    private Claim claim = NONE;
    private final SortedSet<String> supporters = new TreeSet<>(); // of that claim

    Observer(int agreement) {
      this.agreement = agreement;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of(Message.class)
          .on(Gossip.class, this::onGossip)
          .on(Claim.class, this::onClaim)
          .on(Agreed.class, this::onAgreed)
          .answers(Standing.class, Promoted.class);
    }

    @Override
    protected void onStart() {
      startedAt = now();
      follow(load(Known.class).orElse(new Known(1, peers().get(0), 1)));
      check();
    }

    private void follow(Known newer) {
      known = newer;
      save(known);
      detector = new FixedTimeout(TIMEOUT);
      detector.heartbeat(now()); // a primary that never answers has to be missed too
      missing.clear();
      busyUntil = Duration.ZERO;
    }

    private void check() {
      String primary = known.primary();
      ask(primary, new Survey(0), INTERVAL, Standing.class, answer -> {
        if (answer.isOk() && primary.equals(known.primary())) {
          detector.heartbeat(now());
        }
      });
      missing.clear(); // an observer that is silent itself does not count
      Gossip gossip = new Gossip(known.epoch(), primary, detector.isSuspected(now()));
      OBSERVERS.forEach(observer -> send(observer, gossip)); // itself included
      setTimer("check", INTERVAL, this::check);
    }

    private void onGossip(String observer, Gossip gossip) {
      if (gossip.epoch() > known.epoch()) {
        follow(new Known(gossip.epoch(), gossip.primary(), known.agreed()));
      }
      if (gossip.isMissing() && gossip.epoch() == known.epoch()) {
        missing.add(observer);
      }
      boolean isIdle = now().compareTo(busyUntil) >= 0;
      if (missing.size() >= agreement && missing.contains(self()) && isIdle) {
        traceRole("search", known.epoch());
        lookFor(next(known.primary()));
      }
    }

    private String next(String animal) {
      return peers().get((peers().indexOf(animal) + 1) % peers().size());
    }

    private void lookFor(String replica) {
      busyUntil = now().plus(INTERVAL.multipliedBy(5));
      ask(replica, new Survey(0), INTERVAL, Standing.class, answer -> {
        if (answer instanceof Outcome.Ok<Standing> standing) {
          claim(replica, Math.max(known.agreed(), standing.value().epoch()) + 1);
        } else {
          lookFor(next(replica));
        }
      });
    }

    private void claim(String replica, long epoch) {
      found = replica;
      claim = new Claim(epoch, now().minus(startedAt), self());
      agreeTo(epoch);
      supporters.clear();
      OBSERVERS.forEach(observer -> send(observer, claim));
      onAgreed(self(), new Agreed(epoch));
    }

    private void agreeTo(long epoch) {
      known = new Known(known.epoch(), known.primary(), epoch);
      save(known);
    }

    /**
     * Agrees to one claim in each epoch. In a tie it gives up its own claim if the other observer
     * has run longer.
     */
    private void onClaim(String observer, Claim other) {
      boolean isTie = other.epoch() == claim.epoch() && BY_UPTIME.compare(other, claim) > 0;
      if (other.epoch() > known.agreed() || isTie) {
        claim = NONE;
        agreeTo(other.epoch());
        busyUntil = now().plus(INTERVAL.multipliedBy(5));
        reply(new Agreed(other.epoch()));
      }
    }

    private void onAgreed(String observer, Agreed message) {
      if (message.epoch() == claim.epoch()) {
        supporters.add(observer);
        if (supporters.size() >= agreement) {
          claim = NONE;
          promote(found, message.epoch());
        }
      }
    }

    private void promote(String replica, long epoch) {
      traceRole("promote", epoch);
      Configuration configuration = new Configuration(epoch, 0, Mode.ASYNC, peers());
      send(replica, new Survey(epoch));
      ask(replica, new Promote(configuration), INTERVAL, Promoted.class, answer -> {
        if (answer.isOk()) {
          follow(new Known(epoch, replica, known.agreed()));
        } else {
          lookFor(next(replica));
        }
      });
    }

    @Override
    public Known state() {
      return known;
    }
  }
}
