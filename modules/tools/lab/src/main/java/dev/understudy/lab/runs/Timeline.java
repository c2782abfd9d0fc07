package dev.understudy.lab.runs;

import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The faults and changes of role of a run, short enough for a screen. */
final class Timeline {
  private static final int MAX_LINES = 16;
  private static final int MAX_WIDTH = 88;

  private Timeline() {}

  /** A heading and a line for each event. What does not fit is left out, and counted. */
  static List<String> of(Trace trace) {
    List<TraceEvent> all = trace.events().stream()
        .filter(event -> event instanceof FaultBegan
            || event instanceof FaultEnded
            || event instanceof RoleChanged)
        .toList();
    if (all.isEmpty()) {
      return List.of("No fault began, and no node changed its role.");
    }
    List<TraceEvent> shown =
        all.size() <= MAX_LINES ? all : all.stream().filter(Timeline::isMajor).toList();
    List<String> lines = lines(shown);
    if (lines.size() > MAX_LINES) {
      List<String> middle = lines.subList(MAX_LINES / 2, lines.size() - MAX_LINES / 2 + 1);
      String gap = " ".repeat(13) + "... " + middle.size() + " more lines ...";
      middle.clear();
      middle.add(gap);
    }
    int minor = all.size() - shown.size();
    lines.add(
        0,
        "Faults and changes of role"
            + (minor == 0 ? "" : ", without " + minor + " changes to roles that do not lead")
            + (all.size() <= MAX_LINES ? ":" : " (--trace shows all):"));
    return lines;
  }

  /** If there are too many, faults of one kind that begin or end together share a line. */
  private static List<String> lines(List<TraceEvent> events) {
    List<String> lines = new ArrayList<>();
    int from = 0;
    while (from < events.size()) {
      int to = from + 1;
      while (events.size() > MAX_LINES
          && to < events.size()
          && areAlike(events.get(from), events.get(to))) {
        to++;
      }
      lines.add(
          line(events.get(from)) + (to - from == 1 ? "" : " (+" + (to - from - 1) + " alike)"));
      from = to;
    }
    return lines;
  }

  private static boolean areAlike(TraceEvent one, TraceEvent other) {
    if (one.atNanos() / 1_000_000 != other.atNanos() / 1_000_000) {
      return false;
    } else if (one instanceof FaultBegan first && other instanceof FaultBegan second) {
      return first.kind() == second.kind();
    }
    return one instanceof FaultEnded first
        && other instanceof FaultEnded second
        && first.kind() == second.kind();
  }

  private static boolean isMajor(TraceEvent event) {
    return !(event instanceof RoleChanged change) || NodeView.isLeading(change.role());
  }

  private static String line(TraceEvent event) {
    String what = event instanceof RoleChanged ? event.where() + " " + event.text() : event.text();
    String line = String.format(Locale.ROOT, "%9.3f s  %s", event.atNanos() / 1e9, what)
        .replaceAll("\\R", " ");
    return line.length() <= MAX_WIDTH ? line : line.substring(0, MAX_WIDTH - 3) + "...";
  }
}
