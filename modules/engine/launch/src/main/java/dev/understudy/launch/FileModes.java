package dev.understudy.launch;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** POSIX modes. Does nothing on a file system that has none. */
final class FileModes {
  private static final int ALL_BITS = 07777;
  private static final int GROUP_BITS = 0070;

  private FileModes() {}

  static boolean existOn(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("unix");
  }

  /** The attributes that create a file with this mode, less the user's umask. */
  static FileAttribute<?>[] initial(Path path, String mode) {
    return existOn(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }

  /** Sets only what differs, because a volume with fixed modes, such as FAT, refuses any change. */
  static void copy(Path from, Path to) throws IOException {
    if (existOn(from)) {
      int mode = number(from, "unix:mode") & ALL_BITS;
      try {
        set(to, "unix:gid", number(from, "unix:gid"), -1);
      } catch (FileSystemException notOurGroup) {
        mode &= ~GROUP_BITS; // or another group would get the rights of the old one
      }
      set(to, "unix:mode", mode, ALL_BITS);
    }
  }

  private static void set(Path path, String attribute, int value, int mask) throws IOException {
    if ((number(path, attribute) & mask) != value) {
      Files.setAttribute(path, attribute, value);
    }
  }

  private static int number(Path path, String attribute) throws IOException {
    return (Integer) Files.getAttribute(path, attribute);
  }
}
