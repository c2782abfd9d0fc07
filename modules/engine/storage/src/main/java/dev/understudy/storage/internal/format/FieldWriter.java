package dev.understudy.storage.internal.format;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Writes numbers and texts into a growing buffer; {@link FieldReader} reads them. */
public final class FieldWriter {
  private static final int NULL = 0;
  private byte[] bytes = new byte[256];
  private int size;

  /** Empties the buffer. */
  public FieldWriter clear() {
    size = 0;
    return this;
  }

  public int size() {
    return size;
  }

  /** The bytes written so far, valid until the next change. */
  public ByteBuffer written() {
    return ByteBuffer.wrap(bytes, 0, size);
  }

  public FieldWriter octet(int value) {
    room(1);
    bytes[size++] = (byte) value;
    return this;
  }

  public FieldWriter number(long value) {
    room(Long.BYTES);
    for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
      bytes[size++] = (byte) (value >> shift);
    }
    return this;
  }

  /**
   * Writes a text or null: first its length, in groups of seven bits, with a flag that says whether
   * its characters take two bytes each. Every text is restored exactly, even one with half a
   * surrogate pair.
   */
  public FieldWriter text(String text) {
    if (text == null) {
      return octet(NULL);
    }
    room(10 + text.length());
    int start = size;
    length(((long) text.length() << 1) + 1);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c > 0xff) {
        size = start;
        return wide(text);
      }
      bytes[size++] = (byte) c;
    }
    return this;
  }

  /** Writes bytes, preceded by their number. */
  public FieldWriter octets(byte[] octets) {
    number(octets.length);
    room(octets.length);
    System.arraycopy(octets, 0, bytes, size, octets.length);
    size += octets.length;
    return this;
  }

  private FieldWriter wide(String text) {
    room(10 + Math.multiplyExact(2, text.length()));
    length(((long) text.length() << 1) + 2);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      bytes[size++] = (byte) (c >> Byte.SIZE);
      bytes[size++] = (byte) c;
    }
    return this;
  }

  private void length(long value) {
    long rest = value;
    while (rest > 0x7f) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  private void room(int more) {
    int needed = Math.addExact(size, more);
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8L, 2L * needed));
    }
  }
}
