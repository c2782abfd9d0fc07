package dev.understudy.storage.internal.format;

import dev.understudy.storage.Disk;
import java.util.List;
import java.util.regex.Pattern;

/** The file names of the journal: {@code wal-<LSN of the first record, 16 hex digits>.log}. */
public final class SegmentNames {
  private static final Pattern SEGMENT = Pattern.compile("wal-[0-7][0-9a-f]{15}\\.log");

  private SegmentNames() {}

  public static String of(long firstLsn) {
    return "wal-%016x.log".formatted(firstLsn);
  }

  public static long firstLsn(String name) {
    return Long.parseLong(name, 4, 20, 16);
  }

  /** The index of the segment that contains, or would contain, this record. */
  public static int holding(List<String> names, long lsn) {
    int index = 0;
    while (index + 1 < names.size() && firstLsn(names.get(index + 1)) <= lsn) {
      index++;
    }
    return index;
  }

  /**
   * The segments on a disk, oldest first. Names have a fixed number of digits, so they sort
   * correctly.
   */
  public static List<String> in(Disk disk) {
    return disk.list().stream().filter(name -> SEGMENT.matcher(name).matches()).toList();
  }
}
