package dev.understudy.text;

/** Checks the positions that an edit names. */
final class Positions {
  private Positions() {}

  /** Refuses a range that is not within a text of {@code size} characters. */
  static void check(int position, int length, int size) {
    if (position < 0 || position > size) {
      throw new IndexOutOfBoundsException(
          "position " + position + " is outside the text: give one from 0 to " + size);
    }
    if (length < 0 || length > size - position) {
      throw new IndexOutOfBoundsException("cannot delete " + length + " characters at position "
          + position + ": give a length from 0 to " + (size - position));
    }
  }
}
