package dev.understudy.blueprint.internal;

import dev.understudy.cluster.internal.node.NodeCore;
import java.nio.charset.StandardCharsets;

/**
 * How much a member may hold in memory before it refuses writes. The rest of the heap is for the copies
 * that a backup, a restart or a member that catches up needs.
 */
public final class MemoryLimit {
  /**
   * A simulation must not depend on the JVM in which it runs. Its disks are in the heap too, so three
   * full members need about 1 GiB.
   */
  public static final long SIMULATED_BYTES = 80 << 20;

  private static final int HEAP_SHARE = 8;
  private static final int MAX_SHARES = 3; // in one JVM

  private MemoryLimit() {}

  /** An eighth of the maximum heap. Members that share a JVM get at most three eighths together. */
  public static long bytesOf(NodeCore member) {
    if (member.world().isSimulated()) {
      return SIMULATED_BYTES;
    }
    int sharing = hasOwnProcess(member) ? 1 : 1 + member.peers().size();
    long share = Runtime.getRuntime().maxMemory() / HEAP_SHARE;
    return Math.min(share, MAX_SHARES * share / sharing);
  }

  /** How to get a higher limit. Only a member in its own process keeps its data across a restart of the JVM. */
  public static String howToRaise(NodeCore member) {
    if (hasOwnProcess(member)) {
      return "restart the members with a larger heap (-Xmx)";
    }
    return "make a full backup on a disk, and restore it on Cluster.local() in a JVM with a larger heap (-Xmx)";
  }

  private static boolean hasOwnProcess(NodeCore member) {
    return !member.world().members().isEmpty();
  }

  /** What a text takes at most, in the heap or encoded, besides its object. Null takes nothing. */
  public static long bytesOf(String text) {
    return text == null ? 0 : bytesOf(text.length(), text.getBytes(StandardCharsets.UTF_8).length);
  }

  /** The same for texts with these lengths. Only ASCII is sure to take one byte for a character. */
  public static long bytesOf(long characters, long utf8Bytes) {
    return utf8Bytes == characters ? characters : Math.max(2 * characters, utf8Bytes);
  }

  /** A limit as a message names it. */
  public static String text(long bytes) {
    return Math.round(bytes / (double) (1 << 20)) + " MiB";
  }
}
