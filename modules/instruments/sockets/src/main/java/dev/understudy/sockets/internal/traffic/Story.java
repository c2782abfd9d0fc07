package dev.understudy.sockets.internal.traffic;

import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells an {@link HttpLog} in few lines. Between two faults it keeps the first and the last lines of
 * each kind, and folds the others.
 */
final class Story {
  static final long LATE_NANOS = 100_000_000;
  private static final int FIRST_OF_A_KIND = 2;
  private static final int MIN_FOLDED = 3;
  private static final int MAX_LINES = 40; // between two faults

  private record Line(String text, Object kind) {}

  /** What became of a message. {@code kind} leaves out the time. */
  private record Fate(String text, String kind) {}

  private final Map<Long, HttpLog.Message> unanswered = new TreeMap<>(); // by id
  private final long nowNanos;
  private final Map<Long, TraceEvent> fates = new TreeMap<>(); // by the id of the message
  private final List<String> told = new ArrayList<>();

  private Story(List<HttpLog.Message> overdue, long nowNanos) {
    overdue.forEach(request -> unanswered.put(request.sent().id(), request));
    this.nowNanos = nowNanos;
  }

  static String of(List<HttpLog.Entry> entries, List<HttpLog.Message> overdue, long nowNanos) {
    Story story = new Story(overdue, nowNanos);
    for (HttpLog.Entry entry : entries) {
      if (entry.trace() instanceof Delivered read) {
        story.fates.put(read.id(), read);
      } else if (entry.trace() instanceof Dropped lost) {
        story.fates.put(lost.id(), lost);
      }
    }
    story.tell(entries);
    story.listUnanswered();
    return String.join("\n", story.told);
  }

  private void tell(List<HttpLog.Entry> entries) {
    told.add("What happened (seconds, node, [connection]):");
    List<Line> period = new ArrayList<>();
    int first = 1; // before the first fault, traffic is healthy
    for (HttpLog.Entry entry : entries) {
      TraceEvent event = entry.trace();
      if (event instanceof FaultBegan || event instanceof FaultEnded) {
        fold(period, first);
        told.add(text(event, event.text()));
        period.clear();
        first = FIRST_OF_A_KIND;
      } else if (!(event instanceof Delivered || event instanceof Dropped)) {
        period.add(line(entry));
      }
    }
    fold(period, first);
  }

  private Line line(HttpLog.Entry entry) {
    String number = entry.connection() == null ? "" : "[" + entry.connection().number + "] ";
    if (entry.trace() instanceof Sent sent) {
      return line(number, sent, entry.event());
    }
    return new Line(
        text(entry.trace(), number + entry.event().words()),
        Arrays.asList(entry.trace().where(), entry.peer(), entry.event().kind()));
  }

  private Line line(String number, Sent sent, Event event) {
    Fate fate = fate(sent, event);
    return new Line(
        text(sent, number + "-> " + sent.to() + "  " + event.words() + fate.text()),
        List.of(sent.from(), sent.to(), event.kind(), fate.kind()));
  }

  private Fate fate(Sent sent, Event event) {
    TraceEvent fate = fates.get(sent.id());
    long delay = (fate == null ? nowNanos : fate.atNanos()) - sent.atNanos();
    String at = " at " + seconds(sent.atNanos() + delay);
    boolean isOverdue = unanswered.containsKey(sent.id());
    if (fate instanceof Dropped lost) {
      String verb = event instanceof Event.Connect ? "fails" : "lost";
      return new Fate("  (" + verb + at + ": " + lost.reason() + ")", lost.reason());
    } else if (fate == null && (isOverdue || delay >= LATE_NANOS)) {
      return new Fate("  (never read)", "unread");
    } else if (delay >= LATE_NANOS) {
      return new Fate("  (read late," + at + ")", "late");
    }
    return isOverdue ? new Fate("  (read, but no answer came)", "unanswered") : new Fate("", "");
  }

  private void fold(List<Line> period, int first) {
    Map<Object, Integer> all = new LinkedHashMap<>();
    period.forEach(line -> all.merge(line.kind(), 1, Integer::sum));
    Map<Object, Integer> seen = new LinkedHashMap<>();
    List<String> lines = new ArrayList<>();
    List<String> folded = new ArrayList<>();
    for (Line line : period) {
      int number = seen.merge(line.kind(), 1, Integer::sum);
      if (number > first && number < all.get(line.kind())) {
        folded.add(line.text());
      } else {
        String fold = " ".repeat(11) + "… " + folded.size() + " more like those above";
        lines.addAll(folded.size() < MIN_FOLDED ? folded : List.of(fold));
        lines.add(line.text());
        folded.clear();
      }
    }
    told.addAll(shortened(lines));
  }

  private void listUnanswered() {
    Map<Object, List<HttpLog.Message>> kinds = new LinkedHashMap<>();
    for (HttpLog.Message request : unanswered.values()) {
      kinds
          .computeIfAbsent(
              line("", request.sent(), request.event()).kind(), first -> new ArrayList<>())
          .add(request);
    }
    if (!kinds.isEmpty()) {
      told.add("Requests that never got an answer:");
    }
    told.addAll(shortened(kinds.values().stream()
        .map(all -> line("", all.get(0).sent(), all.get(0).event()).text()
            + (all.size() == 1
                ? ""
                : ", and " + (all.size() - 1) + " more like it until "
                    + seconds(all.get(all.size() - 1).sent().atNanos())))
        .toList()));
  }

  private static List<String> shortened(List<String> lines) {
    List<String> few = new ArrayList<>(lines);
    if (few.size() > MAX_LINES + 1) {
      few.subList(MAX_LINES / 2, few.size() - MAX_LINES / 2).clear();
      few.add(
          MAX_LINES / 2, " ".repeat(11) + "… " + (lines.size() - MAX_LINES) + " lines left out");
    }
    return few;
  }

  private static String text(TraceEvent event, String words) {
    return String.format(
        Locale.ROOT, "%9s  %-10s  %s", seconds(event.atNanos()), event.where(), words);
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
  }
}
