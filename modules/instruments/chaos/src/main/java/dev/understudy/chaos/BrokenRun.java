package dev.understudy.chaos;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.ClientReturned;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.Display;
import dev.understudy.display.SpaceTimeDiagram;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The run that {@link Findings} show.
 *
 * @param steps its seed and steps, in words
 * @param end the nodes when the promise was found to be broken
 * @param wasCaughtAtOnce whether the run ends with the event that broke the promise
 */
record BrokenRun(
    String steps, Violation violation, Trace trace, ClusterView end, boolean wasCaughtAtOnce) {
  private static final int MOST_WIDTH = 900;
  private static final int WIDTH_OF_LANE = 160; // in pixels; narrow enough for a phone

  /** Plays a story; empty if it keeps its promise. */
  static Optional<BrokenRun> ofStory(long seed, String promise, Predicate<Cluster> story) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      try {
        InvariantBroken.unless(story.test(cluster), promise, "");
        return Optional.empty();
      } catch (RuntimeException | AssertionError thrown) {
        Violation broken = Violation.of(thrown, cluster.now());
        return Optional.of(new BrokenRun(
            "The shortest of them has seed " + seed + ".",
            broken,
            cluster.trace(),
            cluster.view(),
            !broken.promise().equals(promise)));
      }
    }
  }

  static IllegalStateException notRepeatable() {
    return new IllegalStateException(
        "a seed broke the promise once, but not when it was played again:"
            + " keep all state in the nodes, and take time and chance from their now() and random()");
  }

  String text() {
    return violation.found().isEmpty()
        ? steps
        : steps + "\n" + PromiseText.report(violation.promise(), violation.found());
  }

  /** If a message broke the promise, its arrow is highlighted. */
  SpaceTimeDiagram diagram() {
    DiagramOptions options = DiagramOptions.titled("Broken: " + violation.promise())
        .withWidth(
            Math.min(MOST_WIDTH, WIDTH_OF_LANE * Math.max(4, 1 + trace.lanes().size())));
    Optional<Duration> moment = wasCaughtAtOnce ? Optional.of(violation.at()) : wrongAnswerAt();
    return Display.diagram(trace, moment.map(options::around).orElse(options))
        .explaining(violation.words());
  }

  /** When the last call that the failure names has returned, unless the run ends with it anyway. */
  private Optional<Duration> wrongAnswerAt() {
    List<ClientReturned> returns = trace.events().stream()
        .filter(ClientReturned.class::isInstance)
        .map(ClientReturned.class::cast)
        .toList();
    return returns.reversed().stream()
        .filter(call -> violation.found().contains(" " + call.client() + " [" + call.call() + "] "))
        .findFirst()
        .filter(call -> !call.equals(returns.getLast()))
        .map(call -> Duration.ofNanos(call.atNanos()));
  }
}
