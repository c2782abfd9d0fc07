package dev.understudy.launch;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Replaces files by way of temporary ones, and removes what programs leave behind. */
public final class TemporaryFiles {
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private TemporaryFiles() {}

  /** An operation on files that changes nothing if it fails. */
  @FunctionalInterface
  public interface FileAccess<T> {
    /** Tries it once. */
    T attempt() throws IOException;
  }

  /**
   * Runs an operation. Windows refuses some while another program, such as a virus scanner, has the
   * file open. There it is repeated for up to ten seconds.
   */
  public static <T> T whenFree(FileAccess<T> access) throws IOException {
    return File.separatorChar == '\\' ? repeating(access, MAX_WAIT) : access.attempt();
  }

  static <T> T repeating(FileAccess<T> access, Duration limit) throws IOException {
    for (long left = limit.dividedBy(POLL_INTERVAL); ; left--) {
      try {
        return access.attempt();
      } catch (FileSystemException refused) {
        if (left == 0 || !mayBeInUse(refused)) {
          throw refused;
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  /** A sharing violation has no class of its own, and its text is in the user's language. */
  private static boolean mayBeInUse(FileSystemException refused) {
    File file = new File(String.valueOf(refused.getFile()));
    return refused instanceof AccessDeniedException
        ? !file.exists() || file.canWrite()
        : refused.getClass() == FileSystemException.class;
  }

  /** Renames a file or a folder in one step, and replaces a file that has the new name. */
  public static Path rename(Path from, Path to) throws IOException {
    return whenFree(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
  }

  /** Like {@link #rename}; after a power cut the name has all of the old file or all of the new. */
  public static void renameDurably(Path from, Path to) throws IOException {
    sync(from, StandardOpenOption.WRITE);
    rename(from, to);
    syncName(to);
  }

  /** Gives a file or a folder the mode, group and owner of the one that it will replace, if any. */
  public static void keepMode(Path old, Path successor) throws IOException {
    if (Files.exists(old)) {
      FileModes.copy(old, successor);
    }
  }

  /** Fills a file that exists and is empty. */
  @FunctionalInterface
  public interface Content {
    /** Writes to it, and keeps it under this name. */
    void writeTo(Path file) throws IOException;
  }

  /**
   * Writes or replaces a file of the user's in one step: a reader finds all of the old text or all of
   * the new. A file that exists keeps its mode. Data and secrets go through {@link PrivateFiles}.
   */
  public static void replace(Path file, String text) throws IOException {
    String mode = Files.exists(file) ? "rw-------" : "rw-rw-rw-";
    replace(file, FileModes.initial(file, mode), part -> {
      Files.writeString(part, text);
      keepMode(file, part);
    });
  }

  /** Writes, syncs and renames. The channel is opened first, since the file may become read-only. */
  static void replace(Path file, FileAttribute<?>[] mode, Content content) throws IOException {
    Path part = Files.createTempFile(file.toAbsolutePath().getParent(), ".part", ".tmp", mode);
    try {
      try (FileChannel channel = whenFree(() -> FileChannel.open(part, StandardOpenOption.WRITE))) {
        content.writeTo(part);
        channel.force(true);
      }
      rename(part, file);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** Makes the name of a file durable. Windows cannot sync a folder. */
  static void syncName(Path file) throws IOException {
    if (FileModes.existOn(file)) {
      sync(file.toAbsolutePath().getParent(), StandardOpenOption.READ);
    }
  }

  private static void sync(Path path, StandardOpenOption access) throws IOException {
    try (FileChannel channel = whenFree(() -> FileChannel.open(path, access))) {
      channel.force(true);
    }
  }

  /** A temporary name that is unique to this process, because two may write the same file. */
  public static Path nextTo(Path file) {
    long writer = ProcessHandle.current().pid();
    return file.resolveSibling("." + file.getFileName() + "." + writer + ".part");
  }

  /** Deletes a folder with its content, if it exists. */
  public static void delete(Path folder) {
    try (Stream<Path> walk = Files.walk(folder)) {
      List<Path> deepestFirst = walk.sorted(Comparator.reverseOrder()).toList();
      for (Path path : deepestFirst) {
        Files.deleteIfExists(path);
      }
    } catch (IOException | UncheckedIOException gone) {
      return; // temporary files that stay do no harm
    }
  }
}
