package dev.understudy.lab.runs;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.sim.SimulationFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A run of a scenario, with its trace, however it ended.
 *
 * @param thrown an error of the scenario itself, which says nothing about the promise
 */
record Played(Scenario.Verdict verdict, Trace trace, Optional<Throwable> thrown) {

  /** Plays in virtual time. */
  static Played simulated(Scenario.Story story, long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      return in(cluster, story, SimulationFailure.class);
    }
  }

  /** Plays in real time. */
  static Played locally(Scenario.Story story) {
    try (Cluster local = Cluster.local()) {
      local.keep(Keep.EVENTS); // a scenario is short, and its verdict may count messages
      Scenario.Story checked = cluster -> {
        Scenario.Verdict verdict = story.play(cluster);
        cluster.runFor(Duration.ZERO); // throws what a node has thrown since the last wait
        return verdict;
      };
      return in(local, checked, IllegalStateException.class);
    }
  }

  /** The cluster throws a {@code failure} if a node or a wait has failed. */
  private static Played in(Cluster cluster, Scenario.Story story, Class<?> failure) {
    try {
      return new Played(story.play(cluster), cluster.trace(), Optional.empty());
    } catch (RuntimeException | AssertionError | StackOverflowError problem) {
      boolean isBroken = problem instanceof InvariantBroken || failure.isInstance(problem);
      return new Played(
          new Scenario.Verdict(false, isBroken ? problem.getMessage() : problem.toString()),
          cluster.trace(),
          isBroken ? Optional.empty() : Optional.of(problem));
    }
  }

  /** The verdict in a word or three. */
  String outcome() {
    if (thrown.isPresent()) {
      return "ENDED IN AN ERROR";
    }
    return verdict.holds() ? "holds" : "DOES NOT HOLD";
  }

  /** The title of a picture, which must not pass a broken run off as a good one. */
  String title(String run) {
    return verdict.holds() ? run : run + ": " + outcome();
  }

  /** The time of the last event. A run ends there if an exception stops it. */
  Duration end() {
    List<TraceEvent> events = trace.events();
    return Duration.ofNanos(events.isEmpty() ? 0 : events.get(events.size() - 1).atNanos());
  }

  /** Throws the error of the scenario, if it had one. Call this when the trace has been shown. */
  void rethrow() {
    Throwable problem = thrown.orElse(null);
    if (problem instanceof RuntimeException exception) {
      throw exception;
    } else if (problem instanceof Error error) {
      throw error;
    }
  }
}
