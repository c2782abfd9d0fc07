package dev.understudy.display.internal.scene;

import dev.understudy.cluster.internal.StopNote;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.Noted;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.cluster.trace.TraceEvent.TimerFired;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the moment and the arrow of a broken promise, which may be noticed only much later, and the
 * last fault before it. The first call that the failure names, as "alice [3]", replaces that fault.
 */
public record Culprit(Optional<Duration> moment, Highlight arrow, Optional<Long> faultAt) {
  private static final int ROUTINE = 12; // times, apart from the numbers in it

  /** {@code noticed} is null if the promise was checked only after the run. */
  public static Culprit of(List<TraceEvent> events, String failure, Duration noticed) {
    Optional<TraceEvent> caught = events.stream()
        .filter(e -> e instanceof Noted note
            && StopNote.reasonIn(note.remark()).filter(failure::contains).isPresent())
        .findFirst()
        .or(() ->
            last(events, e -> noticed != null && e.atNanos() == noticed.toNanos() && !isTick(e)));
    long until = caught.map(TraceEvent::atNanos).orElse(Long.MAX_VALUE);
    List<TraceEvent> past = events.stream().filter(e -> e.atNanos() <= until).toList();
    QuotedMessages messages = new QuotedMessages(past, failure);
    Optional<TraceEvent> breach = messages.at(until).or(messages::latecomer);
    Optional<TraceEvent> quoted = breach.or(messages::last);
    Highlight arrow = quoted
        .or(() -> last(events, e -> e instanceof Delivered && e.atNanos() == until))
        .map(Culprit::arrow)
        .orElse(Highlight.NONE);
    Optional<TraceEvent> event =
        breach.or(() -> caught).or(() -> quoted).or(() -> lastNews(events));
    Optional<TraceEvent> fault = events.stream()
        .filter(e -> e instanceof TraceEvent.ClientCalled call
            && failure.contains(" " + call.client() + " [" + call.call() + "] "))
        .findFirst()
        .or(() -> event.flatMap(
            found -> last(events, e -> e instanceof FaultBegan && e.atNanos() <= found.atNanos())));
    return new Culprit(
        event.map(e -> Duration.ofNanos(e.atNanos())), arrow, fault.map(TraceEvent::atNanos));
  }

  private static Highlight arrow(TraceEvent event) {
    long id = event instanceof Sent sent ? sent.id() : ((Delivered) event).id();
    String from = event instanceof Delivered delivered ? delivered.from() : event.where();
    return new Highlight(List.of("#" + id + " " + from + " -> "), false);
  }

  /** These often fall on the round time at which a story looks, without being its reason. */
  private static boolean isTick(TraceEvent event) {
    return event instanceof TimerFired || event instanceof Sent;
  }

  /** The last event that is rare, or the first of its kind. */
  private static Optional<TraceEvent> lastNews(List<TraceEvent> events) {
    Map<String, Integer> counts = new HashMap<>();
    Map<String, TraceEvent> firsts = new HashMap<>();
    for (TraceEvent event : events) {
      counts.merge(kind(event), 1, Integer::sum);
      firsts.putIfAbsent(kind(event), event);
    }
    return last(
        events,
        e -> !(e instanceof TimerFired)
            && (counts.get(kind(e)) <= ROUTINE || firsts.get(kind(e)).equals(e)));
  }

  private static String kind(TraceEvent event) {
    return event.where() + " " + event.text().replaceAll("\\w+=.*|[\\d.]+", "");
  }

  private static Optional<TraceEvent> last(List<TraceEvent> events, Predicate<TraceEvent> test) {
    return events.stream().filter(test).reduce((earlier, later) -> later);
  }
}
