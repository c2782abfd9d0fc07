package dev.understudy.coach;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.DiagramOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A promise was broken in a story of a suite. Contains the trace that shows it. */
public final class TrialFailure extends AssertionError {
  private static final long serialVersionUID = 1;

  /** The seed that reproduces it. */
  private final long seed;

  /** Everything that happened in that run. */
  private final transient Trace trace;

  /** The part of the trace to draw; null leaves that to {@link Evidence}. */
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

  /** The same failure without the events that have nothing to do with the class under test. */
  public TrialFailure without(Predicate<TraceEvent> isUnrelated) {
    Trace related = Traces.select(trace, List.of(), isUnrelated.negate());
    return new TrialFailure(getMessage(), seed, related, drawn, getCause());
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
  Optional<DiagramOptions> drawn() {
    return Optional.ofNullable(drawn);
  }
}
