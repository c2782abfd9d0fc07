package dev.understudy.chaos.internal;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Topic;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.SpaceTimeDiagram;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events that explain a failure. A promise is often checked long after it broke, so the end of the
 * trace will not do. In the order of their importance, they are: what concerns the failure's {@link
 * Topic}s, the faults, what the nodes did in answer, and the rare events in between.
 */
public final class Evidence {
  private static final int ROOM = 36; // events
  private static final int ROOM_FOR_REQUESTS = 84; // each passes through several nodes
  private static final int ROUTINE = 12; // times, apart from the numbers in it
  private static final int LANE_PIXELS = 115; // room for the labels

  private final Trace trace;
  private final Throwable failure;
  private final List<Happening> all;
  private final int room;
  private final TreeSet<Happening> chosen = new TreeSet<>(Comparator.comparingInt(it -> it.index));

  /** Selects from this trace, by the topics of the broken promise in this exception or its causes. */
  public Evidence(Trace trace, Throwable failure) {
    this.trace = trace;
    this.failure = failure;
    List<Topic> topics = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .flatMap(it -> it instanceof InvariantBroken broken ? broken.topics().stream() : null)
        .toList();
    all = Happening.in(trace, topics);
    room = topics.stream().anyMatch(topic -> topic.request() >= 0) ? ROOM_FOR_REQUESTS : ROOM;
    List<Integer> end = List.of(all.size());
    choose(
        room / 4,
        List.of(0),
        it -> it.isSuccession || (it.isMention && it.follows(cause -> cause.isSuccession)));
    choose(room / 3, List.of(0), it -> it.isFirstMention);
    choose(room / 7, end, it -> it.isLastMention);
    choose(4, end, it -> true);
    List<Integer> anchors = chosen.stream().map(it -> it.index).toList();
    choose(room / 9, anchors, Happening::isChangeOfLife);
    choose(room / 12, anchors, Happening::isFault);
    choose(ROOM / 4, anchors, Happening::isStep);
    Set<Happening> causes =
        chosen.stream().map(it -> it.cause).collect(Collectors.toCollection(LinkedHashSet::new));
    List<Happening> mentions = chosen.stream().filter(it -> it.isMention).toList();
    choose(room / 5, anchors, it -> causes.contains(it) || it.follows(mentions::contains));
    fill(chosen.stream().map(it -> it.index).toList());
  }

  /** Adds up to this many events, beginning with those next to one of these indexes. */
  private void choose(int many, List<Integer> near, Predicate<Happening> test) {
    chosen.addAll(
        nearest(near, test).limit(Math.min(many, room - chosen.size())).toList());
  }

  /** Takes turns among the kinds of events of each node, so that no routine hides what is rare. */
  private void fill(List<Integer> near) {
    Map<String, Long> counts = new LinkedHashMap<>();
    all.forEach(it -> counts.merge(it.kind, 1L + it.omittedRepeats, Long::sum));
    Map<String, Integer> taken = new LinkedHashMap<>();
    chosen.forEach(it -> taken.merge(it.event.where() + it.kind, 1, Integer::sum));
    Map<Happening, Long> costs = new LinkedHashMap<>();
    nearest(near, it -> true).forEachOrdered(it -> {
      long rank = taken.merge(it.event.where() + it.kind, 1, Integer::sum);
      costs.put(it, rank * (long) Math.sqrt((double) Math.max(ROUTINE, counts.get(it.kind))));
    });
    costs.keySet().stream()
        .sorted(Comparator.comparing(costs::get))
        .limit(room - chosen.size())
        .forEachOrdered(chosen::add);
  }

  private Stream<Happening> nearest(List<Integer> near, Predicate<Happening> test) {
    int[] distances = all.stream()
        .mapToInt(
            it -> near.stream().mapToInt(at -> Math.abs(it.index - at)).min().orElse(0))
        .toArray();
    return all.stream()
        .filter(it -> !chosen.contains(it) && test.test(it))
        .sorted(Comparator.comparingInt(it -> distances[it.index]));
  }

  /** One event per line; a tilde marks the first after omitted ones. */
  public String text() {
    return chosen.stream()
        .map(
            it -> (it.index > 0 && !chosen.contains(all.get(it.index - 1)) ? "~" : " ") + it.line())
        .collect(Collectors.joining("\n"));
  }

  /** The same events with what a picture needs: the lanes, the roles, and both ends of everything. */
  public Trace trace() {
    return Traces.select(
        trace,
        chosen.stream().map(it -> it.event).toList(),
        event -> Happening.isArrival(event)
            || event instanceof TraceEvent.FaultBegan
            || event instanceof TraceEvent.FaultEnded
            || event instanceof TraceEvent.RoleChanged);
  }

  /** Draws them, and highlights the delivery that undid another, or the last that concerns a topic. */
  public SpaceTimeDiagram picture(String title) {
    DiagramOptions options = DiagramOptions.titled(title + ", selected events")
        .withWidth(LANE_PIXELS * Math.max(8, trace.lanes().size()));
    long firstNanos = chosen.isEmpty() ? 0 : chosen.first().beganNanos;
    SpaceTimeDiagram diagram = SpaceTimeDiagram.of(trace(), options)
        .between(Duration.ofNanos(firstNanos), options.to())
        .inFull()
        .asExcerpt();
    if (chosen.stream().anyMatch(it -> it.isSuccession && isQuoted((Delivered) it.event))) {
      return diagram.explaining(failure.getMessage());
    }
    return chosen.descendingSet().stream()
        .filter(it -> it.isMention && it.event instanceof Delivered)
        .findFirst()
        .map(it -> diagram.highlight("#" + Traces.whole(it.event) + " "))
        .orElseGet(() -> diagram.explaining(null));
  }

  private boolean isQuoted(Delivered delivery) {
    return String.valueOf(failure.getMessage()).contains(String.valueOf(delivery.message()));
  }
}
