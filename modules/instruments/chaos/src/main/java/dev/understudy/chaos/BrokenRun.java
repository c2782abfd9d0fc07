package dev.understudy.chaos;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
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
  private static final int EVENTS_BEFORE_FAULT = 6;
  private static final int EVENTS_OF_A_PART = 30;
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
        : steps + "\nWe promised \"" + violation.promise() + "\", but " + violation.found();
  }

  /** The events from shortly before the first fault. Of many, it shows the first and the last. */
  String eventsOf(SpaceTimeDiagram diagram) {
    List<TraceEvent> events = trace.events();
    int fault =
        (int) events.stream().takeWhile(it -> !(it instanceof FaultBegan)).count();
    int tail = Math.max(0, events.size() - EVENTS_OF_A_PART);
    int first = fault == events.size() ? tail : Math.max(0, fault - EVENTS_BEFORE_FAULT);
    if (events.isEmpty()) {
      return diagram.text();
    } else if (first + EVENTS_OF_A_PART >= tail) {
      return diagram.between(at(first), violation.at()).text();
    }
    String begin = diagram.between(at(first), at(first + EVENTS_OF_A_PART)).text();
    String end = diagram.between(at(tail), violation.at()).text();
    int afterHead = end.indexOf("\n "); // only the lines of events are indented
    return end.substring(0, afterHead) + begin.substring(begin.indexOf("\n ")) + "\n    …"
        + end.substring(afterHead);
  }

  private Duration at(int event) {
    return Duration.ofNanos(trace.events().get(event).atNanos());
  }

  /** If a message broke the promise, its arrow is highlighted. */
  SpaceTimeDiagram diagram() {
    DiagramOptions options = DiagramOptions.titled("Broken: " + violation.promise())
        .withWidth(
            Math.min(MOST_WIDTH, WIDTH_OF_LANE * Math.max(4, 1 + trace.lanes().size())));
    return Display.diagram(trace, wasCaughtAtOnce ? options.around(violation.at()) : options)
        .explaining(violation.words());
  }
}
