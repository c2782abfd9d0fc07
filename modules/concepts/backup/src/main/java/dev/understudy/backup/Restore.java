package dev.understudy.backup;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.RealDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Creates a store from backups, in an empty place only. Everything is read and checked before the
 * first byte is written, and the store appears at one moment: when the file with the system's id
 * gets its name. Until then a marker says that the files are incomplete, and the next restore
 * deletes them.
 */
public final class Restore {
  static final String MARKER = "restore.unfinished";

  private final BackupTarget target;
  private final Goal goal;
  private final Job job;
  private final BackupRules rules;

  private Restore(BackupTarget target, Goal goal, Job job, BackupRules rules) {
    this.target = target;
    this.goal = goal;
    this.job = job;
    this.rules = rules;
  }

  /** Restores everything in the newest chain of a target. */
  public static Restore from(BackupTarget target) {
    return from(target, BackupRules.KEPT);
  }

  static Restore from(BackupTarget target, BackupRules rules) {
    return new Restore(target, new Goal.Latest(), Job.plain(), rules);
  }

  /** Restores only the first {@code lsn} commits, from the newest intact link that has the last one. */
  public Restore toIndex(long lsn) {
    return to(new Goal.ToIndex(lsn));
  }

  /**
   * Restores the commits up to and including this millisecond, of the history that ran then. A time
   * that a wrong clock has left in doubt is refused.
   */
  public Restore toTime(Instant time) {
    return to(new Goal.ToTime(time));
  }

  /** Restores the chain up to this link. */
  public Restore toLink(String id) {
    return to(new Goal.ToLink(id));
  }

  /** Restores up to this point. */
  public Restore to(Goal newGoal) {
    return new Restore(target, newGoal, job, rules);
  }

  /** A copy with other settings for long jobs. */
  public Restore as(Job newJob) {
    return new Restore(target, goal, newJob, rules);
  }

  /**
   * Restores into a folder that does not exist or is empty.
   *
   * @return what was restored, when it is durable. Fails with {@link RefusedBackupException} if a
   *     link is damaged, if the goal cannot be reached, or if the folder cannot be used; then
   *     nothing was written. After any other failure nothing is left
   */
  public Future<Restored> into(Vertx vertx, Path folder) {
    return Future.<Void>succeededFuture().compose(_ -> {
      RestoreFolder place = RestoreFolder.of(folder);
      return checked()
          .compose(chain -> write(chain, new RealDisk(vertx, place.begin()))
              .compose(restored -> {
                place.finish();
                return new RealDisk(vertx, folder).syncDirectory().map(restored);
              })
              .onFailure(place::abandon));
    });
  }

  /** Like {@link #into(Vertx, Path)}, but onto an empty disk, which may be simulated. */
  public Future<Restored> into(Disk disk) {
    return Future.<Void>succeededFuture().compose(_ -> {
      rules.checkPlace(disk);
      return checked().compose(chain -> write(chain, disk));
    });
  }

  /** Throws the {@link RefusedBackupException} with which a restore would refuse this folder. */
  public static void checkFolder(Path folder) {
    RestoreFolder.of(folder);
  }

  /** A restore overwrites no data (B7): the disk may have only the files of an interrupted one. */
  static void checkEmpty(Disk disk) {
    boolean isUnfinished = disk.exists(MARKER) && !disk.exists(DurableStore.SYSTEM_FILE);
    List<String> names = disk.list();
    if (!names.isEmpty() && !isUnfinished) {
      throw new RefusedBackupException(
          "the place to restore to is not empty, it contains %s: choose an empty one",
          names.getFirst());
    }
  }

  private Future<CheckedChain> checked() {
    return Reach.checkedChainTo(goal, Contents.of(target), target, job, rules);
  }

  private static Future<Restored> write(CheckedChain chain, Disk disk) {
    return mark(disk)
        .compose(marked -> {
          clear(disk);
          Ownership.markAsCopy(disk);
          return chain.writeTo(disk);
        })
        .compose(restored -> disk.syncDirectory()
            .compose(durable -> DurableStore.identify(disk, chain.system()))
            .compose(isStore -> remove(disk, MARKER))
            .map(restored))
        .recover(cause -> abandon(disk).transform(over -> Future.failedFuture(cause)));
  }

  /**
   * Leaves the disk empty. A crash may keep any of the unsynced deletes, so the id goes first and
   * the marker last, each with a sync of its own.
   */
  private static Future<Void> abandon(Disk disk) {
    return mark(disk)
        .transform(marked -> remove(disk, DurableStore.SYSTEM_FILE))
        .compose(isNoStore -> {
          clear(disk);
          return disk.syncDirectory();
        })
        .compose(durable -> remove(disk, MARKER));
  }

  private static Future<Void> mark(Disk disk) {
    return Future.<Void>succeededFuture().compose(_ -> {
      disk.open(MARKER).close();
      return disk.syncDirectory();
    });
  }

  private static void clear(Disk disk) {
    disk.list().stream()
        .filter(name -> !name.equals(MARKER) && !name.equals(DirectoryTarget.LOCK))
        .forEach(disk::delete);
  }

  private static Future<Void> remove(Disk disk, String name) {
    disk.delete(name);
    return disk.syncDirectory();
  }
}
