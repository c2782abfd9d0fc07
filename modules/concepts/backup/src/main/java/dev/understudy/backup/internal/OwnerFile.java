package dev.understudy.backup.internal;

import dev.understudy.storage.Disk;

/**
 * The empty file whose name tells a restored store from its original, which has none. The name holds
 * the value, so one rename changes it, and a crash cannot tear it.
 */
public final class OwnerFile {
  public static final String PREFIX = "backup-owner-";

  private OwnerFile() {}

  /** The value; "" if there is no such file. */
  public static String read(Disk disk) {
    return disk.list().stream()
        .filter(name -> name.startsWith(PREFIX))
        .map(name -> name.substring(PREFIX.length()))
        .findFirst()
        .orElse("");
  }

  /** Sets the value, which is durable after a sync of the directory. */
  public static void write(Disk disk, String owner) {
    String old = read(disk);
    if (old.equals(owner)) {
      return;
    }
    if (old.isEmpty()) {
      disk.open(PREFIX + owner).close();
    } else {
      disk.rename(PREFIX + old, PREFIX + owner);
    }
  }
}
