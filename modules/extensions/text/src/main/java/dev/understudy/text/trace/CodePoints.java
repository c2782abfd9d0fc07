package dev.understudy.text.trace;

import java.util.Arrays;

/**
 * Translates positions in a text that count code points to those that count {@code char}s. It knows
 * where the code points are that take two.
 */
final class CodePoints {
  private int[] pairs = new int[8]; // positions in code points, ascending
  private int count;

  /** Looks at a text as a whole. */
  void reset(String text) {
    count = 0;
    for (int i = 0; i < text.length(); i++) {
      if (Character.isHighSurrogate(text.charAt(i))) {
        grow(count + 1);
        pairs[count] = i - count;
        count++;
      }
    }
  }

  private void grow(int newCount) {
    if (newCount > pairs.length) {
      pairs = Arrays.copyOf(pairs, Math.max(newCount, 2 * pairs.length));
    }
  }

  /** The position in {@code char}s. */
  int offset(int position) {
    return position + pairsBefore(position);
  }

  private int pairsBefore(int position) {
    int found = Arrays.binarySearch(pairs, 0, count, position);
    return found < 0 ? -found - 1 : found;
  }

  /** Follows an edit. */
  void replace(int position, int deleted, String inserted) {
    int from = pairsBefore(position);
    int to = pairsBefore(position + deleted);
    int length = inserted.codePointCount(0, inserted.length());
    int added = inserted.length() - length;
    int newCount = count - (to - from) + added;
    grow(newCount);
    System.arraycopy(pairs, to, pairs, from + added, count - to);
    count = newCount;
    for (int i = from + added; i < count; i++) {
      pairs[i] += length - deleted;
    }
    int next = position;
    for (int i = 0; i < inserted.length(); next++) {
      int width = Character.charCount(inserted.codePointAt(i));
      if (width == 2) {
        pairs[from++] = next;
      }
      i += width;
    }
  }
}
