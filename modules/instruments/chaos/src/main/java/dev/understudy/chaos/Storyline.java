package dev.understudy.chaos;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Trace;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A kind of run that is steered by a list of moves. Unlike the steps of a {@link Schedule}, a move
 * need not name a node or a time: it can wait for something that clients see, and choose its victim
 * then. Any part of the list must be playable, so that a failing run can be shrunk.
 *
 * @param <M> the type of a move, an immutable value
 */
public interface Storyline<M> {
  /** Draws the moves of the run with this number, counted from 0. */
  List<M> draw(RandomGenerator random, int number);

  /**
   * Plays the moves in an empty cluster, and throws if a promise is broken. It keeps no state from
   * one call to the next.
   *
   * @param say takes a line for the report whenever a fault begins or ends; the time is added
   */
  void play(Cluster cluster, List<M> moves, Consumer<String> say);

  /** Simpler versions of a move, the simplest first. Repeated application must end. */
  default List<M> simpler(M move) {
    return List.of();
  }

  /** The part of a failing run's trace that the report shows and draws. */
  default Trace shown(Trace trace, Violation violation) {
    return trace;
  }

  /** The maximum number of runs for shrinking a failure. Somebody waits for them. */
  default int maxShrinkRuns() {
    return 90;
  }
}
