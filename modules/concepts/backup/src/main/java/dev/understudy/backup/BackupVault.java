package dev.understudy.backup;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * The folder with the backups of one {@link DurableMap}. It needs no map to restore one.
 *
 * <p>Any thread may call it. The jobs of one object run in turn. While one of them writes, the backups
 * and prunes of other objects and processes are refused. A refusal is a {@link RefusedBackupException}.
 */
public final class BackupVault {
  private final Folders folders;
  private final Context context;
  private final Path path;
  private final JobQueue jobs = new JobQueue();

  private BackupVault(Vertx vertx, Path path) {
    this.folders = Folders.of(vertx);
    this.context = vertx.getOrCreateContext();
    this.path = Objects.requireNonNull(path, "the folder of the vault is null");
  }

  /** The vault in this folder, which the first job creates. Put it on another disk than the map. */
  public static BackupVault in(Vertx vertx, Path folder) {
    return new BackupVault(vertx, folder);
  }

  /** Restores the newest backup into a folder that is missing or empty, for {@link DurableMap#open}. */
  public Future<Void> restore(Path folder) {
    return inTurn(
        context, target -> folders.restore(Restore.from(target), folder).mapEmpty());
  }

  /**
   * Like {@link #restore(Path)}, with only the writes up to and including this millisecond.
   *
   * @return if the backups do not reach this time, a refusal with the times that they do reach
   */
  public Future<Void> restore(Path folder, Instant time) {
    return inTurn(context, target -> {
      Objects.requireNonNull(time, "the time to restore is null");
      return folders.restore(Restore.from(target).toTime(time), folder).mapEmpty();
    });
  }

  /**
   * Proves that the newest backup can be restored: restores it into a temporary folder, and opens it.
   * It does not read the values as your type.
   */
  public Future<Void> verify() {
    return inTurn(
        context,
        target ->
            folders.onScratchDisk(Verification.of(target, folders.clock())::on).mapEmpty());
  }

  /**
   * Deletes the backups before this number of the newest full ones, but keeps the last verified one.
   * It deletes nothing if a backup that would stay is damaged.
   *
   * @return how many it has deleted
   */
  public Future<Integer> prune(int fullBackupsToKeep) {
    return inTurn(
        context,
        target -> Backups.of(target, folders.clock())
            .prune(Retention.keepFull(fullBackupsToKeep))
            .map(List::size));
  }

  /** Runs a job on a context, after this vault's earlier jobs. */
  <T> Future<T> inTurn(Context where, Function<BackupTarget, Future<T>> job) {
    return jobs.add(where, () -> job.apply(folders.target(path)));
  }
}
