package dev.understudy.display.internal.scene;

import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Saved;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The sends and deliveries of the messages that a failure quotes. Equal messages may repeat. */
final class QuotedMessages {
  private final List<TraceEvent> events;
  private final List<TraceEvent> quoted;
  private final String subject; // the message that is quoted first

  QuotedMessages(List<TraceEvent> events, String failure) {
    this.events = events;
    quoted = events.stream()
        .filter(e -> body(e).endsWith("]") && failure.contains(body(e)))
        .toList();
    subject = quoted.stream()
        .map(QuotedMessages::body)
        .min(Comparator.comparingInt(failure::indexOf))
        .orElse("");
  }

  Optional<TraceEvent> at(long nanos) {
    return lastThat(e -> e.atNanos() == nanos);
  }

  /**
   * For a failure such as "A replaced B": the first delivery of A to a node that already had B. One
   * that the node saved is preferred, because it may have refused the others.
   */
  Optional<TraceEvent> latecomer() {
    Set<String> haveAnother = new TreeSet<>();
    List<TraceEvent> late = new ArrayList<>();
    for (TraceEvent delivery :
        quoted.stream().filter(Delivered.class::isInstance).toList()) {
      if (!body(delivery).equals(subject)) {
        haveAnother.add(delivery.where());
      } else if (haveAnother.contains(delivery.where())) {
        late.add(delivery);
      }
    }
    return late.stream()
        .filter(this::isSaved)
        .findFirst()
        .or(() -> late.stream().findFirst());
  }

  /** The last delivery, or the last send if nothing arrived. */
  Optional<TraceEvent> last() {
    return lastThat(Delivered.class::isInstance).or(() -> lastThat(Sent.class::isInstance));
  }

  private boolean isSaved(TraceEvent delivery) {
    return events.stream()
        .anyMatch(e -> e instanceof Saved saved
            && e.atNanos() == delivery.atNanos()
            && String.valueOf(saved.saved()).equals(subject));
  }

  private Optional<TraceEvent> lastThat(Predicate<TraceEvent> test) {
    return quoted.stream().filter(test).reduce((earlier, later) -> later);
  }

  private static String body(TraceEvent event) {
    if (event instanceof Delivered delivered) {
      return String.valueOf(delivered.message());
    }
    return event instanceof Sent sent ? String.valueOf(sent.message()) : "";
  }
}
