package dev.understudy.lab.cli;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates and replaces the folders to which commands write. */
public final class Folders {
  private Folders() {}

  /** Creates the folder of the option {@code --out}, unless it exists. */
  public static Path forOutput(Path out) {
    try {
      return Files.createDirectories(out);
    } catch (IOException failure) {
      throw new WrongInput("--out " + out + ": cannot be made a folder; give one that is there");
    }
  }

  /** Fills a new folder. */
  @FunctionalInterface
  public interface Content {
    void writeTo(Path folder) throws IOException;
  }

  /** Throws if a folder, which need not exist, has something that must not be replaced. */
  @FunctionalInterface
  public interface Guard {
    void check(Path folder) throws IOException;
  }

  /**
   * Writes or replaces a folder either completely or not at all, and returns its absolute path. Of a
   * symbolic link it replaces the target. A folder that exists keeps its mode.
   *
   * @param guard is asked before the work, and again after it, because a user may save a file meanwhile
   */
  public static Path replace(Path place, Guard guard, Content content) {
    try {
      Path target =
          Files.exists(place) ? place.toRealPath() : place.toAbsolutePath().normalize();
      Path part = target.resolveSibling("." + target.getFileName() + ".part");
      Path old = target.resolveSibling("." + target.getFileName() + ".old");
      try {
        TemporaryFiles.delete(part);
        guard.check(target);
        if (Files.exists(target)) {
          PrivateFiles.createFolder(part); // the target may be private
        }
        content.writeTo(part);
        guard.check(target);
        if (Files.exists(target)) {
          TemporaryFiles.keepMode(target, part);
          TemporaryFiles.rename(target, old);
        }
        return TemporaryFiles.rename(part, target);
      } finally {
        if (!Files.exists(target) && Files.exists(old)) {
          TemporaryFiles.rename(old, target);
        }
        TemporaryFiles.delete(old);
        TemporaryFiles.delete(part);
      }
    } catch (IOException | UncheckedIOException failure) {
      throw new WrongInput("cannot write " + place + ": " + failure.getMessage()
          + "; give a folder whose parent can be written");
    }
  }
}
