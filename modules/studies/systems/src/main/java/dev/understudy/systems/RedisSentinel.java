package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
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
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Redis with Sentinel: asynchronous replication, and three Sentinels with the settings of the
 * documentation's example and the default {@code down-after-milliseconds} of 30 s.
 *
 * <p>A Sentinel that gets no answer from the primary asks the others whether it is down. If a quorum of
 * two says so, the Sentinels elect one of them, and that one promotes the replica with the most recent
 * data. Nothing stops the old primary: clients that still reach it write data that will be lost.
 * {@code min-replicas-to-write} limits that to {@code min-replicas-max-lag} seconds; no setting
 * prevents it.
 */
public final class RedisSentinel implements RealSystem {
  private static final List<String> SENTINELS = List.of("sentinel-1", "sentinel-2", "sentinel-3");
  private static final int MAJORITY = 2;

  private static final String QUORUM = "quorum";
  private static final String DOWN_AFTER = "down-after-milliseconds";
  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String MAX_LAG = "min-replicas-max-lag";
  private static final Tuning DEFAULTS = Tuning.NONE
      .and(DOWN_AFTER, "30000")
      .and(MIN_REPLICAS, "0")
      .and(MAX_LAG, "10")
      .and(QUORUM, "2");

  private static final Duration PING = Duration.ofSeconds(1);
  private static final Duration HELLO = Duration.ofSeconds(2);
  private static final Duration FAILOVER_TIMEOUT = Duration.ofMinutes(3);

  /** The messages between Sentinels. */
  sealed interface Message {}

  /** Is the primary down? With a candidate it also asks for a vote in this epoch. */
  record IsDown(long epoch, String candidate) implements Message {}

  /** Answers {@link IsDown}, with the candidate that got the sender's vote in this epoch. */
  record Opinion(long epoch, boolean isDown, String vote) implements Message {}

  /** Announces who is the primary since this epoch. */
  record Hello(long epoch, String primary) implements Message {}

  private final Tuning tuning;
  private final int quorum;
  private final Duration downAfter;
  private final long minReplicas;
  private final Duration maxLag;

  /** With the default settings. */
  public RedisSentinel() {
    this(DEFAULTS);
  }

  /** With another quorum, and another time without an answer after which the primary is down. */
  public RedisSentinel(int quorum, Duration downAfter) {
    this(DEFAULTS
        .with(QUORUM, quorum)
        .with(DOWN_AFTER, Require.positive("downAfter", downAfter).toMillis()));
  }

  private RedisSentinel(Tuning tuning) {
    this.tuning = tuning;
    quorum = (int) tuning.number(QUORUM, 1, SENTINELS.size());
    downAfter = Duration.ofMillis(tuning.number(DOWN_AFTER, 100, 600_000));
    minReplicas = tuning.number(MIN_REPLICAS, 0, 2);
    maxLag = Duration.ofSeconds(tuning.number(MAX_LAG, 0, 3600));
  }

  @Override
  public Map<String, String> settings() {
    return tuning.values();
  }

  @Override
  public RedisSentinel with(String setting, String value) {
    return new RedisSentinel(tuning.with(setting, value));
  }

  @Override
  public String version() {
    return "Redis 7.0";
  }

  @Override
  public String leftOut() {
    return "the command WAIT, and persistence: here every write is on the primary's disk."
        + " min-replicas-to-write limits the loss; no setting of Redis prevents it."
        + References.CLIENT + ".";
  }

  @Override
  public Duration limit() {
    return RealSystem.super.limit().plus(downAfter);
  }

  @Override
  public Profile profile() {
    return new Profile("redis-sentinel", Mode.ASYNC, SENTINELS, "down");
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    cluster.start(Server::new, "athens", "byzantium", "cyrene");
    cluster.attach(() -> new Sentinel(quorum, downAfter), SENTINELS.toArray(String[]::new));
  }

  /** A Redis server. */
  private final class Server extends LogReplica {
    private final SortedMap<String, Duration> heardAt = new TreeMap<>(); // volatile, by replica

    Server() {
      super(Mode.ASYNC);
    }

    /** A primary that restarts empty before the Sentinels notice stays the primary. */
    @Override
    protected boolean noticesLostDisk() {
      return false;
    }

    @Override
    protected void heardFrom(String replica, long index) {
      heardAt.put(replica, now());
    }

    @Override
    protected boolean takesWrites() {
      long good = heardAt.values().stream()
          .filter(at -> now().minus(at).compareTo(maxLag) <= 0)
          .count();
      return maxLag.isZero() || good >= minReplicas;
    }
  }

  /** Watches the primary, and takes part in its replacement. */
  static final class Sentinel extends Node {
    /** The durable state: the primary since an epoch, and the last vote. */
    record Known(long epoch, String primary, long votedEpoch, String vote) {}

