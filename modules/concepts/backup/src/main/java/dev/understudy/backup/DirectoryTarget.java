package dev.understudy.backup;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.HeldFile;
import dev.understudy.storage.RealDisk;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A target in one folder: a real one, or any {@link Disk}. */
public final class DirectoryTarget implements BackupTarget {
  static final String UNFINISHED = ".unfinished";
  static final String LOCK = ".lock";

  private final Disk disk;
  private final String where;
  private final Optional<Path> folder; // only a real one has symbolic links and other processes
  private String running = ""; // the job that has the lease

  private DirectoryTarget(Disk disk, String where, Optional<Path> folder) {
    this.disk = disk;
    this.where = where;
    this.folder = folder;
  }

  /** A target on a disk. Use only one object for it at a time. */
  public static DirectoryTarget on(Disk disk, String where) {
    return new DirectoryTarget(disk, where, Optional.empty());
  }

  /** An empty target on a simulated disk, for experiments. Its backups end with the JVM. */
  public static DirectoryTarget inMemory() {
    return on(new SimulatedDisk(new Random(0)), "vault");
  }

  /**
   * A target in a folder of this machine, which is created if it does not exist. While a job writes
   * there, other processes are refused.
   *
   * @throws RefusedBackupException if there is a file with this name
   */
  public static DirectoryTarget in(Vertx vertx, Path folder) {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(folder)) {
      throw new RefusedBackupException("%s is not a folder: choose another place", folder);
    }
    return new DirectoryTarget(new RealDisk(vertx, folder), folder.toString(), Optional.of(folder));
  }

  @Override
  public String where() {
    return where;
  }

  @Override
  public List<String> list() {
    return disk.list();
  }

  private boolean isLink(String name) {
    return folder.isPresent() && Files.isSymbolicLink(folder.get().resolve(name));
  }

  @Override
  public DiskFile open(String name) {
    if (isLink(name)) {
      throw new RefusedBackupException(
          "%s in %s is a symbolic link: a backup must contain its own bytes", name, where);
    }
    if (!disk.exists(name)) {
      throw RefusedBackupException.damaged("%s is missing in %s", name, where);
    }
    return disk.open(name);
  }

  @Override
  public DiskFile create(String name) {
    if (disk.exists(name) || isLink(name)) {
      throw new RefusedBackupException(
          "%s exists already in %s, and a backup overwrites nothing", name, where);
    }
    return disk.open(name);
  }

  @Override
  public Future<Void> publish(String name, Buffer content) {
    String unfinished = name + UNFINISHED;
    disk.delete(unfinished);
    DiskFile file = create(unfinished);
    return Future.<Void>succeededFuture()
        .compose(_ -> {
          file.append(content);
          return file.sync();
        })
        .onComplete(_ -> file.close())
        .compose(written -> disk.syncDirectory())
        .compose(durable -> {
          disk.rename(unfinished, name);
          return disk.syncDirectory().onFailure(unknown -> disk.delete(name));
        })
        .onFailure(cause -> disk.delete(unfinished));
  }

  @Override
  public void delete(String name) {
    disk.delete(name);
  }

  @Override
  public Future<Void> sync() {
    return disk.syncDirectory();
  }

  @Override
  public Lease lease(String job) {
    if (!running.isEmpty()) {
      throw new RefusedBackupException(
          "cannot %s: another job (%s) is running in %s; wait until it has finished, or cancel it",
          job, running, where);
    }
    Optional<HeldFile> lock = folder.map(path -> lock(path, job));
    running = job;
    return new Lease() {
      private boolean isOver;

      @Override
      public void giveBack() {
        if (!isOver) {
          isOver = true;
          running = "";
          lock.ifPresent(HeldFile::close);
        }
      }
    };
  }

  private static HeldFile lock(Path folder, String job) {
    try {
      return HeldFile.take(folder.resolve(LOCK))
          .orElseThrow(() -> new RefusedBackupException(
              "cannot %s: another job or process is working in %s; wait until it has finished",
              job, folder));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
