package dev.understudy.backup;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.HeldFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The folder to which a store is restored. The files are written to a hidden folder next to it,
 * which gets the final name when everything is there.
 */
final class RestoreFolder {
  private final Path folder;
  private final Path hidden;
  private HeldFile lock;

  private RestoreFolder(Path folder) {
    this.folder = folder;
    this.hidden = folder.resolveSibling("." + folder.getFileName() + ".restoring");
  }

  /**
   * Checks the folder, and changes nothing.
   *
   * @throws RefusedBackupException if a store cannot be restored there
   */
  static RestoreFolder of(Path folder) {
    Path absolute = folder.toAbsolutePath().normalize();
    Path parent = absolute.getParent();
    if (parent == null) {
      throw refused(folder, "is the root of the file system");
    }
    if (!Files.isDirectory(parent)) {
      throw refused(folder, "is in a folder that does not exist");
    }
    if (Files.isSymbolicLink(absolute)) {
      throw refused(folder, "is a symbolic link");
    }
    if (Files.exists(absolute)) {
      checkEmpty(folder, absolute);
    }
    checkSurroundings(folder, parent);
    return new RestoreFolder(absolute);
  }

  private static void checkEmpty(Path folder, Path absolute) {
    if (!Files.isDirectory(absolute)) {
      throw refused(folder, "is a file");
    }
    list(absolute).stream().findFirst().ifPresent(first -> {
      throw refused(folder, "is not empty: it contains " + first.getFileName());
    });
    if (isMounted(absolute)) {
      throw refused(
          folder,
          "is a mounted volume, which cannot be replaced in one step (use a folder in it, such as "
              + folder.resolve("store") + ")");
    }
  }

  private static boolean isMounted(Path folder) {
    try {
      return !Files.getAttribute(folder, "unix:dev")
          .equals(Files.getAttribute(folder.getParent(), "unix:dev"));
    } catch (IOException | UnsupportedOperationException unknown) {
      return false;
    }
  }

  /** A store or a target with another store inside would be damaged. */
  private static void checkSurroundings(Path folder, Path parent) {
    try {
      for (Path around = parent.toRealPath(); around != null; around = around.getParent()) {
        if (Files.exists(around.resolve(DurableStore.SYSTEM_FILE))) {
          throw refused(folder, "is inside the data directory " + around);
        }
        if (Files.isReadable(around)
            && list(around).stream()
                .anyMatch(file -> FileNames.isManifest(file.getFileName().toString()))) {
          throw refused(folder, "is inside the backups in " + around);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates and locks the hidden folder, and deletes what an interrupted restore has left. */
  Path begin() {
    try {
      if (Files.isSymbolicLink(hidden)) {
        throw refused(hidden, "is a symbolic link");
      }
      PrivateFiles.createFolders(hidden);
      Path lockFile = hidden.resolve(DirectoryTarget.LOCK);
      lock = HeldFile.take(lockFile)
          .orElseThrow(() -> new RefusedBackupException(
              "another process is restoring to %s: wait until it has finished", folder));
      for (Path leftover : list(hidden)) {
        if (!leftover.equals(lockFile)) {
          Files.delete(leftover);
        }
      }
      return hidden;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives the hidden folder its final name. */
  void finish() {
    try {
      Files.delete(hidden.resolve(DirectoryTarget.LOCK));
      TemporaryFiles.keepMode(folder, hidden);
      Files.deleteIfExists(folder); // fails if somebody has put files there
      lock.close(); // Windows renames no folder in which a file is open
      TemporaryFiles.rename(hidden, folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void abandon(Throwable cause) {
    try {
      lock.close();
      for (Path left : list(hidden)) {
        Files.delete(left);
      }
      Files.deleteIfExists(hidden);
    } catch (IOException | UncheckedIOException alsoFailed) {
      cause.addSuppressed(alsoFailed);
    }
  }

  private static List<Path> list(Path folder) {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder)) {
      stream.forEach(files::add);
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RefusedBackupException refused(Path folder, String why) {
    return new RefusedBackupException(
        "%s %s: restore to a folder that does not exist yet, apart from everything else",
        folder, why);
  }
}
