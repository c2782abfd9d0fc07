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
  private static final int READ_BY_OTHERS = 0044;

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

  /** True if its group or others may read it. */
  static boolean isShared(Path path) throws IOException {
    return !existOn(path) || (number(path, "unix:mode") & READ_BY_OTHERS) != 0;
  }

  /** Copies the mode, and the group and the owner as far as this user may. */
  static void copy(Path from, Path to) throws IOException {
    if (existOn(from)) {
      // The rights of the old group must not go to another one.
      int bits = copyId(from, to, "unix:gid") ? ALL_BITS : ALL_BITS & ~GROUP_BITS;
      copyId(from, to, "unix:uid"); // or root would lock the owner out of a private file
      int mode = number(from, "unix:mode") & bits;
      if ((number(to, "unix:mode") & ALL_BITS) != mode) { // FAT refuses any change of its modes
        Files.setAttribute(to, "unix:mode", mode);
      }
    }
  }

  private static boolean copyId(Path from, Path to, String attribute) throws IOException {
    int id = number(from, attribute);
    try {
      Files.setAttribute(to, attribute, id);
      return true;
    } catch (FileSystemException notAllowed) {
      return number(to, attribute) == id;
    }
  }

  private static int number(Path path, String attribute) throws IOException {
    return (Integer) Files.getAttribute(path, attribute);
  }
}
