package dev.understudy.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** What the user namespace of a process hides, as that of a rootless container does. */
final class UserNamespace {
  private static final long ALL_UIDS = 0xFFFF_FFFFL;
  private static final long USUAL_OVERFLOW_UID = 65_534;

  private UserNamespace() {}

  /**
   * The uid that Linux shows for every account that the namespace does not map. Empty if it maps
   * all, or the system has no namespaces.
   *
   * @param proc the folder /proc
   */
  static OptionalLong overflowUid(Path proc) {
    List<String> ranges = linesOf(proc.resolve("self/uid_map"), "0 0 " + ALL_UIDS);
    long mapped = ranges.stream() // the first uid inside, the first outside, and their number
        .mapToLong(range -> Long.parseLong(range.strip().replaceFirst(".*\\s", "")))
        .sum();
    if (mapped == ALL_UIDS) {
      return OptionalLong.empty();
    }
    Path setting = proc.resolve("sys/kernel/overflowuid");
    return OptionalLong.of(
        Long.parseLong(linesOf(setting, "" + USUAL_OVERFLOW_UID).getFirst()));
  }

  private static List<String> linesOf(Path file, String otherwise) {
    try {
      return Files.isReadable(file) ? Files.readAllLines(file) : List.of(otherwise);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
