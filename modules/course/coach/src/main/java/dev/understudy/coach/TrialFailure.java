package dev.understudy.coach;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.display.DiagramOptions;

/** A promise was broken in a story of a suite. Contains the trace that shows it. */
public final class TrialFailure extends AssertionError {
  private static final long serialVersionUID = 1;

  /** The seed that reproduces it. */
  private final long seed;

  /** Everything that happened in that run. */
  private final transient Trace trace;

  /** The part of the trace to draw. */
  private final transient DiagramOptions drawn;

  TrialFailure(String message, long seed, Trace trace, DiagramOptions drawn, Throwable cause) {
    super(message, cause);
    this.seed = seed;
    this.trace = trace;
    this.drawn = drawn;
  }

  /**
   * Creates the failure of a story that selects the relevant part of its trace itself, because the
   * end alone would not explain the failure.
   */
  public static TrialFailure showing(String message, Trace told) {
    return new TrialFailure(message, told.seed(), told, DiagramOptions.titled(""), null);
  }

  /** The seed that reproduces it. */
  public long seed() {
    return seed;
  }

  /** Everything that happened in that run, in order. */
  public Trace trace() {
    return trace;
  }

  /** The part of the trace to draw, still without a title. */
  DiagramOptions drawn() {
    return drawn;
  }
}
