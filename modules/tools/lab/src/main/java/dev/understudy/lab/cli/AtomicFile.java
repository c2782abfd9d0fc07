package dev.understudy.lab.cli;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes files either completely or not at all, even if the writer is stopped in the middle. */
public final class AtomicFile {
  private AtomicFile() {}

  /**
   * Refuses a path that {@link #write} could not write. Call this before a long task, so that the
   * problem does not show only at its end.
   *
   * @param file null if nothing is to be written
   */
  public static void checkPlace(Path file) {
    if (file == null || isDevice(file.toAbsolutePath())) {
      return;
    }
    Path part = TemporaryFiles.nextTo(target(file));
    try {
      Files.writeString(part, "");
      Files.delete(part);
    } catch (IOException failure) {
      throw refused(file, failure);
    }
  }

  /** Writes or replaces a file, or writes to a device. Refuses a path that cannot be written. */
  public static void write(Path file, String content) {
    Path target = target(file);
    try {
      if (isDevice(target)) {
        Files.writeString(target, content); // a device or a pipe must not be replaced
      } else {
        TemporaryFiles.replace(target, content);
      }
    } catch (IOException failure) {
      throw refused(file, failure);
    }
  }

  /** Writes or replaces a file that only this user may read. */
  public static void writePrivate(Path file, String content) {
    try {
      PrivateFiles.replace(target(file), content.getBytes(StandardCharsets.UTF_8));
    } catch (IOException failure) {
      throw refused(file, failure);
    }
  }

  private static Path target(Path file) {
    Path target = file.toAbsolutePath();
    if (Files.isDirectory(target)) {
      throw new WrongInput("cannot write " + file + ": it is a folder");
    }
    return target;
  }

  /** True for a device or a pipe. */
  private static boolean isDevice(Path target) {
    return Files.exists(target) && !Files.isDirectory(target) && !Files.isRegularFile(target);
  }

  private static WrongInput refused(Path file, IOException failure) {
    return new WrongInput("cannot write " + file + ": " + failure.getClass().getSimpleName()
        + "; give a file in an existing folder that is writable");
  }
}
