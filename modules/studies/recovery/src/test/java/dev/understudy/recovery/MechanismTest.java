package dev.understudy.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Kind;
import dev.understudy.cluster.Cluster;
import dev.understudy.recovery.Mechanism.DailyDump;
import dev.understudy.recovery.Mechanism.DiskSnapshots;
import dev.understudy.recovery.Mechanism.LogArchive;
import dev.understudy.recovery.Mechanism.Secondary;
import dev.understudy.recovery.Mechanism.StagingCopy;
import dev.understudy.storage.Command;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Without the cause of its failure, each mechanism restores the database. */
class MechanismTest {
  @AutoClose
  private final Cluster cluster = Cluster.simulated(5);

  private final Clock clock = Disks.clock(cluster);
  private final Disk disk = Disks.simulated(5, "db1");
  private final Disk place = Disks.simulated(5, "place");
  private Machine database;
  private Host operator;

  @BeforeEach
  void start() {
    cluster.start(
        () -> database = Machine.serving(disk, FiveBackups.OPTIONS, clock, "5".repeat(32)), "db1");
    operator = cluster.join("operator", new Host());
    cluster.runFor(Duration.ofSeconds(1));
  }

  private void write(int first, int count) {
    cluster.await(database.work(store -> {
      List<Future<?>> all = new ArrayList<>();
      for (int i = first; i < first + count; i++) {
        all.add(store.execute("w", i, new Command.Put("toys/" + i % 50, "x".repeat(1000) + i)));
      }
      return Future.all(all).mapEmpty();
    }));
  }

  private SortedMap<String, String> content() {
    return cluster.await(database.work(store -> Future.succeededFuture(store.content())));
  }

  private SortedMap<String, String> restoredBy(Mechanism mechanism) {
    cluster.await(operator.work(() -> mechanism.restoreInto(place)));
    return cluster.await(
        operator.work(() -> DurableStore.open(place, FiveBackups.OPTIONS, clock, "6".repeat(32))
            .map(DurableStore::content)));
  }

  private BackupTarget target(String name) {
    return DirectoryTarget.on(Disks.simulated(5, name), name);
  }

  @Test
  @DisplayName("A dump by a tool of the right version can be restored")
  void rightTool() {
    write(1, 20);
    DailyDump dump = new DailyDump(database, "9.6", target("bucket"), clock);
    dump.run();
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(dump.cause()).isEmpty();
    assertThat(restoredBy(dump)).isEqualTo(content()).hasSize(20);
  }

  @Test
  @DisplayName("A disk snapshot that is enabled for the database can be restored")
  void enabled() {
    write(1, 20);
    DiskSnapshots snapshots = new DiskSnapshots("db1", "db1", disk, 5);
    operator.work(snapshots::run);
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(snapshots.cause()).isEmpty();
    assertThat(restoredBy(snapshots)).isEqualTo(content()).hasSize(20);
  }

  @Test
  @DisplayName("A configured archive restores each commit up to its last link")
  void archived() {
    LogArchive archive = new LogArchive(database, Optional.of(target("region")), 1 << 20, clock);
    write(1, 20);
    archive.run(Kind.FULL);
    cluster.runFor(Duration.ofSeconds(1));
    write(21, 10);
    archive.run(Kind.LOG);
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(restoredBy(archive)).isEqualTo(content()).hasSize(30);
  }

  @Test
  @DisplayName("A restore from a disk that is ten times as fast takes a tenth of the time")
  void fastDisk() {
    write(1, 50);
    double slow = secondsFrom(1000);
    double fast = secondsFrom(10_000);
    assertThat(slow).isBetween(9.5 * fast, 10.5 * fast);
  }

  private double secondsFrom(long bytesPerSecond) {
    StagingCopy copy =
        new StagingCopy(database, target("staging " + bytesPerSecond), bytesPerSecond, clock);
    copy.run();
    cluster.runFor(Duration.ofSeconds(1));
    Disk there = Disks.simulated(5, "there " + bytesPerSecond);
    Instant before = clock.instant();
    cluster.await(operator.work(() -> copy.restoreInto(there)));
    return Duration.between(before, clock.instant()).toMillis() / 1000.0;
  }

  @Test
  @DisplayName(
      "Under the same load, a slow secondary loses its log, and a fast one has all commits")
  void secondaries() {
    Disk slowDisk = Disks.simulated(5, "slow");
    Disk fastDisk = Disks.simulated(5, "fast");
    for (Disk copy : List.of(slowDisk, fastDisk)) {
      cluster.await(operator.work(() -> Disks.copy(DurableStore.SYSTEM_FILE, disk, copy)));
    }
    Secondary slow = new Secondary(database, disk, slowDisk, 2000);
    Secondary fast = new Secondary(database, disk, fastDisk, 1 << 20);
    for (int hour = 0; hour < 4; hour++) {
      for (int minute = 0; minute < 60; minute++) {
        write(1 + (hour * 60 + minute) * 5, 5);
        slow.follow(1);
        fast.follow(1);
        cluster.runFor(Duration.ofMinutes(1));
      }
      cluster.await(database.work(DurableStore::snapshot));
    }
    assertThat(slow.cause()).contains("which it needed");
    assertThat(fast.cause()).isEmpty();
    assertThat(restoredBy(fast)).isEqualTo(content()).hasSize(50);
  }
}
