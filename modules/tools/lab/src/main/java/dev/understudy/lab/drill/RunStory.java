package dev.understudy.lab.drill;

import dev.understudy.checker.DrillRun;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.Display;
import dev.understudy.fencing.StorageMessage.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;

/** What happened in one run of a drill: its faults, its changes of role, and the first damage. */
final class RunStory {
  private static final int MAX_LINES = 30;
  private static final Duration MARGIN = Duration.ofMillis(50); // of a picture

  private final DrillRun run;
  private final Trace trace;
  private final Duration failed;
  private final List<TraceEvent> steps = new ArrayList<>();
  private final Set<Long> overwriting = new LinkedHashSet<>(); // the ids of these messages

  RunStory(DrillRun run, Trace trace) {
    this.run = run;
    this.trace = trace;
    trace.events().stream()
        .dropWhile(event -> !(event instanceof TraceEvent.FaultBegan))
        .filter(event -> event instanceof TraceEvent.FaultBegan
            || event instanceof TraceEvent.FaultEnded
            || event instanceof TraceEvent.RoleChanged)
        .forEach(steps::add);
    failed = steps.isEmpty() ? MARGIN : Duration.ofNanos(steps.get(0).atNanos());
    addFirstOverwrite();
    steps.sort(Comparator.comparingLong(TraceEvent::atNanos));
  }

  /** The first checkpoint that the storage saved after one of a later epoch, and that one. */
  private void addFirstOverwrite() {
    TraceEvent.Delivered delivered = null;
    TraceEvent.Delivered latest = null;
    long epoch = 0;
    for (TraceEvent event : trace.events()) {
      if (event instanceof TraceEvent.Delivered one && one.message() instanceof Write) {
        delivered = one;
      } else if (event instanceof TraceEvent.Saved saved && saved.saved() instanceof Write write) {
        if (write.epoch() < epoch) {
          overwriting.addAll(List.of(latest.id(), delivered.id()));
          steps.add(new TraceEvent.Noted(
              saved.atNanos(), saved.node(), "epoch " + write.epoch() + " overwrites " + epoch));
          return;
        }
        epoch = write.epoch();
        latest = delivered;
      }
    }
  }

  /** The steps as lines of a report, without a final line break. */
  String text() {
    return steps.stream()
            .limit(MAX_LINES)
            .map(Trace::line)
            .collect(Collectors.joining("\n       ", "STEPS  ", ""))
        + (steps.size() > MAX_LINES ? "\n       and " + (steps.size() - MAX_LINES) + " more" : "");
  }

  /** Every event, one on each line. */
  String everything() {
    return trace.text();
  }

  /** Adds every event, with the fields of {@code ./lab sim --trace}. */
  void addEverything(ArrayNode events) {
    trace
        .events()
        .forEach(event -> events
            .addObject()
            .put("atNanos", event.atNanos())
            .put("kind", event.getClass().getSimpleName())
            .put("where", event.where())
            .put("text", event.text()));
  }

  /** A picture of all messages around the failure. */
  String aroundFailure(String title) {
    Duration until = failed.plus(run.rto().orElse(Duration.ofSeconds(5))).plus(MARGIN);
    DiagramOptions options =
        DiagramOptions.titled(title).between(failed.minus(MARGIN), until).around(failed);
    return Display.diagram(trace, options).inFull().svg();
  }

  /** A picture of the steps. Health checks and heartbeats would hide them, and are left out. */
  String ofSteps(String title) {
    List<TraceEvent> events = new ArrayList<>();
    List<String> acting = steps.stream().map(TraceEvent::where).toList();
    trace.events().stream() // the order of the lanes, and who led before the fault
        .takeWhile(event -> !(event instanceof TraceEvent.FaultBegan))
        .filter(event -> event instanceof TraceEvent.Joined || isFirstLeader(event))
        .filter(event -> acting.contains(event.where()))
        .forEach(events::add);
    trace.events().stream()
        .filter(event -> (event instanceof TraceEvent.Sent sent && overwriting.contains(sent.id()))
            || (event instanceof TraceEvent.Delivered got && overwriting.contains(got.id())))
        .forEach(events::add);
    events.addAll(steps);
    events.sort(Comparator.comparingLong(TraceEvent::atNanos));
    return Display.diagram(new Trace(trace.seed(), events, trace.hash()), title)
        .inFull()
        .svg();
  }

  private static boolean isFirstLeader(TraceEvent event) {
    return event instanceof TraceEvent.RoleChanged change && change.role().equals("leader");
  }
}
