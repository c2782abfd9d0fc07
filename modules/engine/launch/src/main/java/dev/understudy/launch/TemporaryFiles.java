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
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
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
    if (to.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      sync(to.toAbsolutePath().getParent(), StandardOpenOption.READ);
    }
  }

  private static void sync(Path path, StandardOpenOption access) throws IOException {
    try (FileChannel channel = whenFree(() -> FileChannel.open(path, access))) {
      channel.force(true);
    }
  }

  /** Creates an empty file, in the folder of the given one, that only its owner can read. */
  public static Path secretNextTo(Path file) throws IOException {
    Path part = Files.createTempFile(file.toAbsolutePath().getParent(), ".secret", ".tmp");
    AclFileAttributeView rights = Files.getFileAttributeView(part, AclFileAttributeView.class);
    if (rights != null && Files.getFileStore(part).supportsFileAttributeView("acl")) {
      // On Windows a new file inherits the rights of its folder.
      rights.setAcl(List.of(AclEntry.newBuilder()
          .setType(AclEntryType.ALLOW)
          .setPrincipal(rights.getOwner())
          .setPermissions(AclEntryPermission.values())
          .build()));
    }
    return part;
  }

  /** Writes or replaces a file in one step: a reader finds all of the old text or all of the new. */
  public static void replace(Path file, String text) throws IOException {
    Path part = nextTo(file);
    try {
      rename(Files.writeString(part, text), file);
    } finally {
      Files.deleteIfExists(part);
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
