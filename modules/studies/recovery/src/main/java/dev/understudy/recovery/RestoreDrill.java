package dev.understudy.recovery;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Kind;
import dev.understudy.checker.Drill;
import dev.understudy.checker.DrillRun;
import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import dev.understudy.storage.DurableStore;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A database is lost permanently, machine and disk, while clients write. A monitor notices this,
 * and a new machine is provided, restored from the backups, verified and found by the clients. The
 * drill measures each of these steps in virtual time.
 *
 * <p>Simulated: the missing heartbeats; the bytes of the backup, which are read twice, once to
 * check and once to copy them; the opening of the restored store; and the clients, which ask both
 * machines in turn until one answers. Declared: how long it takes until a machine is ready, the
 * read rate, and how long the replay of a record takes.
 *
 * <p>A run breaks a promise if the database does not recover, if the steps do not add up to the RTO
 * that clients saw, or if a write is lost that was acknowledged before the last backup began.
 */
public final class RestoreDrill {

  /**
   * The settings of a run. A restore takes size divided by rate: a store of 1 GiB at 64 MiB/s and
   * one of 16 MiB at 1 MiB/s take the same time. So a small store can represent a large one.
   *
   * @param bytes the amount of data before clients start, in values of 4 KiB
   * @param bytesPerSecond the read rate of the new machine
   * @param heartbeat how often the monitor asks
   * @param misses the number of missing answers after which it suspects a failure
   * @param provisioning the time until a new machine is ready
   * @param perRecord how long the replay of a record takes
   */
  public record Setting(
      long bytes,
      long bytesPerSecond,
      Duration heartbeat,
      int misses,
      Duration provisioning,
      Duration perRecord) {

    /** Refuses values with which a run would not end. */
    public Setting {
      Require.notNegative("provisioning", provisioning);
      Require.notNegative("perRecord", perRecord);
      if (bytes < 0 || bytesPerSecond < 1 || misses < 1 || heartbeat.toMillis() < 1) {
        throw new IllegalArgumentException(
            "a restore drill needs 0 bytes or more, a rate above 0, 1 miss or more and a heartbeat"
                + " of 1 ms or more, but it has "
                + "%d, %d, %d and %s".formatted(bytes, bytesPerSecond, misses, heartbeat));
      }
    }

    /**
     * This amount of data, read at 1 MiB per second; a heartbeat every second, of which three must
     * be missing; half a minute for a machine; 10 µs per record.
     */
    public static Setting ofBytes(long bytes) {
      return new Setting(
          bytes,
          1 << 20,
          Duration.ofSeconds(1),
          3,
          Duration.ofSeconds(30),
          Duration.ofNanos(10_000));
    }

    /** A copy with another read rate. */
    public Setting withBytesPerSecond(long rate) {
      return new Setting(bytes, rate, heartbeat, misses, provisioning, perRecord);
    }

    /** A copy with another monitor. */
    public Setting withHeartbeat(Duration interval, int most) {
      return new Setting(bytes, bytesPerSecond, interval, most, provisioning, perRecord);
    }

    /** A copy with another time until a new machine is ready. */
    public Setting withProvisioning(Duration time) {
      return new Setting(bytes, bytesPerSecond, heartbeat, misses, time, perRecord);
    }

    /** A copy with another time for the replay of a record. */
    public Setting withPerRecord(Duration time) {
      return new Setting(bytes, bytesPerSecond, heartbeat, misses, provisioning, time);
    }
  }

  private static final String DATABASE = "athens";
  private static final String SPARE = "byzantium";
  private static final String AUDITOR = "auditor";
  private static final List<String> CLIENTS = List.of("alice", "bob");
  private static final int VALUE = 4096;
  private static final Duration MOST_PATIENCE = Duration.ofHours(3);
  private static final Duration MOST_LATENCY = Duration.ofMillis(2); // without faults

  private final Cluster cluster;
  private final Setting setting;
  private final RandomStream random;
  private final BackupTarget vault;
  private final Clock clock;
  private final List<String> written = new ArrayList<>();
  private final Map<String, Future<Outcome<String>>> underWay = new LinkedHashMap<>();
  private Machine database;
  private Duration lastBackup; // when it began
  private Duration failure;
  private boolean isWritingAgain;
  private boolean isClosing;

