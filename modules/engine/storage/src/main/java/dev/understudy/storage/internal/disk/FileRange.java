package dev.understudy.storage.internal.disk;

/** Checks that a range is within a file. */
public final class FileRange {
  private FileRange() {}

  public static void check(String name, long size, long offset, int length) {
    if (offset < 0 || length < 0 || offset > size - length) {
      throw new IllegalArgumentException(
          "%s has %d bytes; %d bytes from offset %d were asked for, which is not within it"
              .formatted(name, size, length, offset));
    }
  }
}
