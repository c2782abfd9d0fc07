package dev.understudy.quorum;

import dev.understudy.cluster.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** What a {@link Coordination} needs from its node. */
public interface Host {
  /** The n nodes that own this key; this one may be among them. */
  List<String> owners(String key);

  /** A ballot for this round, which no other node and no other incarnation of this one can use. */
  Ballot ballot(long round);

  /**
   * Asks a node, which may be this one, and passes its answer to {@code then}. What the answer
   * confirms is durable on that node. After this time without an answer, passes an {@link
   * Outcome.Unknown}.
   */
  <A extends Record> void question(
      String node, Record said, Duration patience, Class<A> type, Consumer<Outcome<A>> then);

  /** Sends a message to a client. */
  void tell(String client, Record message);

  /** Runs an action once after a delay. Replaces an earlier one with the same name. */
  void after(String name, Duration delay, Runnable action);

  /** Cancels the action with this name. */
  void cancel(String name);

  /** A random number from 0 (inclusive) to {@code bound} (exclusive). */
  int chance(int bound);

  /** The time on this node's wall clock, in milliseconds since 1970. */
  long dateMillis();
}
