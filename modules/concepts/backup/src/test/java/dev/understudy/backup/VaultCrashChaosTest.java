package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.opened;
import static dev.understudy.backup.internal.RememberedStore.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.internal.RememberedStore;
import dev.understudy.backup.internal.WatchedDisk;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.SyncFailedException;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Jobs whose syncs fail and whose process is killed, with power cuts that lose unsynced changes out
 * of order. The next process often starts without a power cut in between.
 */
class VaultCrashChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 150);
  private static final int JOBS = 25;

  /** A disk on which the process is killed during some syncs, and on which others fail. */
  private static final class Troubled {
    private final SplittableRandom random;
    private final SimulatedDisk disk;
    private int percent = 15;
    private long promised; // the commits in the backups that were reported as durable

    Troubled(SplittableRandom random) {
      this.random = random;
      this.disk = new SimulatedDisk(random, this::delay);
      disk.reorderUnsynced(16);
    }

    private Future<Void> delay() {
      if (random.nextInt(400) < percent) {
        disk.failNextSync();
      }
      return random.nextInt(100) < percent
          ? Promise.<Void>promise().future()
          : Future.succeededFuture();
    }

    /** As a new process sees it. */
    BackupTarget target() {
      return DirectoryTarget.on(disk, "the vault");
    }
  }

  private static void search(int seeds, IntUnaryOperator run) {
    int interrupted = 0;
    for (int seed = 0; seed < seeds; seed++) {
      try {
        interrupted += run.applyAsInt(seed);
      } catch (RuntimeException | AssertionError broken) {
        throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
      }
    }
    assertThat(interrupted).as("jobs that did not succeed").isGreaterThan(seeds / 2);
  }

  @Test
  @Tag("thorough")
  @DisplayName("B1, B5: every link can be restored, and no commit of a reported backup is lost")
  void vault() {
    search(SEEDS, VaultCrashChaosTest::runJobs);
  }

  private static int runJobs(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    RememberedStore source = new RememberedStore(seed).write(1);
    Troubled vault = new Troubled(random);
    Troubled abroad = new Troubled(random);
    int interrupted = 0;
    for (int i = 0; i < JOBS; i++) {
      if (random.nextBoolean()) {
        source.write(1);
      }
      if (random.nextInt(10) == 0) {
        source.snapshot();
      }
      Future<?> job = drawJob(random, source, vault, abroad);
      if (job.failed()) {
        assertThat(job.cause())
            .isInstanceOfAny(SyncFailedException.class, RefusedBackupException.class);
      }
      interrupted += job.succeeded() ? 0 : 1;
      if (random.nextInt(3) == 0) {
        cutPower(vault, source);
        cutPower(abroad, source);
      }
    }
    return interrupted;
  }

  private static Future<?> drawJob(
      SplittableRandom random, RememberedStore source, Troubled vault, Troubled abroad) {
    Backups backups = Backups.of(vault.target(), source.clock);
    int dice = random.nextInt(10);
    if (dice < 3) {
      return backups.prune(Retention.keepFull(1));
    } else if (dice < 5) {
      long commits = commitsIn(backups.list().links());
      return backups
          .copyTo(abroad.target())
          .onSuccess(copied -> abroad.promised = Math.max(abroad.promised, commits));
    }
    Kind kind = dice < 8 ? Kind.FULL : dice < 9 ? Kind.INCREMENTAL : Kind.LOG;
    return backups
        .create(kind, source.store::hold)
        .onSuccess(link -> vault.promised = link.manifest().to().lsn());
  }

  private static long commitsIn(List<Link> links) {
    return links.stream().mapToLong(link -> link.manifest().to().lsn()).max().orElse(0);
  }

  private static void cutPower(Troubled vault, RememberedStore source) {
    vault.disk.crash();
    Contents contents = Contents.of(vault.target());
    assertThat(contents.damaged()).isEmpty();
    assertThat(commitsIn(contents.links())).as("commits").isGreaterThanOrEqualTo(vault.promised);
    for (Link link : contents.links()) {
      Disk place = new SimulatedDisk(new Random(5));
      result(Restore.from(vault.target()).toLink(link.id()).into(place));
      assertThat(opened(place).stateHash())
          .isEqualTo(source.hashAt(link.manifest().to().lsn()));
    }
  }

  /** A vault whose second full backup was killed before the name of its manifest was synced. */
  private static WatchedDisk withUnsyncedLink(RememberedStore source, long seed) {
    WatchedDisk vault = new WatchedDisk(new SimulatedDisk(new SplittableRandom(seed)));
    vault.disk.reorderUnsynced(512);
    result(backups(vault, source).full(source.store));
    Link second = result(backups(vault, source).full(source.write(1).store));
    String manifest = FileNames.manifest(second.id());
    vault.rename(manifest, manifest + DirectoryTarget.UNFINISHED);
    result(vault.syncDirectory());
    vault.rename(manifest + DirectoryTarget.UNFINISHED, manifest);
    return vault;
  }

  private static Backups backups(Disk disk, RememberedStore source) {
    return Backups.of(DirectoryTarget.on(disk, "the vault"), source.clock);
  }

  @Test
  @DisplayName(
      "B5: the delete of the old backup does not outlive the rename that publishes the new")
  void pruneAfterUnsyncedLink() {
    for (int seed = 0; seed < 100; seed++) {
      RememberedStore source = new RememberedStore(1).write(1);
      WatchedDisk vault = withUnsyncedLink(source, seed);
      backups(vault.dieAt(2), source).prune(Retention.keepFull(1));
      vault.disk.crash();
      assertThat(backups(vault, source).list().links()).as("seed %d", seed).isNotEmpty();
    }
  }

  @Test
  @DisplayName("A backup or a copy that finds nothing to do makes the links that it found durable")
  void nothingToDo() {
    RememberedStore source = new RememberedStore(1).write(1);
    WatchedDisk vault = withUnsyncedLink(source, 1);
    result(backups(vault, source).incremental(source.store));
    WatchedDisk abroad = withUnsyncedLink(new RememberedStore(1).write(1), 1);
    assertThat(result(backups(vault, source).copyTo(DirectoryTarget.on(abroad, "abroad"))))
        .isEmpty();
    for (WatchedDisk disk : List.of(vault, abroad)) {
      disk.disk.unsyncedLoss(UnsyncedLoss.ALL);
      disk.disk.crash();
      assertThat(backups(disk, source).list().links()).hasSize(2);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "B1: interrupted restores leave the whole store, or a place that the next one accepts")
  void restore() {
    RememberedStore source = new RememberedStore(1).write(3).snapshot().write(8);
    BackupTarget vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "the vault");
    result(Backups.of(vault, source.clock).full(source.store));
    search(20 * SEEDS, seed -> runRestores(seed, source, vault));
  }

  private static int runRestores(int seed, RememberedStore source, BackupTarget vault) {
    SplittableRandom random = new SplittableRandom(seed);
    Troubled place = new Troubled(random);
    boolean isReported = false;
    for (int left = random.nextInt(3); left >= 0 && !isReported; left--) {
      Disk failing = new WatchedDisk(place.disk).failOnceAt(10 + random.nextInt(12));
      isReported = Restore.from(vault).into(failing).succeeded();
    }
    place.disk.crash();
    place.disk.spareNextSync();
    place.percent = 0;
    if (!place.disk.exists(DurableStore.SYSTEM_FILE)) {
      assertThat(isReported).as("reported as durable").isFalse();
      result(Restore.from(vault).into(place.disk));
    }
    assertThat(opened(place.disk).stateHash()).as("state").isEqualTo(source.hashAt(source.last()));
    return isReported ? 0 : 1;
  }
}
