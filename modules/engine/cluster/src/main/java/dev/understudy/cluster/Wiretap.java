package dev.understudy.cluster;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import java.util.List;
import java.util.stream.Stream;

/** Reads from the trace what one node has sent, whether it has arrived or not. */
public final class Wiretap {
  private final Cluster cluster;
  private final String node;
  private int forgotten; // events at the beginning of the trace

  public Wiretap(Cluster cluster, String node) {
    this.cluster = cluster;
    this.node = node;
  }

  /** The messages that were not cleared, oldest first. */
  public Stream<Sent> stream() {
    List<TraceEvent> events = events();
    return events.subList(forgotten, events.size()).stream()
        .filter(event -> event instanceof Sent sent && sent.from().equals(node))
        .map(Sent.class::cast);
  }

  /** Forgets the messages so far. */
  public void clear() {
    forgotten = events().size();
  }

  /** Forgets the messages that the node sent before it last got one. */
  public void clearUntilLastDelivery() {
    List<TraceEvent> events = events();
    for (int i = forgotten; i < events.size(); i++) {
      if (events.get(i) instanceof Delivered delivered && delivered.to().equals(node)) {
        forgotten = i;
      }
    }
  }

  private List<TraceEvent> events() {
    Trace trace = cluster.trace();
    trace.requireAllEvents("what '" + node + "' has sent");
    return trace.events();
  }
}
