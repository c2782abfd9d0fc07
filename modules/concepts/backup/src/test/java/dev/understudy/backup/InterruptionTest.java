package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.opened;
import static dev.understudy.backup.internal.RememberedStore.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.internal.RememberedStore;
import dev.understudy.backup.internal.WatchedDisk;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFullException;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.SyncFailedException;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Stops jobs at every possible moment. They leave no incomplete link, and the next job works. */
class InterruptionTest {
  private static final int MOST_CHANGES = 500;

  private final RememberedStore source =
      new RememberedStore(1).write(12).snapshot().write(8);

  private Backups backups(Disk disk) {
    return Backups.of(DirectoryTarget.on(disk, "the vault"), source.clock);
  }

  private static BackupTarget target(Disk disk) {
    return DirectoryTarget.on(disk, "the vault");
  }

  /** A vault with a full backup of the first 20 commits. The source has 6 more. */
  private WatchedDisk vault() {
    WatchedDisk vault = new WatchedDisk();
    result(backups(vault).full(source.store));
    source.write(6);
    return vault;
  }

  /** Checks that a restore gives exactly this number of commits. */
  private void holds(Disk disk, long commits) {
    SimulatedDisk place = new SimulatedDisk(new Random(5));
    result(Restore.from(target(disk)).into(place));
    assertThat(opened(place).stateHash()).isEqualTo(source.hashAt(commits));
  }

  /** Stops a job at its first change, its second and so on, until it succeeds. */
  private int atEveryChange(Function<Integer, Boolean> attempt) {
    for (int change = 1; change < MOST_CHANGES; change++) {
      if (attempt.apply(change)) {
        return change - 1;
      }
    }
    throw new AssertionError("a job with more than " + MOST_CHANGES + " changes");
  }

  @Test
  @DisplayName("An incremental backup that fails at any change leaves the chain as it was")
  void createFails() {
    WatchedDisk vault = vault();
    int stops = atEveryChange(change -> {
      Backups backups = backups(vault.failOnceAt(change));
      Future<Link> made = backups.incremental(source.store);
      vault.recover();
      if (made.succeeded()) {
        return true;
      }
      assertThat(made.cause()).isInstanceOf(WatchedDisk.Broken.class);
      assertThat(backups.list().links()).as("stopped at change %d", change).hasSize(1);
      holds(vault, 20);
      return false;
    });
    assertThat(stops).isGreaterThan(8);
    holds(vault, 26);
  }

