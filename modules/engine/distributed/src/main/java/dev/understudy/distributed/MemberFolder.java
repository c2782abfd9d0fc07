package dev.understudy.distributed;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data of one member: its journal, its {@link IdentityFile}, and how often it has started. Only one process at a time can
 * use it: the folder is locked, and the system releases the lock when the process ends, even after
 * a crash.
 */
final class MemberFolder implements AutoCloseable {
  static final String JOURNAL = "journal";
  static final String STARTS = "starts";

  private final Path folder;
  private final List<Path> created; // by this process, innermost first
  private final FileChannel starts; // locked; has the number of starts three times

  private MemberFolder(Path folder, List<Path> created, FileChannel starts) {
    this.created = created;
    this.folder = folder;
    this.starts = starts;
  }

  /**
   * Locks the folder, and creates it if necessary.
   *
   * @throws IllegalArgumentException if another process uses it
   */
  static MemberFolder take(Path folder) {
    try {
      List<Path> created = Stream.iterate(
              folder.resolve(STARTS).toAbsolutePath(), Files::notExists, Path::getParent)
          .toList();
      Files.createDirectories(folder);
      FileChannel starts = FileChannel.open(
          folder.resolve(STARTS),
          StandardOpenOption.CREATE,
          StandardOpenOption.READ,
          StandardOpenOption.WRITE);
      if (!isLocked(starts)) {
        starts.close();
        throw new IllegalArgumentException("another process uses the folder " + folder
            + ": a member runs once, so end the other process first. If it is an earlier member in"
            + " this process, wait until its start has failed or its close has completed");
      }
      return new MemberFolder(folder, created, starts);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot use the folder " + folder, failed);
    }
  }

  private static boolean isLocked(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException ours) {
      return false;
    }
  }

  /** True if the journal in this folder has any content. */
  static boolean hasJournal(Path folder) {
    File[] files = folder.resolve(JOURNAL).toFile().listFiles();
    return files != null
        && Stream.of(files)
            .anyMatch(file -> file.length() > 0 && !file.getName().startsWith(IdentityFile.OWNER));
  }

  /** True if a node has started on this folder, and the folder of its journal is gone. */
  static boolean hasLostJournal(Path folder) {
    return folder.resolve(STARTS).toFile().length() > 0 && !Files.exists(folder.resolve(JOURNAL));
  }

  Path path() {
    return folder;
  }

  /** The folder of the journal. */
  Path journal() {
    return folder.resolve(JOURNAL);
  }

  /**
   * Counts this start, durably, and returns its number. It distinguishes this incarnation of the
   * member from earlier ones.
   */
  int nextStart() {
    try {
      Files.createDirectories(journal()); // or a start that fails would look like a lost journal
      ByteBuffer copies = ByteBuffer.allocate(3 * Long.BYTES); // two outvote a damaged one
      starts.read(copies, 0);
      long second = copies.getLong(Long.BYTES); // 0 in the file of an earlier release
      boolean isSound = second > 0 && second == copies.getLong(2 * Long.BYTES);
      long next = 1 + (isSound ? second : copies.getLong(0));
      if (next < 1 || next > Integer.MAX_VALUE) {
        throw new IllegalArgumentException(folder.resolve(STARTS) + " is damaged: delete it");
      }
      starts.write(copies.clear().putLong(next).putLong(next).putLong(next).flip(), 0);
      starts.force(true);
      return (int) next;
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot write to " + folder, failed);
    }
  }

  /** If no node has started, removes what {@link #take} has created and is still empty. */
  @Override
  public void close() {
    try (starts) {
      if (starts.isOpen() && starts.size() == 0) {
        created.forEach(path -> path.toFile().delete());
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
