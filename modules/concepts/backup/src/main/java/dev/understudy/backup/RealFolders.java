package dev.understudy.backup;

import dev.understudy.launch.TemporaryFiles;
import dev.understudy.storage.Disk;
import dev.understudy.storage.HeldFile;
import dev.understudy.storage.RealDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The folders and the clock of this machine. */
record RealFolders(Vertx vertx) implements Folders {
  /** The file that {@code ./lab store} and {@code ./lab backup} lock too. */
  static final String LOCK = "lock";

  @Override
  public Clock clock() {
    return Clock.systemUTC();
  }

  @Override
  public RandomGenerator random() {
    return new SecureRandom();
  }

  @Override
  public Disk disk(Path folder) {
    if (Files.isRegularFile(folder)) {
      throw new IllegalArgumentException(folder + " is a file: give the map a folder");
    }
    return new RealDisk(vertx, folder);
  }

  @Override
  public Optional<Runnable> lock(Path folder) {
    try {
      return HeldFile.take(folder.resolve(LOCK)).map(held -> held::close);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public BackupTarget target(Path folder) {
    return DirectoryTarget.in(vertx, folder);
  }

  @Override
  public Future<Restored> restore(Restore restore, Path folder) {
    return restore.into(vertx, folder);
  }

  @Override
  public <T> Future<T> onScratchDisk(Function<Disk, Future<T>> work) {
    try {
      Path scratch = Files.createTempDirectory("understudy-verify-");
      return work.apply(new RealDisk(vertx, scratch)).andThen(_ -> TemporaryFiles.delete(scratch));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
