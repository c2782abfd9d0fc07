package dev.understudy.crdt;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.NodeHandle;
import java.time.Duration;

/**
 * Says when a node sends its whole value next. That is every 100 ms, unless the value is large and
 * nothing has happened for a second. Then the interval grows with the value, from one second to three.
 */
final class GossipTimer {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final int QUICK_ROUNDS = 10;
  private static final long LARGE_WEIGHT = 2000; // see Values.weight
  private static final long MIN_IDLE_TICKS = 10;
  private static final long MAX_IDLE_TICKS = 30;
  private static final long WEIGHT_PER_FURTHER_TICK = 5000;

  private final NodeHandle node;
  private int quickRounds = QUICK_ROUNDS; // those that are left

  GossipTimer(Node node) {
    this.node = NodeHandle.of(node);
  }

  /** Makes the next rounds quick, because the replicas may differ. */
  void hurry() {
    quickRounds = QUICK_ROUNDS;
  }

  /** Waits for the round after the one that has sent this value. */
  void start(Record sent, Runnable nextRound) {
    if (quickRounds > 0) {
      quickRounds--;
      await(1, nextRound);
    } else {
      await(idleTicks(Values.weight(sent)), nextRound);
    }
  }

  private static long idleTicks(long weight) {
    return weight < LARGE_WEIGHT
        ? 1
        : Math.min(MAX_IDLE_TICKS, MIN_IDLE_TICKS + weight / WEIGHT_PER_FURTHER_TICK);
  }

  private void await(long ticks, Runnable nextRound) {
    node.setTimer("gossip", TICK, () -> {
      if (ticks == 1 || quickRounds > 0) {
        nextRound.run();
      } else {
        await(ticks - 1, nextRound);
      }
    });
  }
}
