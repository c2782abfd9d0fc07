package dev.understudy.storage.internal.format;

import dev.understudy.storage.Disk;
import java.util.List;
import java.util.regex.Pattern;

/** The file names of snapshots: {@code snap-<LSN of the last record in it, 16 hex digits>.snap}. */
public final class SnapshotNames {
  private static final Pattern SNAPSHOT = Pattern.compile("snap-[0-7][0-9a-f]{15}\\.snap");
  private static final Pattern HALF_WRITTEN =
      Pattern.compile("snap-[0-7][0-9a-f]{15}\\.snap\\.tmp");

  private SnapshotNames() {}

  public static String of(long lsn) {
    return "snap-%016x.snap".formatted(lsn);
  }

  public static long lsn(String name) {
    return Long.parseLong(name, 5, 21, 16);
  }

  /** The name of a file until it is complete. */
  public static String whileWriting(String name) {
    return name + ".tmp";
  }

  /** The snapshots on a disk, oldest first. */
  public static List<String> in(Disk disk) {
    return disk.list().stream().filter(name -> SNAPSHOT.matcher(name).matches()).toList();
  }

  /** The LSN in the name of the newest snapshot, intact or not; 0 if there is none. */
  public static long newestLsn(Disk disk) {
    List<String> names = in(disk);
    return names.isEmpty() ? 0 : lsn(names.get(names.size() - 1));
  }

  /** The incomplete files of interrupted snapshots. */
  public static List<String> halfWrittenIn(Disk disk) {
    return disk.list().stream()
        .filter(name -> HALF_WRITTEN.matcher(name).matches())
        .toList();
  }
}
