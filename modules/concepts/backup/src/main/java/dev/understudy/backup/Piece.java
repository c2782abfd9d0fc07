package dev.understudy.backup;

/**
 * Consecutive bytes of one file of a store, which are a file of their own in the target.
 *
 * @param file the name of the file in the store
 * @param offset where the piece begins in that file, in bytes
 * @param bytes its length
 * @param sha256 the hash of its bytes, 64 hexadecimal digits
 */
public record Piece(String file, long offset, long bytes, String sha256) {

  /** Refuses negative numbers. */
  public Piece {
    if (offset < 0 || bytes < 0) {
      throw new IllegalArgumentException(
          "%s: offset %d and length %d must not be negative".formatted(file, offset, bytes));
    }
  }

  long end() {
    return offset + bytes;
  }
}