    private final int quorum;
    private final Duration downAfter;

    private Known known; // durable, or a restarted Sentinel could vote twice in an epoch

    // Volatile.
    private FailureDetector detector;
    private Duration quietUntil = Duration.ZERO; // no failover of its own before that
    private final SortedSet<String> saidDown = new TreeSet<>();
    private final SortedSet<String> voters =
        new TreeSet<>(); // for itself, in the epoch it voted in
    private final SortedMap<String, Standing> replicas = new TreeMap<>();

    Sentinel(int quorum, Duration downAfter) {
      this.quorum = quorum;
      this.downAfter = downAfter;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of(Message.class)
          .on(IsDown.class, this::onIsDown)
          .on(Opinion.class, this::onOpinion)
          .on(Hello.class, this::onHello)
          .on(Standing.class, replicas::put)
          .answers(Promoted.class);
    }

    @Override
    protected void onStart() {
      known = load(Known.class).orElse(new Known(1, peers().get(0), 1, ""));
      follow(known.epoch(), known.primary());
      ping();
      hello();
    }

    private void follow(long epoch, String primary) {
      known = new Known(epoch, primary, known.votedEpoch(), known.vote());
      save(known);
      detector = new FixedTimeout(downAfter);
      detector.heartbeat(now());
      quietUntil = Duration.ZERO;
    }

    private void ping() {
      String primary = known.primary();
      ask(primary, new Survey(0), PING, Standing.class, answer -> {
        if (answer.isOk() && primary.equals(known.primary())) {
          detector.heartbeat(now());
        }
      });
      saidDown.clear();
      if (detector.isSuspected(now()) && now().compareTo(quietUntil) >= 0) {
        SENTINELS.forEach(sentinel -> send(sentinel, new IsDown(0, ""))); // itself included
      }
      setTimer("ping", Collections.min(List.of(PING, downAfter)), this::ping);
    }

    private void hello() {
      SENTINELS.forEach(sentinel -> send(sentinel, new Hello(known.epoch(), known.primary())));
      setTimer("hello", HELLO, this::hello);
    }

    private void onHello(String sentinel, Hello hello) {
      if (hello.epoch() > known.epoch()) {
        follow(hello.epoch(), hello.primary());
      }
    }

    /** Votes once in an epoch, for the first that asks. */
    private void onIsDown(String sentinel, IsDown question) {
      if (question.epoch() > known.votedEpoch()) {
        known = new Known(known.epoch(), known.primary(), question.epoch(), question.candidate());
        save(known);
        cancelTimer("election"); // leaves the failover to that candidate
        quietUntil = now().plus(FAILOVER_TIMEOUT.multipliedBy(2));
      }
      String vote = question.epoch() == known.votedEpoch() ? known.vote() : "";
      reply(new Opinion(question.epoch(), detector.isSuspected(now()), vote));
    }

    private void onOpinion(String sentinel, Opinion opinion) {
      if (opinion.epoch() == 0 && opinion.isDown()) {
        saidDown.add(sentinel);
        if (saidDown.size() >= quorum && now().compareTo(quietUntil) >= 0) {
          traceRole("down", known.epoch());
          quietUntil = now().plus(FAILOVER_TIMEOUT.multipliedBy(2));
          // At random times, so that not every Sentinel votes for itself.
          setTimer("election", Duration.ofMillis(random().nextInt(1000)), this::askForVotes);
        }
      } else if (opinion.vote().equals(self()) && opinion.epoch() == known.votedEpoch()) {
        voters.add(sentinel);
        if (voters.size() == MAJORITY) {
          traceRole("elected", opinion.epoch());
          replicas.clear();
          peers().forEach(replica -> send(replica, new Survey(0)));
          setTimer("choose", PING, () -> promote(opinion.epoch()));
        }
      }
    }

    private void askForVotes() {
      voters.clear();
      IsDown question = new IsDown(known.votedEpoch() + 1, self());
      SENTINELS.forEach(sentinel -> send(sentinel, question)); // its own vote included
    }

    private void promote(long epoch) {
      replicas.remove(known.primary());
      replicas.keySet().stream()
          .max(Comparator.comparingLong(replica -> replicas.get(replica).lastIndex()))
          .ifPresent(best -> {
            send(best, new Survey(epoch));
            Promote order = new Promote(new Configuration(epoch, 0, Mode.ASYNC, peers()));
            ask(best, order, PING, Promoted.class, answer -> {
              if (answer.isOk()) {
                follow(epoch, best);
                hello();
              }
            });
          });
    }

    @Override
    public Known state() {
      return known;
    }
  }
}