  @ParameterizedTest
  @EnumSource(UnsyncedLoss.class)
  @DisplayName("After a power failure at any change the target has the old chain or the new one")
  void createCrashes(UnsyncedLoss loss) {
    WatchedDisk vault = vault();
    vault.disk.unsyncedLoss(loss);
    int stops = atEveryChange(change -> {
      Future<Link> made = backups(vault.dieAt(change)).incremental(source.store);
      vault.recover();
      vault.disk.crash();
      boolean isThere = backups(vault).list().links().size() == 2;
      assertThat(isThere).as("change %d", change).isIn(true, made.succeeded());
      holds(vault, isThere ? 26 : 20);
      return isThere;
    });
    assertThat(stops).isGreaterThan(8);
    result(backups(vault).full(source.store));
    assertThat(backups(vault).list().unfinished()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(UnsyncedLoss.class)
  @DisplayName("A power failure after a failed backup breaks no chain either")
  void createFailsAndCrashes(UnsyncedLoss loss) {
    WatchedDisk vault = vault();
    vault.disk.unsyncedLoss(loss);
    atEveryChange(change -> {
      boolean isMade =
          backups(vault.failOnceAt(change)).incremental(source.store).succeeded();
      vault.recover();
      vault.disk.crash();
      boolean isThere = backups(vault).list().links().size() == 2;
      holds(vault, isThere ? 26 : 20);
      return isMade || isThere;
    });
    source.write(2);
    result(backups(vault).incremental(source.store));
    holds(vault, source.last());
  }

  @Test
  @DisplayName("The pieces of a link are durable before its manifest appears")
  void manifestLast() {
    WatchedDisk vault = vault();
    int[] manifests = {0};
    atEveryChange(change -> {
      boolean isMade = backups(vault.dieAt(change)).incremental(source.store).succeeded();
      boolean hasManifest = vault.list().contains("000002-incremental.json");
      vault.recover();
      vault.disk.crash();
      if (hasManifest) {
        manifests[0]++;
        assertThat(vault.list()).anyMatch(name -> name.startsWith("000002-incremental.wal"));
      }
      return isMade;
    });
    assertThat(manifests[0]).as("the last change is the sync after the rename").isEqualTo(2);
  }

  @Test
  @DisplayName("The next backup deletes the files that a crash has left")
  void swept() {
    WatchedDisk vault = vault();
    backups(vault.dieAt(4)).incremental(source.store);
    vault.recover();
    assertThat(backups(vault).list().unfinished()).isNotEmpty();
    result(backups(vault).incremental(source.store));
    assertThat(backups(vault).list().unfinished()).isEmpty();
    assertThat(vault.list()).noneMatch(name -> name.endsWith(".unfinished"));
  }

  @Test
  @DisplayName("After a full disk or a failed sync, no files are left")
  void diskFaults() {
    WatchedDisk vault = vault();
    vault.disk.full(10);
    assertThatThrownBy(() -> result(backups(vault).incremental(source.store)))
        .isInstanceOf(DiskFullException.class);
    assertThat(backups(vault).list().unfinished()).isEmpty();
    vault.disk.full(Long.MAX_VALUE);
    vault.disk.failNextSync();
    assertThatThrownBy(() -> result(backups(vault).incremental(source.store)))
        .isInstanceOf(SyncFailedException.class);
    assertThat(backups(vault).list().unfinished()).isEmpty();
    result(backups(vault).incremental(source.store));
    holds(vault, 26);
  }

  @Test
  @DisplayName("A job that is cancelled after any chunk leaves no files")
  void cancelled() {
    WatchedDisk vault = vault();
    result(backups(vault).incremental(source.store));
    WatchedDisk abroad = new WatchedDisk();
    List<Function<Job, Future<?>>> jobs = List.of(
        job -> backups(vault).as(job).full(source.store),
        job -> backups(vault).as(job).copyTo(target(abroad)),
        job -> Restore.from(target(vault)).as(job).into(abroad));
    for (Function<Job, Future<?>> work : jobs) {
      List<String> before = vault.list();
      int chunks = atEveryChange(chunk -> {
        abroad.list().forEach(abroad::delete);
        AtomicBoolean isCancelled = new AtomicBoolean();
        int[] seen = {0};
        Future<?> done = work.apply(
            Job.plain().withCancellation(isCancelled::get).withProgress((bytesDone, bytesTotal) -> {
              assertThat(bytesDone).isLessThanOrEqualTo(bytesTotal);
              if (++seen[0] == chunk) {
                isCancelled.set(true);
              }
            }));
        if (done.succeeded()) {
          assertThat(seen[0]).isLessThanOrEqualTo(chunk);
          return true;
        }
        assertThat(done.cause()).isInstanceOf(CancellationException.class);
        assertThat(vault.list()).isEqualTo(before);
        assertThat(Contents.of(target(abroad)).unfinished()).isEmpty();
        assertThat(abroad.list()).noneMatch(name -> name.startsWith("wal"));
        return false;
      });
      assertThat(chunks).isGreaterThan(2);
    }
  }

  @Test
  @DisplayName("A copy to another region that fails at any change leaves complete links only")
  void copyFails() {
    WatchedDisk vault = vault();
    result(backups(vault).incremental(source.store));
    WatchedDisk abroad = new WatchedDisk();
    int[] most = {0};
    int stops = atEveryChange(change -> {
      abroad.list().forEach(abroad::delete);
      Future<List<Link>> copied = backups(vault).copyTo(target(abroad.failOnceAt(change)));
      abroad.recover();
      List<Link> there = Contents.of(target(abroad)).links();
      most[0] = Math.max(most[0], copied.succeeded() ? 0 : there.size());
      if (!there.isEmpty()) {
        holds(abroad, there.size() == 1 ? 20 : 26);
      }
      result(backups(vault).copyTo(target(abroad)));
      holds(abroad, 26);
      return copied.succeeded();
    });
    assertThat(stops).isGreaterThan(12);
    assertThat(most[0]).as("links of an interrupted copy").isEqualTo(1);
  }

  @Test
  @DisplayName("A restore that fails at any change leaves an empty disk")
  void restoreFails() {
    WatchedDisk vault = vault();
    int stops = atEveryChange(change -> {
      WatchedDisk place = new WatchedDisk().failOnceAt(change);
      Future<Restored> restored = Restore.from(target(vault)).into(place);
      if (restored.succeeded()) {
        return true;
      }
      assertThat(restored.cause()).isInstanceOf(WatchedDisk.Broken.class);
      assertThat(place.list()).as("stopped at change %d", change).isEmpty();
      return false;
    });
    assertThat(stops).isGreaterThan(10);
  }

  @Test
  @DisplayName("A second job in the same target is refused while the first one runs")
  void twoAtOnce() {
    WatchedDisk vault = vault();
    Backups backups = backups(vault);
    List<Promise<Void>> turns = new ArrayList<>();
    Pace slow = bytes -> {
      turns.add(Promise.promise());
      return turns.get(turns.size() - 1).future();
    };
    Future<Link> first = backups.as(Job.plain().withPace(slow)).incremental(source.store);
    assertThatThrownBy(() -> result(backups.log(source.store)))
        .isInstanceOf(RefusedBackupException.class)
        .hasMessageContaining("is running in the vault");
    assertThatThrownBy(() -> result(backups.prune(Retention.keepFull(1))))
        .isInstanceOf(RefusedBackupException.class);
    for (int i = 0; i < turns.size(); i++) {
      turns.get(i).complete();
    }
    assertThat(result(first).id()).isEqualTo("000002-incremental");
    source.write(1);
    assertThat(result(backups.log(source.store)).id()).isEqualTo("000003-log");
  }
}
