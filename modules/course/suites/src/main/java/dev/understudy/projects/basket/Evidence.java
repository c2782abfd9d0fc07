package dev.understudy.projects.basket;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects the events for the picture of a wrong answer. */
final class Evidence {
  private static final int MAX_FAULT_EVENTS = 12;
  private static final int LAST_EVENTS = 2_000;

  private Evidence() {}

  /**
   * The requests that the failure names, and the last faults. For each region: the first and the
   * last message and write with their item, and the message before its first write after a start. A
   * failure that names no add keeps the last events.
   */
  static Trace of(Trace trace, String failure) {
    String item = null;
    Set<TraceEvent> shown = new LinkedHashSet<>();
    List<TraceEvent> faults = new ArrayList<>();
    Map<String, TraceEvent> last = new LinkedHashMap<>(); // by region, and by why it is shown
    Set<String> justStarted = new LinkedHashSet<>();
    for (TraceEvent event : trace.events()) {
      String where = event.where();
      if (event instanceof TraceEvent.Started) {
        justStarted.add(where);
        faults.add(event);
      } else if (event instanceof TraceEvent.FaultBegan || event instanceof TraceEvent.FaultEnded) {
        faults.add(event);
      } else if (event instanceof Delivered got && got.message() instanceof BasketMessage message) {
        if (failure.contains(
            Call.name(Shop.REGIONS.contains(where) ? where : got.from(), message))) {
          shown.add(got);
          item = message instanceof BasketMessage.Add add ? add.item() : item;
        }
      } else if (Shop.REGIONS.contains(where) && !(event instanceof TraceEvent.Sent)) {
        if (event instanceof TraceEvent.Saved) {
          justStarted.remove(where);
        } else if (item != null && event instanceof Delivered && justStarted.contains(where)) {
          last.put(where, event);
        }
        boolean hasItem = item != null && event.text().contains(item);
        if (hasItem && last.put(where + event.getClass(), event) == null) {
          shown.add(event);
        }
      }
    }
    shown.addAll(last.values());
    shown.addAll(faults.subList(Math.max(0, faults.size() - MAX_FAULT_EVENTS), faults.size()));
    if (item == null) {
      int skipped = Math.max(0, trace.events().size() - LAST_EVENTS);
      trace.events().stream().skip(skipped).forEach(shown::add);
    }
    return Traces.select(trace, shown, TraceEvent.Joined.class::isInstance);
  }
}
