package dev.understudy.backup;

import dev.understudy.sim.World;
import dev.understudy.storage.Disk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** All that a map and a vault take from their machine, which is real or simulated like their Vertx. */
interface Folders {

  static Folders of(Vertx vertx) {
    return World.simulates(vertx) ? SimulatedFolders.mountedOn(vertx) : new RealFolders(vertx);
  }

  Clock clock();

  RandomGenerator random();

  /** Creates the folder if it is missing. */
  Disk disk(Path folder);

  /** Locks a folder, and returns what releases it; empty if it is locked already. */
  Optional<Runnable> lock(Path folder);

  BackupTarget target(Path folder);

  Future<Restored> restore(Restore restore, Path folder);

  /** Runs work on an empty disk, which is gone afterwards. */
  <T> Future<T> onScratchDisk(Function<Disk, Future<T>> work);
}
