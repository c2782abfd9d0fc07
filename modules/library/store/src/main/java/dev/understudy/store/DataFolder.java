package dev.understudy.store;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.storage.HeldFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of a store, locked by this process. The system releases the lock when the process
 * ends, even after a crash. The lock file stays, because deleting it would allow two processes to
 * lock the folder.
 */
final class DataFolder implements AutoCloseable {
  private static final String LOCK = "lock";
  private static final Pattern OURS = Pattern.compile(
      "lock|endpoint\\.json|\\.endpoint\\.json\\.part|system\\.json.*|wal-.*|snap-.*|.*\\.tmp");

  private final Path path;
  private final HeldFile lock;

  private DataFolder(Path path, HeldFile lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * Locks the folder of a store.
   *
   * @param what tells other processes what this one does with it, in a few words
   * @return empty if another process has locked it
   */
  static Optional<DataFolder> take(Path folder, String what) {
    checkHoldsStore(folder);
    return lock(folder, what);
  }

  /** The same, but accepts a missing or empty folder for a new store. */
  static Optional<DataFolder> takeOrMake(Path folder, String what) {
    try {
      PrivateFiles.createFolders(folder);
    } catch (FileAlreadyExistsException isFile) {
      throw StoreException.refused("--data " + folder + ": it is a file; give a folder");
    } catch (IOException failure) {
      throw cannotWrite(folder);
    }
    Optional<String> foreign = foreign(folder);
    if (foreign.isPresent() && !Files.exists(folder.resolve("system.json"))) {
      throw StoreException.refused("--data " + folder + ": it has no store but other files ("
          + foreign.get() + "): give the folder of a store, an empty one or a new one");
    }
    return lock(folder, what);
  }

  /** Refuses a folder without a store. */
  static void checkHoldsStore(Path folder) {
    String problem = !Files.exists(folder)
        ? "there is no such folder"
        : !Files.isDirectory(folder)
            ? "it is a file; give a folder"
            : !Files.exists(folder.resolve("system.json")) ? "it holds no store" : null;
    if (problem != null) {
      throw StoreException.refused("--data " + folder + ": " + problem
          + "; ./lab store put KEY VALUE --data FOLDER makes one");
    }
  }

  /** The error for a folder that is locked: it names the other process, and says what to do. */
  static StoreException isTaken(Path folder) {
    String holder;
    try {
      holder = HeldFile.read(folder.resolve(LOCK)).strip();
    } catch (IOException unreadable) {
      holder = "";
    }
    return StoreException.refused("--data " + folder + ": another process uses it"
        + (holder.isEmpty() ? "" : " (" + holder + ")")
        + "; end that one or wait for it");
  }

  private static Optional<DataFolder> lock(Path folder, String what) {
    try {
      Optional<HeldFile> held = HeldFile.take(folder.resolve(LOCK));
      if (held.isPresent()) {
        String holder = "process " + ProcessHandle.current().pid() + ", " + what + "\n";
        held.get()
            .channel()
            .truncate(0)
            .write(ByteBuffer.wrap(holder.getBytes(StandardCharsets.UTF_8)));
        EndpointFile.delete(folder); // of a process that has ended
      }
      return held.map(file -> new DataFolder(folder, file));
    } catch (IOException failure) {
      throw cannotWrite(folder);
    }
  }

  private static Optional<String> foreign(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      List<String> names =
          files.map(file -> file.getFileName().toString()).sorted().toList();
      return names.stream().filter(name -> !OURS.matcher(name).matches()).findFirst();
    } catch (AccessDeniedException denied) {
      throw cannotWrite(folder);
    } catch (IOException failure) {
      throw StoreException.refused(
          "--data " + folder + ": it cannot be read: " + failure.getMessage());
    }
  }

  private static StoreException cannotWrite(Path folder) {
    return StoreException.refused(
        "--data " + folder + ": cannot write there; give a folder of your own");
  }

  /** The path of the folder. */
  Path path() {
    return path;
  }

  /** Releases the lock. */
  @Override
  public void close() {
    lock.close();
  }
}
