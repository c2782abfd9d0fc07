package dev.understudy.explorer;

import java.util.Optional;

/**
 * The result of a search.
 *
 * @param bounds the bounds of the search
 * @param ending why it ended
 * @param faults the number of faults, including timers, that it had reached
 * @param depth all paths with this number of faults were followed for this many steps
 * @param states the number of different states with this number of faults, as far as they were
 *     reached
 * @param met the number of states found with all numbers of faults; states found with several of
 *     them count repeatedly
 * @param steps the total number of steps, including those to known states
 * @param executed the number of executed steps of nodes
 * @param counterexample a broken promise, if one was found; without one, ask {@link #holds}
 */
public record Report(
    Bounds bounds,
    Ending ending,
    int faults,
    int depth,
    int states,
    long met,
    long steps,
    long executed,
    Optional<Counterexample> counterexample) {

  /** The reasons why a search ends. */
  public enum Ending {
    /** There are no further states within the bounds. */
    EVERYTHING,
    /** All paths of the maximum depth were followed, but longer ones were not. */
    DEPTH,
    /** A promise was broken. */
    BROKEN,
    /** The caller stopped it. */
    STOPPED,
    /** There was no room for more states. */
    FULL
  }

  /**
   * True if the search reached its bounds and no promise broke. A search that was stopped or ran
   * out of room has no counterexample either, but its verdict is unknown.
   */
  public boolean holds() {
    return ending == Ending.EVERYTHING || ending == Ending.DEPTH;
  }

  /** Exactly what the search has shown, in words. */
  public String claim() {
    return switch (ending) {
      case EVERYTHING -> "no promise breaks in any state within the bounds";
      case DEPTH -> "no promise breaks within " + depth + " steps; longer paths were not followed";
      case BROKEN -> counterexample.orElseThrow().broken();
      case STOPPED -> "stopped: " + soFar();
      case FULL -> "no room for more states: " + soFar();
    };
  }

  private String soFar() {
    String now = "no promise breaks within " + depth + " steps";
    return faults == 0
        ? now + " without faults"
        : now + " with " + faults + " faults, timers among them, nor within the bounds with fewer";
  }
}
