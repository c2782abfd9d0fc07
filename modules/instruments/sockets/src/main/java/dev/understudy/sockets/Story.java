package dev.understudy.sockets;

import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import java.util.ArrayList;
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
  private static final long LATE_NANOS = 100_000_000;
  private static final int FIRST_OF_A_KIND = 2;
  private static final int MIN_FOLDED = 3;
  private static final int MAX_LINES = 40; // between two faults

  private record Line(String text, Object kind) {}

  private final Map<Long, Sent> unanswered;
  private final long nowNanos;
  private final Map<Long, TraceEvent> fates = new TreeMap<>(); // by the id of the message
  private final List<String> told = new ArrayList<>();

  private Story(Map<Long, Sent> unanswered, long nowNanos) {
    this.unanswered = new TreeMap<>(unanswered);
    this.unanswered.values().removeIf(young -> nowNanos - young.atNanos() < LATE_NANOS);
    this.nowNanos = nowNanos;
  }

  static String of(List<HttpLog.Entry> entries, Map<Long, Sent> unanswered, long nowNanos) {
    Story story = new Story(unanswered, nowNanos);
    for (HttpLog.Entry entry : entries) {
      if (entry.event() instanceof Delivered read) {
        story.fates.put(read.id(), read);
      } else if (entry.event() instanceof Dropped lost) {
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
      TraceEvent event = entry.event();
      if (event instanceof FaultBegan || event instanceof FaultEnded) {
        fold(period, first);
        told.add(text(event, event.text()));
        period.clear();
        first = FIRST_OF_A_KIND;
      } else if (!(event instanceof Delivered || event instanceof Dropped)) {
        period.add(line(event, entry.connection()));
      }
    }
    fold(period, first);
  }

  private Line line(TraceEvent event, Connection connection) {
    String number = connection == null ? "" : "[" + connection.number + "] ";
    if (event instanceof Sent sent) {
      String words = "-> " + sent.to() + "  " + sent.message();
      String status = sent.message().toString().replaceFirst("^(\\d{3} )?.*", "$1");
      List<String> kind = new Step(sent.from(), words).kind();
      return new Line(
          text(sent, number + words + fate(sent)),
          List.of(kind, sent.to(), status, fate(sent).replaceAll("\\d", "")));
    }
    String words = event.text().replaceFirst("^note: ", "");
    return new Line(text(event, number + words), event.where() + words.replaceAll("\\d", ""));
  }

  private String fate(Sent sent) {
    TraceEvent fate = fates.get(sent.id());
    long delay = (fate == null ? nowNanos : fate.atNanos()) - sent.atNanos();
    String at = " at " + seconds(sent.atNanos() + delay);
    if (fate instanceof Dropped lost) {
      return (sent.message().equals("connect") ? "  (fails" : "  (lost") + at + ": " + lost.reason()
          + ")";
    } else if (delay >= LATE_NANOS) {
      return fate == null ? "  (never read)" : "  (read late," + at + ")";
    }
    return unanswered.containsKey(sent.id()) ? "  (read, but no answer came)" : "";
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
    Map<Object, List<Sent>> kinds = new LinkedHashMap<>();
    for (Sent request : unanswered.values()) {
      kinds
          .computeIfAbsent(line(request, null).kind(), first -> new ArrayList<>())
          .add(request);
    }
    if (!kinds.isEmpty()) {
      told.add("Requests that never got an answer:");
    }
    told.addAll(shortened(kinds.values().stream()
        .map(all -> line(all.get(0), null).text()
            + (all.size() == 1
                ? ""
                : ", and " + (all.size() - 1) + " more like it until "
                    + seconds(all.get(all.size() - 1).atNanos())))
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
