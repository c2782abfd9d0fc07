package dev.understudy.blueprint;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.DrillWatch.Inventory;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.replication.Entry;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.SimulatedDisk;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** What a person does in a drill: makes a backup, and builds a new cluster from what has survived. */
final class DrillPerson {
  private final BlueprintDrill drill;
  private final Cluster cluster;
  private final BackupTarget vault = DirectoryTarget.on(new SimulatedDisk(new Random(0)), "vault");

  DrillPerson(BlueprintDrill drill, Cluster cluster) {
    this.drill = drill;
    this.cluster = cluster;
  }

  void backUp() {
    backups().full(cluster);
  }

  /** Starts again from the backup, and reads these keys. */
  Inventory restore(List<String> keys) {
    return rebuild(drill.blueprint.restoring(Restore.from(vault)), keys);
  }

  /** Archives the log, starts again from just before the operator's first write, and reads the keys. */
  Inventory restoreToMistake(List<String> keys) {
    backups().log(cluster);
    Restore point = backups().before(write -> write.client().equals(DrillAudit.OPERATOR));
    return rebuild(drill.blueprint.restoring(point), keys);
  }

  /** Starts again from the most recent log of the members that still run, and reads these keys. */
  Inventory promote(List<String> keys) {
    List<Entry> log =
        cluster.read(LogReplica.class, member -> member.state().log()).values().stream()
            .max(Comparator.comparingLong(DrillPerson::lastEpoch).thenComparingInt(List::size))
            .orElseThrow();
    List<Entry> entries = log.stream()
        .map(entry -> new Entry(BlueprintBackups.EPOCH, entry.request()))
        .toList();
    return rebuild(drill.blueprint.beginningWith(Beginning.of(entries)), keys);
  }

  private BlueprintBackups backups() {
    return BlueprintBackups.of("drill", vault, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
  }

  private Inventory rebuild(Blueprint filled, List<String> keys) {
    try (Cluster rebuilt = Cluster.simulated(1)) {
      rebuilt.keep(Keep.NOTHING);
      filled.startIn(rebuilt, cluster.members());
      return new DrillWatch(drill, rebuilt, rebuilt.members()).inventory(keys);
    }
  }

  private static long lastEpoch(List<Entry> log) {
    return log.isEmpty() ? 0 : log.getLast().epoch();
  }
}