  /** Runs the drill once. The same seed gives the same run. */
  public static RestoreRun run(Setting setting, long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      return run(setting, cluster);
    }
  }

  /** Runs the drill in a new simulated cluster, whose trace can be read afterwards. */
  static RestoreRun run(Setting setting, Cluster cluster) {
    RestoreDrill drill = new RestoreDrill(setting, cluster);
    drill.play();
    return drill.measured();
  }

  private RestoreDrill(Setting setting, Cluster cluster) {
    this.cluster = cluster;
    this.setting = setting;
    long seed = cluster.trace().seed();
    random = new RandomStream(seed, "restore drill");
    vault = DirectoryTarget.on(Disks.simulated(seed, "vault"), "the vault");
    clock = Disks.clock(cluster);
    cluster.start(
        () -> database = Machine.serving(
            Disks.simulated(seed, DATABASE),
            DurableStore.Options.defaults(),
            clock,
            "%032x".formatted(seed)),
        DATABASE);
    Machine.Spare spare = new Machine.Spare(
        vault, setting.provisioning(), setting.bytesPerSecond(), setting.perRecord());
    cluster.start(
        () -> Machine.idle(
            Disks.simulated(seed, SPARE), DurableStore.Options.defaults(), clock, spare),
        SPARE);
    cluster.runFor(Duration.ofMillis(100));
    cluster.join("monitor", new Monitor(DATABASE, SPARE, setting.heartbeat(), setting.misses()));
  }

  private void play() {
    cluster.await(database.work(store -> Disks.load(store, setting.bytes(), VALUE)));
    backUp(Kind.FULL);
    CLIENTS.forEach(cluster::client);
    CLIENTS.forEach(this::write);
    runFor(300, 1500);
    backUp(Kind.INCREMENTAL);
    runFor(100, 1500);
    failure = cluster.now();
    cluster.crash(DATABASE); // and it never restarts
    while (!isWritingAgain && cluster.now().compareTo(failure.plus(MOST_PATIENCE)) < 0) {
      cluster.runFor(Duration.ofMillis(200));
    }
    cluster.runFor(Duration.ofMillis(500));
    isClosing = true;
    CLIENTS.forEach(client -> cluster.await(underWay.get(client)));
    Client auditor = cluster.client(AUDITOR);
    for (String key : written) {
      if (!cluster.await(auditor.get(key)).isOk()) {
        return;
      }
    }
  }

  private void runFor(long leastMillis, long mostMillis) {
    cluster.runFor(
        random.nextDuration(Duration.ofMillis(leastMillis), Duration.ofMillis(mostMillis)));
  }

  private void backUp(Kind kind) {
    lastBackup = cluster.now();
    cluster.await(database.work(store -> Backups.of(vault, clock).create(kind, store::hold)));
  }

  /** Lets a client write, and write again when it knows the outcome. */
  private void write(String client) {
    String key = client + "/" + (written.size() + 1);
    written.add(key);
    boolean isAfterFailure = failure != null;
    Future<Outcome<String>> outcome = cluster.client(client).put(key, "here");
    underWay.put(client, outcome);
    outcome.onSuccess(known -> {
      isWritingAgain |= known.isOk() && isAfterFailure;
      if (!isClosing) {
        write(client);
      }
    });
  }

  private RestoreRun measured() {
    DrillRun drill = Drill.measure(cluster.trace(), AUDITOR);
    Duration sinceBackup = failure.minus(lastBackup);
    Map<Step, Duration> steps = steps();
    Duration total = steps.values().stream().reduce(Duration.ZERO, Duration::plus);
    if (drill.rto().isEmpty()) {
      drill = drill.violating("the database did not come back");
    } else if (steps.values().stream().anyMatch(Duration::isNegative)) {
      drill = drill.violating("a step ended before the previous one: " + steps);
    } else if (!total.equals(drill.rto().get())) {
      drill = drill.violating("the steps take %s together, but clients waited %s: %s"
          .formatted(total, drill.rto().get(), steps));
    }
    // An answer that was under way when the database failed still arrives, and RPO includes it.
    if (drill.rpo().compareTo(sinceBackup.plus(MOST_LATENCY)) > 0) {
      drill = drill.violating("writes of the last %s are lost, but the last backup began %s before"
          .formatted(drill.rpo(), sinceBackup));
    }
    Machine.State spare = cluster.state(SPARE, Machine.State.class);
    return new RestoreRun(
        setting, spare.restoredBytes(), spare.replayed(), steps, sinceBackup, drill);
  }

  /** The time from one step's end to the next. Steps that did not end are missing. */
  private Map<Step, Duration> steps() {
    Map<Step, Duration> steps = new EnumMap<>(Step.class);
    Duration before = failure;
    for (Step step : Step.values()) {
      Optional<Duration> end = step == Step.SWITCH ? firstWrite() : endOf(step);
      if (end.isEmpty()) {
        return steps;
      }
      steps.put(step, end.get().minus(before));
      before = end.get();
    }
    return steps;
  }

  private Optional<Duration> endOf(Step step) {
    return cluster.trace().events().stream()
        .filter(event ->
            event instanceof TraceEvent.Noted noted && noted.remark().equals(step.remark()))
        .map(event -> Duration.ofNanos(event.atNanos()))
        .findFirst();
  }

  /** When a client first got an acknowledgement for a write that it had sent after the failure. */
  private Optional<Duration> firstWrite() {
    return History.of(cluster.trace()).operations().stream()
        .filter(write -> write.command() instanceof Command.Put)
        .filter(write -> write.outcome().isOk() && write.called().compareTo(failure) > 0)
        .map(Operation::returned)
        .min(Comparator.naturalOrder());
  }
}
