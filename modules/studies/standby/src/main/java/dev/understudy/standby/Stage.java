package dev.understudy.standby;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.recovery.Disks;
import dev.understudy.recovery.Machine;
import dev.understudy.recovery.Monitor;
import dev.understudy.replica.Leading;
import dev.understudy.replica.Replica;
import dev.understudy.replication.standby.Standby;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of a drill: replicas and three clients, a permanent failure, and a node that takes over.
 * Subclasses decide what fails and which node takes over.
 */
abstract class Stage {
  static final String LEADER = "athens";
  static final String ARCHIVIST = "archivist";
  static final String OPERATOR = "operator";
  static final String SPARE = "delphi";

  private static final int VALUE = 4096;
  private static final Duration MOST_PATIENCE = Duration.ofMinutes(30);

  final Cluster cluster;
  final StandbyKind kind;
  final Setting setting;
  final List<String> replicas = new ArrayList<>(); // that always have the data
  final List<String> asked = new ArrayList<>(); // the nodes that clients use
  private final RandomStream random;
  private final Clock clock;
  private final SimulatedDisk archive;
  private final SimulatedDisk vault;

  /** Creates a stage on which a standby of this kind takes over. */
  Stage(Cluster cluster, StandbyKind kind, Setting setting) {
    this.cluster = cluster;
    this.kind = kind;
    this.setting = setting;
    long seed = cluster.trace().seed();
    random = new RandomStream(seed, "standby drill");
    clock = Disks.clock(cluster);
    archive = Disks.simulated(seed, ARCHIVIST);
    vault = Disks.simulated(seed, "vault");
  }

  /**
   * Starts all nodes that run before the failure, and returns the name of the one that the monitor
   * alerts.
   */
  abstract String setUp();

  /** The failure, which never ends. */
  abstract Fault failure();

  /** The index of the last entry of the lost log that the new leader has. */
  abstract long cameBack();

  /** The replicas from which backups are made; empty if there are no backups. */
  abstract List<String> backedUp();

  /** The asynchronous standby; "" if there is none. */
  abstract String behind();

  final void playWithoutFailure(Duration time) {
    setUp();
    writers().writeFor(time);
  }

  final void play() {
    String next = setUp();
    Writers writers = writers();
    writers.load(setting.bytes(), VALUE);
    if (!backedUp().isEmpty()) {
      beginBackups();
    }
    cluster.join("monitor", new Monitor(LEADER, next, setting.heartbeat(), setting.misses()));
    Duration interval = setting.backupEvery();
    writers.writeFor(interval.plus(random.nextDuration(Duration.ZERO, interval)));
    cluster.begin(failure());
    writers.writeUntilBack(MOST_PATIENCE);
    writers.writeFor(Duration.ofMillis(500));
    writers.audit();
  }

  private Writers writers() {
    return new Writers(cluster, List.of("alice", "bob", "carol"), asked);
  }

  /** The last index of the promoted member's log at its promotion; 0 if none was promoted. */
  final long ledFrom() {
    return cluster.members().stream()
        .map(member -> cluster.state(member, Replica.State.class))
        .mapToLong(Replica.State::ledFrom)
        .max()
        .orElse(0);
  }

  /** The last index of this standby's log at its promotion; 0 if it was not promoted. */
  final long ledFrom(String standby) {
    Leading.State leading = cluster.state(standby, Standby.State.class).leading();
    return leading == null ? 0 : leading.ledFrom();
  }

  /** The size of the vault and of the archivist's store, in bytes. */
  final long bytesOfBackups() {
    return archive.used() + vault.used();
  }

  /** The state of the archivist after its last backup. */
  final Archivist.State lastBackup() {
    return cluster.state(ARCHIVIST, Archivist.State.class);
  }

  /** Adds a machine that can be provisioned after the failure. */
  final void spare() {
    Machine.Spare spare = new Machine.Spare(
        target(), setting.provisioning(), setting.bytesPerSecond(), setting.perRecord());
    SimulatedDisk disk = Disks.simulated(cluster.trace().seed(), SPARE);
    cluster.join(SPARE, Machine.idle(disk, DurableStore.Options.defaults(), clock, spare));
    asked.add(SPARE);
  }

  private BackupTarget target() {
    return DirectoryTarget.on(vault, "the vault");
  }

  private void beginBackups() {
    String system = "%032x".formatted(cluster.trace().seed());
    Archivist.Place place =
        new Archivist.Place(archive, system, target(), clock, DurableStore.Options.defaults());
    cluster.join(ARCHIVIST, archivist(place));
  }

  /** Creates the node that makes the backups. */
  Archivist archivist(Archivist.Place place) {
    return new Archivist(backedUp(), place, setting.backupEvery());
  }

  static Duration ms(long millis) {
    return Duration.ofMillis(millis);
  }
}
