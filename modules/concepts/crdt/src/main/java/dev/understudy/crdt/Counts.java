package dev.understudy.crdt;

import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets an {@link OrMap} clear a {@link GCounter}. Counts never shrink, so the entry {@code
 * cleared:NAME} says how much of the count of NAME was cleared. Stored counters have these entries.
 */
final class Counts {
  private static final String CLEARED = "cleared:";

  private Counts() {}

  static void checkName(String replica) {
    if (replica.startsWith(CLEARED)) {
      throw new IllegalArgumentException("a counter reserves names that begin with '" + CLEARED
          + "' for what was cleared: give the replica '" + replica + "' another name");
    }
  }

  static Map<String, Long> cleared(Map<String, Long> counts) {
    Map<String, Long> cleared = new TreeMap<>(counts);
    counts.keySet().stream()
        .filter(replica -> !replica.startsWith(CLEARED))
        .forEach(replica -> cleared.put(CLEARED + replica, counts.get(replica)));
    return cleared;
  }

  static BigInteger sum(Map<String, Long> counts) {
    BigInteger sum = BigInteger.ZERO;
    for (Map.Entry<String, Long> count : counts.entrySet()) {
      if (!count.getKey().startsWith(CLEARED)) {
        long cleared = counts.getOrDefault(CLEARED + count.getKey(), 0L);
        sum = sum.add(BigInteger.valueOf(count.getValue() - cleared));
      }
    }
    return sum;
  }

  static long exact(BigInteger sum) {
    if (sum.bitLength() >= Long.SIZE) {
      throw new ArithmeticException(
          "the counter is " + sum + ", which overflows a long: count in larger units");
    }
    return sum.longValue();
  }
}
