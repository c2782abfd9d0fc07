package dev.understudy.chaos.store;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;

/** The requests that a failure names, and what the nodes did from the first of them on. */
record Excerpt(List<String> nodes, String failure) {
  /** The whole trace if the failure names no request. */
  Trace of(Trace trace) {
    boolean hasRoom =
        !hasOldRequest(trace); // the work of the nodes would push it out of the picture
    return trace.events().stream()
        .filter(event -> event instanceof TraceEvent.ClientCalled && has(event, true))
        .findFirst()
        .map(call -> Traces.select(
            trace, List.of(), it -> has(it, hasRoom && it.atNanos() >= call.atNanos())))
        .orElse(trace);
  }

  /** True if a named request was sent again after its answer. */
  private boolean hasOldRequest(Trace trace) {
    List<String> answered = new ArrayList<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof TraceEvent.ClientReturned call && has(event, false)) {
        answered.add(KeyHistory.label(call.client(), call.call()));
      } else if (event instanceof TraceEvent.Sent sent
          && sent.message() instanceof Request request
          && answered.contains(KeyHistory.label(request.client(), request.sequence()))) {
        return true;
      }
    }
    return false;
  }

  private boolean has(TraceEvent event, boolean showsWork) {
    if (event instanceof TraceEvent.ClientCalled called) {
      return isNamed(called.client(), called.call());
    } else if (event instanceof TraceEvent.ClientReturned returned) {
      return isNamed(returned.client(), returned.call());
    } else if (event instanceof TraceEvent.Sent sent) {
      return hasMessage(showsWork, sent.from(), sent.to(), sent.message());
    } else if (event instanceof TraceEvent.Delivered delivered) {
      return hasMessage(showsWork, delivered.from(), delivered.to(), delivered.message());
    } else if (event instanceof TraceEvent.Dropped dropped) {
      return hasMessage(showsWork, dropped.from(), dropped.to(), dropped.message());
    } else if (event instanceof TraceEvent.Saved || event instanceof TraceEvent.Flushed) {
      return showsWork;
    }
    return event.where().isEmpty()
        || nodes.contains(event.where())
        || (event instanceof TraceEvent.Joined && failure.contains(" " + event.where() + " ["));
  }

  private boolean hasMessage(boolean showsWork, String from, String to, Object message) {
    return (showsWork && nodes.containsAll(List.of(from, to)))
        || (message instanceof Request request && isNamed(from, request.sequence()))
        || (message instanceof Done done && isNamed(to, done.sequence()));
  }

  private boolean isNamed(String client, long sequence) {
    return failure.contains(" " + KeyHistory.label(client, sequence));
  }
}
