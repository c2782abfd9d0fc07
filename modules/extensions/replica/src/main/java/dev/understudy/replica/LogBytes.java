package dev.understudy.replica;

import dev.understudy.replication.Entry;
import java.util.Map;
import java.util.TreeMap;

/**
 * The size of the commands in a leader's log, in bytes. Writes do not pay for this: the sizes are
 * added up when an operator asks, once for each entry, and a sum is kept for every {@link #STEP}
 * entries. So the answer takes no longer for a follower that lags far behind.
 */
final class LogBytes {
  static final int STEP = 1024;

  private final ReplicaLog log;
  private final TreeMap<Long, Long> sums = new TreeMap<>(); // of all entries up to an index
  private long summed; // up to here
  private long sum;

  LogBytes(ReplicaLog log) {
    this.log = log;
  }

  /**
   * The size of the entries after this index, except for those that a snapshot covers. The entry
   * with which a leader begins its epoch has none.
   */
  long after(long index) {
    sumUp();
    long from = Math.max(index, log.base());
    Map.Entry<Long, Long> kept = sums.higherEntry(from);
    long walked = kept == null ? log.lastIndex() : kept.getKey();
    long bytes = kept == null ? 0 : sum - kept.getValue();
    for (long i = from + 1; i <= walked; i++) {
      bytes += bytes(i);
    }
    return bytes;
  }

  private void sumUp() {
    sums.headMap(log.base(), true).clear();
    if (summed < log.base()) { // then no sum was kept behind the base
      summed = log.base();
      sum = 0;
    }
    while (summed < log.lastIndex()) {
      sum += bytes(++summed);
      if (summed % STEP == 0) {
        sums.put(summed, sum);
      }
    }
  }

  private int bytes(long index) {
    Entry entry = log.at(index);
    return entry.request() == null ? 0 : entry.request().command().bytes();
  }
}
