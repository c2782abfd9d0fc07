package dev.understudy.crdt;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.protocol.NodeAccess;
import dev.understudy.crdt.internal.Values;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Says when a node sends its whole value to a peer. That is in each round of 100 ms, unless the value
 * is large and both know that the other has it. Then the interval grows with the value, from one
 * second to three. A silent peer may be behind a partition, so it is offered the value in each round.
 *
 * <p>A very large value is not sent in each round even then, because any change would cost as much as
 * the whole value. Changes travel as deltas, so this delays only the repair of a lost one.
 */
final class GossipTimer {
  private static final Duration ROUND = Duration.ofMillis(100);
  private static final long LARGE_WEIGHT = 2000; // see Values.weight
  private static final long MIN_IDLE_ROUNDS = 10;
  private static final long MAX_IDLE_ROUNDS = 30;
  private static final long WEIGHT_PER_FURTHER_ROUND = 5000;
  private static final long MAX_WEIGHT_PER_ROUND = 20_000; // on average, up to MAX_IDLE_ROUNDS
  private static final long MAX_REPEAT_ROUNDS = 7; // an idle peer's messages are further apart

  /** A peer whose last message was this node's whole value. */
  private static final class Agreement {
    boolean isUnconfirmed = true; // the peer does not know yet that this node has the value
    long lastHeard = -1; // the round of its last message; -1 if this node has sent since
  }

  private final NodeAccess node;
  private long round;
  private long nextRound; // the first in which the value may be sent again

  // Since the value last changed.
  private final Map<String, Agreement> agreements = new TreeMap<>(); // by peer
  private long weight; // 0 until it is needed

  GossipTimer(Node node) {
    this.node = NodeAccess.of(node);
  }

  /** No peer is known to have the new value. */
  void onChange() {
    agreements.clear();
    weight = 0;
  }

  /** Notes whether a peer's message, now that it is merged in, equals the whole value. */
  void onMessage(String peer, boolean isWholeValue) {
    if (!isWholeValue) {
      agreements.remove(peer);
      return;
    }
    Agreement agreement = agreements.computeIfAbsent(peer, _ -> new Agreement());
    long gap = round - agreement.lastHeard;
    if (agreement.lastHeard >= 0 && gap > 0 && gap <= MAX_REPEAT_ROUNDS) {
      agreement.isUnconfirmed = true; // the peer has restarted, or the confirmation was lost
    }
    agreement.lastHeard = round;
  }

  /** Runs the action that sends the value to this peer, unless this round can do without it. */
  void sendIfDue(String peer, Record value, Runnable send) {
    Agreement agreement = agreements.get(peer);
    boolean isDue = agreement == null || agreement.isUnconfirmed || round % idleRounds(value) == 0;
    if (!isDue || round < nextRound) {
      return;
    }
    if (agreement != null) {
      agreement.isUnconfirmed = false;
      agreement.lastHeard = -1;
    }
    nextRound = round + Math.min(MAX_IDLE_ROUNDS, weightOf(value) / MAX_WEIGHT_PER_ROUND);
    send.run();
  }

  void awaitRound(Runnable next) {
    round++;
    node.setTimer("gossip", ROUND, next);
  }

  private long weightOf(Record value) {
    if (weight == 0) {
      weight = Values.weight(value);
    }
    return weight;
  }

  private long idleRounds(Record value) {
    return weightOf(value) < LARGE_WEIGHT
        ? 1
        : Math.min(MAX_IDLE_ROUNDS, MIN_IDLE_ROUNDS + weight / WEIGHT_PER_FURTHER_ROUND);
  }
}
