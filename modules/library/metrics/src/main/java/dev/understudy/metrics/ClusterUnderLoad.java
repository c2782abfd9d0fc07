package dev.understudy.metrics;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.replica.LagAlarm;
import dev.understudy.replica.LagWatch;
import dev.understudy.replica.LogBounds;
import dev.understudy.replica.Replica;
import dev.understudy.replica.Status;
import dev.understudy.replication.Mode;
import dev.understudy.replication.standby.Standby;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An example to observe: replicas on event loops of this process, in real time, standbys that
 * follow the last replica in a chain, and clients that write at a constant rate. Journals are in
 * memory. No trace is kept, and long values are written to fewer keys, so that memory stays
 * bounded.
 */
public final class ClusterUnderLoad implements AutoCloseable {
  /** The names of the members; a cluster uses the first ones. */
  public static final List<String> NAMES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus");

  /** The names of the standbys; a cluster uses the first ones. */
  public static final List<String> STANDBYS = List.of("knossos", "lindos", "miletus", "naxos");

  private static final Duration TICK = Duration.ofMillis(20);
  private static final int CLIENTS = 8;
  private static final int MOST_UNDER_WAY = 64; // if the cluster is slower than the clients
  private static final int MOST_KEYS = 1_000;
  private static final int MOST_BYTES = 32 << 20; // for all values, and again for each log

  private final Cluster cluster = Cluster.local();
  private final Map<String, Replica> replicas = new ConcurrentHashMap<>();
  private final Map<String, Standby> standbys = new ConcurrentHashMap<>();
  private final List<Client> clients = new ArrayList<>();
  private final AtomicInteger underWay = new AtomicInteger();
  private final AtomicLong acknowledged = new AtomicLong();
  private final Settings settings;
  private final String victim;
  private long begun;
  private boolean isDisturbed;

  /**
   * The settings.
   *
   * @param mode how writes are acknowledged
   * @param members the number of replicas, 2 to 5
   * @param standbys the number of standbys, 0 to 4
   * @param writesPerSecond the rate of writes
   * @param valueBytes the length of a value
   * @param lagLimit the lag at which the alarm is raised
   * @param isDisturbed whether the last member is cut off during the second of every three {@code
   *     phase}s
   * @param phase the length of a phase
   */
  public record Settings(
      Mode mode,
      int members,
      int standbys,
      int writesPerSecond,
      int valueBytes,
      Duration lagLimit,
      boolean isDisturbed,
      Duration phase) {}

  /** Starts the cluster. The listener is called for lag alarms, on the event loop of the leader. */
  public ClusterUnderLoad(Settings settings, Consumer<LagAlarm> listener) {
    this.settings = settings;
    List<String> names = NAMES.subList(0, settings.members());
    victim = names.get(names.size() - 1);
    cluster.keep(Recorder.Keep.NOTHING);
    cluster.start(() -> watched(listener), names.toArray(String[]::new));
    String upstream = victim;
    for (String standby : STANDBYS.subList(0, settings.standbys())) {
      String above = upstream;
      cluster.attach(() -> watched(above), standby);
      upstream = standby;
    }
    for (int i = 1; i <= CLIENTS; i++) {
      clients.add(cluster.client("client" + i));
    }
  }

  private Replica watched(Consumer<LagAlarm> listener) {
    return new Replica(settings.mode()) {
      @Override
      protected void onStart() {
        replicas.put(self(), this);
        super.onStart();
      }

      @Override
      protected LagWatch lagWatch() {
        return new LagWatch(settings.lagLimit(), listener);
      }

      @Override
      protected LogBounds logBounds() {
        return boundsOfLogs();
      }
    };
  }

  private Standby watched(String upstream) {
    return new Standby(upstream) {
      @Override
      protected void onStart() {
        standbys.put(self(), this);
        super.onStart();
      }

      @Override
      protected LogBounds logBounds() {
        return boundsOfLogs();
      }
    };
  }

  private LogBounds boundsOfLogs() {
    LogBounds usual = LogBounds.DEFAULT;
    int most = Math.min(usual.mostEntries(), Math.max(16, MOST_BYTES / settings.valueBytes()));
    return new LogBounds(most, most / 8, usual.mostCharacters(), usual.mostUnderWay());
  }

  /** Functions that ask each member for its status, by name. */
  public Map<String, Supplier<Future<Status>>> statuses() {
    Map<String, Supplier<Future<Status>>> statuses = new TreeMap<>();
    for (String name : cluster.members()) {
      statuses.put(name, () -> replicas.get(name).status());
    }
    return statuses;
  }

  /** Functions that ask each standby for its status, by name. */
  public Map<String, Supplier<Future<Standby.Status>>> standbyStatuses() {
    Map<String, Supplier<Future<Standby.Status>>> statuses = new TreeMap<>();
    for (String name : STANDBYS.subList(0, settings.standbys())) {
      statuses.put(name, () -> standbys.get(name).status());
    }
    return statuses;
  }

  /** Writes until {@code isStopped} returns true, which is checked about fifty times per second. */
  public void run(BooleanSupplier isStopped) {
    Duration began = cluster.now();
    while (!isStopped.getAsBoolean()) {
      Duration passed = cluster.now().minus(began);
      disturb(passed);
      long due = passed.toNanos() * settings.writesPerSecond() / 1_000_000_000L;
      while (begun < due && underWay.get() < MOST_UNDER_WAY) {
        write();
      }
      begun = Math.max(begun, due); // late writes are skipped, not caught up with
      cluster.runFor(TICK);
    }
  }

  /** The number of writes acknowledged so far. */
  public long acknowledged() {
    return acknowledged.get();
  }

  private void write() {
    begun++;
    underWay.incrementAndGet();
    Client client = clients.get((int) (begun % CLIENTS));
    int keys = Math.min(MOST_KEYS, Math.max(1, MOST_BYTES / settings.valueBytes()));
    client.put("key" + begun % keys, "x".repeat(settings.valueBytes())).onComplete(done -> {
      underWay.decrementAndGet();
      if (done.succeeded() && done.result().isOk()) {
        acknowledged.incrementAndGet();
      }
    });
  }

  private void disturb(Duration passed) {
    if (!settings.isDisturbed()) {
      return;
    }
    boolean disturbs = passed.dividedBy(settings.phase()) % 3 == 1;
    if (disturbs && !isDisturbed) {
      cluster.isolate(victim);
    } else if (!disturbs && isDisturbed) {
      cluster.heal();
    }
    isDisturbed = disturbs;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
