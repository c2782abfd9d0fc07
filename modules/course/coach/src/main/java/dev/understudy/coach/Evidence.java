package dev.understudy.coach;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.SpaceTimeDiagram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The events that explain a failure. A promise is often checked long after it broke, so the end of
 * the trace will not do. In the order of their importance, they are: what the failure quotes, what
 * the suite did, the first of a routine, and the rare events near the last quoted one.
 */
final class Evidence {
  private static final int MAX_EVENTS = 36;
  private static final int MAX_LINE = 280;
  private static final int LANE_PIXELS = 115; // room for the labels
  private static final int MAX_FOUND = 2_000;
  private static final int MAX_REPEATS = 3;
  private static final int ROUTINE = 12; // times, apart from the numbers in it
  private static final long USUAL_DELAY_NANOS = 2_000_000;
  private static final Pattern VALUE = Pattern.compile("(?:value|suffix)=([^,\\]]+)");

  private final Trace trace;
  private final List<TraceEvent> events;
  private final Map<TraceEvent, Integer> omittedRepeats = new HashMap<>();
  private final TreeSet<Integer> chosen = new TreeSet<>(); // indexes of events

  Evidence(Trace trace, String failure) {
    this.trace = trace;
    events = withoutNoise(trace.events());
    Map<String, List<TraceEvent>> kinds =
        events.stream().collect(Collectors.groupingBy(Evidence::kind));
    Predicate<TraceEvent> isRare = event -> kinds.get(kind(event)).size() <= ROUTINE;
    String headline = Bounded.text(failure, MAX_FOUND).split("\n|\\[seed", 2)[0];
    String found = headline.substring(headline.indexOf('—') + 1);
    int end = events.size();
    choose(3, end, event -> isQuoted(event, found));
    int focus = chosen.isEmpty() ? end : chosen.last();
    choose(5, 0, event -> isQuoted(event, found));
    int start = chosen.isEmpty() ? end : chosen.first();
    for (int near : List.of(start, end)) {
      choose(3, near, Evidence::isFault);
      choose(5, near, Evidence::isStep);
    }
    choose(4, focus, event -> true);
    choose(4, end, isRare);
    choose(4, focus, isRare.negate().and(event -> kinds.get(kind(event)).get(0).equals(event)));
    choose(10, focus, isRare.and(event -> found.contains(event.where())));
    choose(MAX_EVENTS, focus, isRare);
    choose(MAX_EVENTS, focus, event -> true);
  }

  /** One event per line. */
  String text() {
    List<String> lines = new ArrayList<>();
    for (int index : chosen) {
      TraceEvent event = events.get(index);
      String gap = index > 0 && !chosen.contains(index - 1) ? "~" : " ";
      int more = omittedRepeats.getOrDefault(event, 0);
      lines.add(gap
          + Bounded.text(Trace.line(event), MAX_LINE)
          + (more == 0 ? "" : " (and " + more + " more)"));
    }
    return String.join("\n", lines);
  }

  /** The same events for a picture, which also needs the lanes and both ends of everything. */
  String picture(String title, String failure) {
    List<TraceEvent> told = chosen.stream().map(events::get).toList();
    Trace drawn = Traces.select(
        trace, told, it -> isArrival(it) || isFault(it) || it instanceof TraceEvent.RoleChanged);
    long firstNanos = told.isEmpty() ? 0 : told.get(0).atNanos();
    DiagramOptions options = DiagramOptions.titled(title + ", selected events")
        .withWidth(LANE_PIXELS * Math.max(8, trace.lanes().size()));
    return SpaceTimeDiagram.of(drawn, options)
        .between(Duration.ofNanos(Math.max(0, firstNanos - USUAL_DELAY_NANOS)), options.to())
        .inFull()
        .explaining(failure)
        .svg()
        .replace(" idle</text>", " later</text>"); // omitted events may be in between
  }

  /** Adds up to this many events, beginning with those next to an index. */
  private void choose(int many, int near, Predicate<TraceEvent> test) {
    chosen.addAll(IntStream.range(0, events.size())
        .boxed()
        .sorted(Comparator.comparingInt(index -> Math.abs(index - near)))
        .filter(index -> !chosen.contains(index) && test.test(events.get(index)))
        .limit(Math.min(many, MAX_EVENTS - chosen.size()))
        .toList());
  }

  /** Leaves one event of a message that is on time, and only the first of many equal ones. */
  private List<TraceEvent> withoutNoise(List<TraceEvent> all) {
    Map<Object, Long> endNanos = new HashMap<>();
    all.stream()
        .filter(event -> !(event instanceof Sent))
        .forEach(event -> endNanos.putIfAbsent(Traces.whole(event), event.atNanos()));
    Map<String, List<TraceEvent>> repeats = new HashMap<>();
    List<TraceEvent> kept = new ArrayList<>();
    for (TraceEvent event : all) {
      if (isFault(event)) {
        repeats.clear(); // the same message may have another effect now
      }
      boolean isOnTime = event instanceof Sent
          && endNanos.getOrDefault(Traces.whole(event), Long.MAX_VALUE) - event.atNanos()
              < USUAL_DELAY_NANOS;
      String words = event.where() + event.text().replaceFirst("#\\d+", "");
      boolean isAudit = words.contains("auditor") && !isStep(event);
      if (isOnTime || isAudit || isArrival(event) || words.contains("note: stops: ")) {
        continue;
      }
      List<TraceEvent> equal = repeats.computeIfAbsent(words, any -> new ArrayList<>());
      if (isStep(event) || equal.size() < MAX_REPEATS) {
        equal.add(event);
        kept.add(event);
      } else {
        omittedRepeats.merge(equal.get(MAX_REPEATS - 1), 1, Integer::sum);
      }
    }
    return kept;
  }

  /** True if the failure has this message, or a value that it writes. */
  private static boolean isQuoted(TraceEvent event, String found) {
    return found.contains(content(event))
        || VALUE
            .matcher(event.text())
            .results()
            .map(value -> value.group(1).strip())
            .anyMatch(value -> value.length() > 1
                && found.contains(value)
                && found.matches(".*(?<!\\w)" + Pattern.quote(value) + "(?!\\w).*"));
  }

  private static boolean isArrival(TraceEvent event) {
    return event instanceof TraceEvent.Joined
        || (event instanceof TraceEvent.Started start && start.incarnation() == 1);
  }

  private static boolean isFault(TraceEvent event) {
    return event instanceof TraceEvent.FaultBegan || event instanceof TraceEvent.FaultEnded;
  }

  private static boolean isStep(TraceEvent event) {
    return event instanceof TraceEvent.Noted
        || event instanceof TraceEvent.RoleChanged
        || event instanceof TraceEvent.ClientCalled
        || event instanceof TraceEvent.ClientReturned;
  }

  /** The text, without the peer, number and fate of a message. */
  private static String content(TraceEvent event) {
    return event.text().replaceAll("^.*?#\\d+ | dropped: .*", "");
  }

  private static String kind(TraceEvent event) {
    return content(event).replaceAll("\\P{Alpha}+", "");
  }
}
