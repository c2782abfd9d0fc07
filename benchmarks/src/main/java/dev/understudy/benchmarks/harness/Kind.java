package dev.understudy.benchmarks.harness;

/**
 * The common properties of rows that can be compared.
 *
 * @param members the number of copies, including the leader's
 * @param bytes the length of a value
 * @param onDisk whether copies have to be synced to disk
 */
public record Kind(int members, int bytes, boolean onDisk) {
  /** The default length of a value. */
  public static final int SHORT = 16;

  /** The unusual properties, as a suffix for a name. */
  public String suffix() {
    return (bytes == SHORT ? "" : ", " + words(bytes)) + (onDisk ? ", on disk" : "");
  }

  /** A length in words. */
  public static String words(int bytes) {
    return bytes < 1024 ? bytes + " B" : bytes / 1024 + " KiB";
  }
}
