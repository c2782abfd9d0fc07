package dev.understudy.cluster.internal;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/** Selects events for a picture. */
public final class Traces {
  private Traces() {}

  /** The chosen events with their other ends, and the events that pass the test. */
  public static Trace select(Trace all, Collection<TraceEvent> chosen, Predicate<TraceEvent> test) {
    var wholes = new LinkedHashSet<>(chosen.stream().map(Traces::whole).toList());
    Predicate<TraceEvent> isKept = test.or(event -> wholes.contains(whole(event)));
    return new Trace(all.seed(), all.events().stream().filter(isKept).toList(), all.hash());
  }

  /** Equal for the beginning and the end of a message, a call or a fault. */
  public static Object whole(TraceEvent event) {
    if (event instanceof TraceEvent.Sent sent) {
      return sent.id();
    } else if (event instanceof TraceEvent.Delivered delivered) {
      return delivered.id();
    } else if (event instanceof TraceEvent.Dropped dropped) {
      return dropped.id();
    } else if (event instanceof TraceEvent.ClientCalled called) {
      return List.of(called.client(), called.call());
    } else if (event instanceof TraceEvent.ClientReturned returned) {
      return List.of(returned.client(), returned.call());
    } else if (event instanceof TraceEvent.FaultBegan began) {
      return "fault " + began.fault();
    }
    return event instanceof TraceEvent.FaultEnded ended ? "fault " + ended.fault() : event;
  }
}
