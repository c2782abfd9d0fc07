package dev.understudy.storage.internal.format;

import dev.understudy.storage.ExactlyOnceStore;

/**
 * A 64-bit fingerprint of a state that does not depend on the order of its entries, because it is
 * the sum of their hashes. The hash of an entry is FNV-1a over its texts and their lengths, so that
 * "ab","c" differs from "a","bc". It is then mixed, so that small changes of two entries do not
 * cancel out.
 */
public final class StateHash {
  private static final long PRIME = 0x100000001b3L;
  private static final long BASIS = 0xcbf29ce484222325L;
  private long sum;

  public StateHash addValue(String key, String value) {
    sum += mixed(text(text(BASIS, key), value));
    return this;
  }

  public StateHash addSession(String client, ExactlyOnceStore.Session session) {
    long hash = number(text(~BASIS, client), session.lastSequence());
    sum += mixed(text(hash, session.lastResult()));
    return this;
  }

  /** Adds a record with its number, because the order of records matters. */
  public StateHash addRecord(long number, byte[] record) {
    long hash = number(BASIS, number);
    for (byte bits : record) {
      hash = octet(hash, bits);
    }
    sum += mixed(hash);
    return this;
  }

  public long value() {
    return sum;
  }

  private static long text(long before, String text) {
    long hash = number(before, text == null ? -1 : text.length());
    for (int i = 0; text != null && i < text.length(); i++) {
      hash = octet(octet(hash, text.charAt(i) >> 8), text.charAt(i));
    }
    return hash;
  }

  private static long number(long before, long number) {
    long hash = before;
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      hash = octet(hash, (int) (number >> shift));
    }
    return hash;
  }

  private static long octet(long hash, int bits) {
    return (hash ^ (bits & 0xff)) * PRIME;
  }

  /** The last step of MurmurHash3 (Austin Appleby, in the public domain). */
  private static long mixed(long hash) {
    long mixed = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
    mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return mixed ^ (mixed >>> 33);
  }
}
