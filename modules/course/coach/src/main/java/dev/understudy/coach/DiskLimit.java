package dev.understudy.coach;

import dev.understudy.chaos.Violation;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;

/**
 * Ends a project's run whose disks outgrow the judge. Simulated disks are in memory, so without this
 * count the heap and the speed of the machine would decide. Each byte is there twice, so a class
 * that passes in a heap of 512 MiB stays below the limit.
 */
final class DiskLimit implements Runnable {
  private static final int MAX_MEBIBYTES = 256;
  private static final int TURNS_PER_COUNT = 16;

  private static final String PROMISE = "all disks together hold at most " + MAX_MEBIBYTES + " MiB";

  private final Cluster cluster;
  private long turns;

  DiskLimit(Cluster cluster) {
    this.cluster = cluster;
  }

  static boolean isExceededIn(Violation violation) {
    return violation.invariant().equals(PROMISE);
  }

  @Override
  public void run() {
    if (++turns % TURNS_PER_COUNT == 0) {
      long bytes = cluster.members().stream().mapToLong(cluster::diskBytes).sum();
      InvariantBroken.unless(
          bytes <= (long) MAX_MEBIBYTES << 20,
          PROMISE,
          () ->
              "they hold " + bytes + " bytes. A disk keeps every record that save and append wrote."
                  + " It is cheaper to append each new entry than to save the whole log or state again,"
                  + " and compactLog frees what a snapshot replaces");
    }
  }
}
