package dev.understudy.backup;

import dev.understudy.sim.World;
import dev.understudy.storage.Disk;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Lets a program with a {@link DurableMap} and a {@link BackupVault} run unchanged in a {@link World}.
 * Each of their paths is then a simulated disk, which all nodes share, and their clock is the
 * world's. They touch no real file.
 */
public final class SimulatedFolders {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z"); // as on each node

  private final World world;
  private final RandomGenerator random;
  private final Map<Path, Folder> folders = new TreeMap<>();

  private SimulatedFolders(World world) {
    this.world = world;
    this.random = world.random("folders");
  }

  /** The folders of {@link World#vertx()}. Call it before the program starts. */
  public static SimulatedFolders of(World world) {
    return mounts(world.vertx())
        .computeIfAbsent("", _ -> new SimulatedFolders(world).new Mount())
        .owner();
  }

  /** Gives the same folders to the Vertx of a process, as {@code SimulatedNode.run} makes one. */
  public void mountOn(Vertx vertx) {
    mounts(vertx).put("", new Mount());
  }

  /** The disk behind a path, which can fail, fill up and rot. */
  SimulatedDisk disk(Path folder) {
    return folder(folder).disk;
  }

  /**
   * Cuts the power of a folder: it loses what was not synced, and its locks are released. Crash the node
   * that uses it first.
   */
  public void crash(Path folder) {
    SimulatedDisk disk = disk(folder);
    disk.crash();
    folders.put(key(folder), new Folder(disk, folder));
  }

  static Folders mountedOn(Vertx vertx) {
    Mount mount = mounts(vertx).get("");
    if (mount == null) {
      throw new IllegalStateException("this Vertx is simulated, and has no folders: call"
          + " SimulatedFolders.of(world) first, and in a process also its mountOn(vertx)");
    }
    return mount;
  }

  private static LocalMap<String, Mount> mounts(Vertx vertx) {
    return vertx.sharedData().getLocalMap(SimulatedFolders.class.getName());
  }

  private Folder folder(Path path) {
    return folders.computeIfAbsent(key(path), _ -> new Folder(newDisk(), path));
  }

  private static Path key(Path folder) {
    return folder.toAbsolutePath().normalize();
  }

  /** Other tasks run during its syncs. A timer would end with its verticle, before the map has closed. */
  private SimulatedDisk newDisk() {
    return new SimulatedDisk(random, () -> Pace.yielding().after(0));
  }

  /** A disk with the locks that are held on it until its next crash. */
  private static final class Folder {
    final SimulatedDisk disk;
    final BackupTarget target;
    boolean isLocked;

    Folder(SimulatedDisk disk, Path path) {
      this.disk = disk;
      this.target = DirectoryTarget.on(disk, path.toString());
    }
  }

  private final class Mount implements Folders, Shareable {
    SimulatedFolders owner() {
      return SimulatedFolders.this;
    }

    @Override
    public Clock clock() {
      InstantSource time = () -> START.plus(world.now());
      return time.withZone(ZoneOffset.UTC);
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public Disk disk(Path path) {
      return folder(path).disk;
    }

    @Override
    public Optional<Runnable> lock(Path path) {
      Folder folder = folder(path);
      if (folder.isLocked) {
        return Optional.empty();
      }
      folder.isLocked = true;
      return Optional.of(() -> folder.isLocked = false);
    }

    @Override
    public BackupTarget target(Path path) {
      return folder(path).target;
    }

    @Override
    public Future<Restored> restore(Restore restore, Path path) {
      return restore.into(disk(path));
    }

    @Override
    public <T> Future<T> onScratchDisk(Function<Disk, Future<T>> work) {
      return work.apply(newDisk());
    }
  }
}
