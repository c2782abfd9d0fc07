package dev.understudy.recovery;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.Job;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Pace;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.backup.Retention;
import dev.understudy.backup.TableDump;
import dev.understudy.recovery.Night.Recovered;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.Extent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A mechanism that was believed to protect the database: the five of that night. Each of them works
 * if it is configured correctly.
 */
sealed interface Mechanism {

  /** Why it does not work; "" if it does. */
  String cause();

  /**
   * Tries to restore the database to an empty disk. Call it on the event loop that restores.
   *
   * @return what was restored; or fails with what was found instead, and then the disk is empty
   */
  Future<Recovered> restoreInto(Disk place);

  /** The answer of a mechanism that has nothing to restore. */
  static <T> Future<T> nothing(String found) {
    return Future.failedFuture(new RefusedBackupException("%s", found));
  }

  private static Future<Recovered> restore(BackupTarget target, long bytesPerSecond, Disk place) {
    Vertx vertx = Vertx.currentContext().owner();
    return Restore.from(target)
        .as(Job.plain().withPace(Pace.bytesPerSecond(vertx, bytesPerSecond)))
        .into(place)
        .compose(restored -> open(place));
  }

  private static Future<Recovered> open(Disk place) {
    Clock unused = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC); // nothing is written
    return DurableStore.open(place, FiveBackups.OPTIONS, unused, "0".repeat(32)).map(store -> {
      store.close();
      return new Recovered(store.lastLsn(), store.lastTime());
    });
  }

  /**
   * A copy that follows the primary by copying the bytes of its log, as fast as it can apply them.
   * The primary keeps no log for it. If the copy lags until a segment that it needs is deleted, it
   * must be rebuilt.
   */
  final class Secondary implements Mechanism {
    private final Machine primary;
    private final Disk from;
    private final Disk disk;
    private final int bytesPerMinute;
    private String segment = ""; // that is being copied
    private long offset;
    private String cause = "";

    /** Follows a primary. The other disk must already have the file with the id of the store. */
    Secondary(Machine primary, Disk from, Disk disk, int bytesPerMinute) {
      this.primary = primary;
      this.from = from;
      this.disk = disk;
      this.bytesPerMinute = bytesPerMinute;
    }

    void follow(int minutes) {
      if (cause.isEmpty()) {
        primary.work(store -> copy(store.extents(), (long) minutes * bytesPerMinute));
      }
    }

    private Future<Void> copy(List<Extent> log, long most) {
      List<Extent> rest =
          log.stream().filter(extent -> extent.file().compareTo(segment) >= 0).toList();
      if (!segment.isEmpty() && !rest.get(0).file().equals(segment)) {
        cause = "it lagged until the primary had deleted " + segment
            + ", which it needed; the primary's log begins with "
            + rest.get(0).file();
        return Future.succeededFuture();
      }
      long left = most;
      for (Extent extent : rest) {
        if (!extent.file().equals(segment)) {
          segment = extent.file();
          offset = 0;
        }
        int length = (int) Math.min(left, extent.bytes() - offset);
        if (length > 0) {
          append(length);
          left -= length;
        }
        if (left == 0) {
          break; // this segment may not be complete
        }
      }
      return Future.succeededFuture();
    }

    private void append(int length) {
      DiskFile source = from.open(segment);
      DiskFile copy = disk.open(segment);
      copy.append(source.read(offset, length));
      source.close();
      copy.sync().compose(synced -> disk.syncDirectory()).onComplete(done -> copy.close());
      offset += length;
    }

    @Override
    public String cause() {
      return cause;
    }

    @Override
    public Future<Recovered> restoreInto(Disk place) {
      return disk.list().isEmpty()
          ? nothing("its data directory is empty: it was wiped to be rebuilt")
          : Disks.copy(disk, place).compose(copied -> open(place));
    }
  }

  /**
   * A daily job that dumps all tables into a bucket, and sends a mail if it fails. The tool dumps
   * only databases of its own version, and the mail server rejects the mails, because they are not
   * signed.
   */
  final class DailyDump implements Mechanism {
    private static final String DATABASE_VERSION = "9.6";
    private static final String MANIFEST = ".dump.json";

    private final Machine database;
    private final String toolVersion;
    private final BackupTarget bucket;
    private final Clock clock;
    private final List<String> rejectedMails = new ArrayList<>();

    DailyDump(Machine database, String toolVersion, BackupTarget bucket, Clock clock) {
      this.database = database;
      this.toolVersion = toolVersion;
      this.bucket = bucket;
      this.clock = clock;
    }

    void run() {
      String name = "dump-" + LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
      database
          .work(store -> toolVersion.equals(DATABASE_VERSION)
              ? TableDump.in(bucket).write(name, List.of("data", "toys"), store, clock)
              : nothing(
                  "the tool has version " + toolVersion + ", but the database " + DATABASE_VERSION))
          .onFailure(cause -> rejectedMails.add(name + " failed: " + cause.getMessage()));
    }

    @Override
    public String cause() {
      return rejectedMails.isEmpty()
          ? ""
          : rejectedMails.get(0) + "; " + rejectedMails.size()
              + " mails about this were rejected, because they were not signed";
    }

    @Override
    public Future<Recovered> restoreInto(Disk place) {
      Optional<String> newest = bucket.list().stream()
          .filter(name -> name.endsWith(MANIFEST))
          .reduce((older, newer) -> newer);
      if (newest.isEmpty()) {
        return nothing("the bucket is empty");
      }
      return DurableStore.open(place, FiveBackups.OPTIONS, clock, "d".repeat(32))
          .compose(store -> TableDump.in(bucket)
              .restore(newest.get().replace(MANIFEST, ""), store, key -> true)
              .onComplete(done -> store.close())
              .map(rows -> new Recovered(store.lastLsn(), store.lastTime())));
    }
  }

  /** Daily disk snapshots by the cloud provider, of the only host for which they are enabled. */
  final class DiskSnapshots implements Mechanism {
    private final String database;
    private final String enabledHost;
    private final Disk disk;
    private final long seed;
    private Disk snapshot; // null before the first one

    DiskSnapshots(String database, String enabledHost, Disk disk, long seed) {
      this.database = database;
      this.enabledHost = enabledHost;
      this.disk = disk;
      this.seed = seed;
    }

    Future<Void> run() {
      Disk copy = Disks.simulated(seed, "snapshot of " + enabledHost);
      return Disks.copy(disk, copy).onSuccess(done -> snapshot = copy);
    }

    @Override
    public String cause() {
      return enabledHost.equals(database)
          ? ""
          : "enabled for " + enabledHost + ", and never for " + database;
    }

    @Override
    public Future<Recovered> restoreInto(Disk place) {
      return enabledHost.equals(database) && snapshot != null
          ? Disks.copy(snapshot, place).compose(copied -> open(place))
          : nothing("there is no snapshot of " + database);
    }
  }

  /** Backups in another region and the log since, if somebody has configured the target. */
  final class LogArchive implements Mechanism {
    private final Machine database;
    private final Optional<BackupTarget> region;
    private final long bytesPerSecond;
    private final Clock clock;
    private Future<?> jobs = Future.succeededFuture();
    private long archived = -1; // the last commit in the archive

    LogArchive(Machine database, Optional<BackupTarget> region, long bytesPerSecond, Clock clock) {
      this.database = database;
      this.region = region;
      this.bytesPerSecond = bytesPerSecond;
      this.clock = clock;
    }

    /** Makes a backup of this kind after the jobs before it; does nothing without a target. */
    void run(Kind kind) {
      region.ifPresent(target ->
          jobs = jobs.transform(before -> database.work(store -> backUp(kind, target, store))));
    }

    private Future<?> backUp(Kind kind, BackupTarget target, DurableStore store) {
      if (kind == Kind.LOG && store.lastLsn() == archived) {
        return Future.succeededFuture();
      }
      Backups backups = Backups.of(target, clock);
      return backups
          .create(kind, store::hold)
          .onSuccess(link -> archived = link.manifest().to().lsn())
          .compose(link -> store.backedUpTo(link.manifest().to().lsn()))
          .compose(noted ->
              kind == Kind.FULL ? backups.prune(Retention.keepFull(1)) : Future.succeededFuture());
    }

    @Override
    public String cause() {
      return region.isEmpty() ? "it was never set up: no target was configured" : "";
    }

    @Override
    public Future<Recovered> restoreInto(Disk place) {
      return region.isEmpty()
          ? nothing("there is no archive")
          : restore(region.get(), bytesPerSecond, place);
    }
  }

  /** A daily copy of the whole volume for a test environment, on a slow disk. */
  final class StagingCopy implements Mechanism {
    private final Machine database;
    private final BackupTarget staging;
    private final long bytesPerSecond;
    private final Clock clock;
    private Instant newest;

    StagingCopy(Machine database, BackupTarget staging, long bytesPerSecond, Clock clock) {
      this.database = database;
      this.staging = staging;
      this.bytesPerSecond = bytesPerSecond;
      this.clock = clock;
    }

    void run() {
      Backups backups = Backups.of(staging, clock);
      database.work(backups::full).onSuccess(link -> {
        newest = link.manifest().created();
        backups.prune(Retention.keepFull(2)); // a restore may still read the older one
      });
    }

    @Override
    public String cause() {
      return "made every 24 hours for another purpose, and once by hand; the newest is of " + newest
          + ", on a disk that reads " + bytesPerSecond + " bytes a second";
    }

    @Override
    public Future<Recovered> restoreInto(Disk place) {
      return restore(staging, bytesPerSecond, place);
    }
  }
}
