package dev.understudy.cluster.internal.codec;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Recognizes the values that several events of a queue hold, so that each counts once. A hash only
 * says where to look: two values are the same if they are one object. A value that is not recognized
 * counts again, which is safe.
 *
 * <p>A large value counts here until its newest holder is forgotten. For a small one that would cost
 * more than it saves: it counts for its first holder, and is free while it stays in a cache. So the
 * bytes that count for nobody are at most one filling of that cache.
 */
@SuppressWarnings("ReferenceEquality") // an equal copy takes heap of its own
public final class SharedValues {
  private static final int LARGE_BYTES = 512;
  private static final int CACHE_BITS = 12;
  private static final int BOOKKEEPING_BYTES = 144; // of a large value
  private static final int MAX_WITH_ONE_HASH = 64;

  private static final class Large {
    final int hash;
    Object value; // null once it is forgotten
    Large olderWithHash;
    long bytes;
    long newestHolder;

    Large(Object value, int hash, Large olderWithHash) {
      this.value = value;
      this.hash = hash;
      this.olderWithHash = olderWithHash;
    }
  }

  private final Map<Integer, Large> byHash = new LinkedHashMap<>();
  private final Set<Large> byNewestHolder = new LinkedHashSet<>();
  private Object[] cache; // null until it is needed, which it never is in a simulation
  private Large lastHeld; // consecutive events mostly hold the same one
  private long bytes;

  /** The bytes of the large values. */
  public long bytes() {
    return bytes;
  }

  /** Takes the newest event, and returns those of its bytes that do not count elsewhere. */
  public long add(long number, Object event) {
    return Footprint.of(event, (value, hash, wholeBytes, ownBytes) -> {
      if (ownBytes < LARGE_BYTES) { // the cache must not keep the large parts of a value alive
        return wholeBytes < LARGE_BYTES && isCached(value, hash);
      }
      hold(find(value, hash), ownBytes, number);
      return true;
    });
  }

  /** Releases the values that no event after this one holds. */
  public void forgetUpTo(long number) {
    for (Iterator<Large> oldestFirst = byNewestHolder.iterator(); oldestFirst.hasNext(); ) {
      Large large = oldestFirst.next();
      if (large.newestHolder > number) {
        return;
      }
      oldestFirst.remove();
      byHash.remove(large.hash, large);
      bytes -= large.bytes;
      large.value = null;
    }
  }

  private boolean isCached(Object value, int hash) {
    if (cache == null) {
      cache = new Object[1 << CACHE_BITS];
    }
    int slot = (hash * 0x9E3779B9) >>> (Integer.SIZE - CACHE_BITS); // Fibonacci hashing
    if (cache[slot] == value) {
      return true;
    }
    cache[slot] = value;
    return false;
  }

  private Large find(Object value, int hash) {
    if (lastHeld != null && lastHeld.value == value) {
      return lastHeld;
    }
    Large newest = byHash.get(hash);
    int compared = 0;
    for (Large large = newest; large != null; large = large.olderWithHash) {
      if (large.value == value) {
        return large;
      } else if (++compared == MAX_WITH_ONE_HASH) {
        large.olderWithHash = null;
      }
    }
    Large added = new Large(value, hash, newest);
    byHash.put(hash, added);
    return added;
  }

  private void hold(Large large, long ownBytes, long holder) {
    long growth = Math.max(0, BOOKKEEPING_BYTES + ownBytes - large.bytes);
    large.bytes += growth;
    bytes += growth;
    large.newestHolder = holder;
    if (large != lastHeld) {
      byNewestHolder.remove(large);
      byNewestHolder.add(large);
      lastHeld = large;
    }
  }
}
