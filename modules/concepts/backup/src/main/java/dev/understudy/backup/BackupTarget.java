package dev.understudy.backup;

import dev.understudy.storage.DiskFile;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * The storage for backups. Names are flat, and consist of letters, digits, '.', '-' and '_'.
 *
 * <p>An I/O error of the machine is thrown as {@link java.io.UncheckedIOException}, and a full disk
 * as {@link dev.understudy.storage.DiskFullException}.
 */
public interface BackupTarget {

  /** Where it is, for messages. */
  String where();

  /** The names of all files, sorted. */
  List<String> list();

  /**
   * Opens a file for reading.
   *
   * @throws RefusedBackupException if it is missing, or a symbolic link
   */
  DiskFile open(String name);

  /**
   * Creates a file. It is durable after a sync of the file and of the target.
   *
   * @throws RefusedBackupException if a file with this name exists
   */
  DiskFile create(String name);

  /**
   * Writes a small file atomically and durably, after everything that was created before is
   * durable. If this fails, the file does not appear.
   */
  Future<Void> publish(String name, Buffer content);

  /** Deletes a file, if it exists. */
  void delete(String name);

  /** Makes all creations and deletions before this call durable. */
  Future<Void> sync();

  /**
   * Gives the right to write, until it is given back or the process ends.
   *
   * @throws RefusedBackupException if another job has it
   */
  Lease lease(String job);

  /** The right to write to a target. */
  interface Lease {
    /** Gives it back. A second call has no effect. */
    void giveBack();
  }
}
