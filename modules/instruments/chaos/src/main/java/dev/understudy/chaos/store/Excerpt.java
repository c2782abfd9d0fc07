package dev.understudy.chaos.store;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.List;

/** The requests that a failure names, and what the nodes did from the first of them on. */
record Excerpt(List<String> nodes, String failure) {
  /** The whole trace if the failure names no request. */
  Trace of(Trace trace) {
    return trace.events().stream()
        .filter(event -> event instanceof TraceEvent.ClientCalled && has(event, true))
        .findFirst()
        .map(call -> Traces.select(trace, List.of(), it -> has(it, it.atNanos() >= call.atNanos())))
        .orElse(trace);
  }

  private boolean has(TraceEvent event, boolean hasBegun) {
    if (event instanceof TraceEvent.ClientCalled called) {
      return isNamed(called.client(), called.call());
    } else if (event instanceof TraceEvent.ClientReturned returned) {
      return isNamed(returned.client(), returned.call());
    } else if (event instanceof TraceEvent.Sent sent) {
      return hasBegun && hasMessage(sent.from(), sent.to(), sent.message());
    } else if (event instanceof TraceEvent.Delivered delivered) {
      return hasBegun && hasMessage(delivered.from(), delivered.to(), delivered.message());
    } else if (event instanceof TraceEvent.Dropped dropped) {
      return hasBegun && hasMessage(dropped.from(), dropped.to(), dropped.message());
    } else if (event instanceof TraceEvent.Saved || event instanceof TraceEvent.Flushed) {
      return hasBegun;
    }
    return event.where().isEmpty()
        || nodes.contains(event.where())
        || (event instanceof TraceEvent.Joined && failure.contains(" " + event.where() + " ["));
  }

  private boolean hasMessage(String from, String to, Object message) {
    return nodes.containsAll(List.of(from, to))
        || (message instanceof Request request && isNamed(from, request.sequence()))
        || (message instanceof Done done && isNamed(to, done.sequence()));
  }

  private boolean isNamed(String client, long sequence) {
    return failure.contains(" " + KeyHistory.label(client, sequence));
  }
}
