package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.replication.Mode;
import dev.understudy.systems.ControllerQuorum.AlterPartition;
import dev.understudy.systems.ControllerQuorum.Heartbeat;
import dev.understudy.systems.ControllerQuorum.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Kafka in KRaft mode: one partition with three replicas.
 *
 * <p>With {@code acks=all} a write waits for every in-sync replica, not for a majority. A follower
 * leaves that set when its session with the controllers expires, or when it lags for 30 s; until then
 * writes stall. The set may shrink to the leader alone, which takes writes unless {@code
 * min.insync.replicas} forbids it.
 *
 * <p>Only the controllers change the set, and they choose the next leader from it. So a leader that is
 * cut off acknowledges nothing, except with {@code acks=1}.
 */
public final class KafkaController implements RealSystem {
  private static final String ACKS = "acks";
  private static final String MIN_IN_SYNC = "min.insync.replicas";
  private static final String UNCLEAN = "unclean.leader.election.enable";

  private static final Duration SESSION = Duration.ofSeconds(9); // broker.session.timeout.ms
  private static final Duration HEARTBEAT = Duration.ofSeconds(2); // broker.heartbeat.interval.ms
  private static final Duration MAX_LAG = Duration.ofSeconds(30); // replica.lag.time.max.ms
  private static final Partition FIRST = new Partition(1, 1, "athens", Promotable.MEMBERS);

  private final Tuning tuning;
  private final boolean waitsForAll;
  private final long minInSync;
  private final boolean electsUnclean;

  /** With the default settings. */
  public KafkaController() {
    this(Tuning.NONE.and(ACKS, "all").and(MIN_IN_SYNC, "1").and(UNCLEAN, "false"));
  }

  private KafkaController(Tuning tuning) {
    this.tuning = tuning;
    waitsForAll = !tuning.word(ACKS, "all", "-1", "1").equals("1");
    minInSync = tuning.number(MIN_IN_SYNC, 1, 3);
    electsUnclean = tuning.isOn(UNCLEAN);
  }

  @Override
  public Map<String, String> settings() {
    return tuning.values();
  }

  @Override
  public KafkaController with(String setting, String value) {
    return new KafkaController(tuning.with(setting, value));
  }

  @Override
  public String version() {
    return "Kafka 3.9 in KRaft mode, replication factor 3";
  }

  @Override
  public String leftOut() {
    return "failures of the controllers, acks=0, consumers, and the page cache: a real broker"
        + " acknowledges before it flushes. No failure measured here needs an unclean election."
        + References.CLIENT + ": request.timeout.ms of a producer is 30 s.";
  }

  @Override
  public Profile profile() {
    Mode promise = waitsForAll ? Mode.QUORUM : Mode.ASYNC;
    return new Profile("kafka-controller", promise, List.of("controller"), "expired");
  }

  @Override
  public Duration interval() {
    return HEARTBEAT;
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    cluster.start(Broker::new, Promotable.MEMBERS.toArray(String[]::new));
    cluster.attach(() -> new ControllerQuorum(FIRST, SESSION, electsUnclean), "controller");
  }

  /** A replica of the partition. */
  private final class Broker extends Promotable {
    // Volatile. Until the controllers have answered, a leader waits for everybody.
    private Partition partition = FIRST;
    private final SortedSet<String> awaited =
        new TreeSet<>(MEMBERS); // in sync, or proposed as such
    private final SortedMap<String, Duration> caughtUpAt = new TreeMap<>(); // by follower
    private long highWatermark; // what a follower needs to be in sync

    @Override
    protected Handlers handlers() {
      return super.handlers().on(Partition.class, this::onPartition);
    }

    @Override
    protected void onStart() {
      super.onStart();
      setTimer("session", Duration.ofMillis(1), this::keepSession);
    }

    private void keepSession() {
      send("controller", new Heartbeat());
      if (state().epoch().equals(new Epoch(partition.epoch(), self()))) {
        proposeInSync();
      }
      setTimer("session", HEARTBEAT, this::keepSession);
    }

    /** A follower counts before the controllers add it, and until they have removed it. */
    private void proposeInSync() {
      List<String> inSync =
          awaited.stream().filter(broker -> !isLagging(broker)).toList();
      if (!inSync.equals(partition.inSync()) || inSync.size() < awaited.size()) {
        send("controller", new AlterPartition(partition.version(), inSync));
      }
    }

    private boolean isLagging(String broker) {
      return now().minus(caughtUpAt.getOrDefault(broker, now())).compareTo(MAX_LAG) > 0;
    }

    private void onPartition(String controller, Partition told) {
      if (told.version() > partition.version()) {
        partition = told;
        awaited.clear();
        awaited.addAll(told.inSync());
      }
      if (partition.leader().equals(self())) {
        lead(partition.epoch());
      }
    }

    @Override
    protected void beginsToLead() {
      highWatermark = state().log().size();
      peers().forEach(follower -> caughtUpAt.put(follower, now()));
    }

    @Override
    protected void heardFrom(String follower, long index) {
      if (index >= highWatermark) {
        caughtUpAt.put(follower, now());
        awaited.add(follower);
      }
    }

    @Override
    protected boolean takesWrites() {
      return partition.leader().equals(self())
          && (!waitsForAll || partition.inSync().size() >= minInSync);
    }

    @Override
    protected long replicatedIndex(long own, SortedMap<String, Long> followers) {
      long replicated = heldByAll(awaited, own, followers);
      highWatermark = Math.max(highWatermark, replicated);
      if (!takesWrites()) {
        return 0;
      }
      return waitsForAll ? replicated : own;
    }
  }
}
