package dev.understudy.cluster.internal.live;

import dev.understudy.cluster.trace.TraceEvent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The causes for which the nodes of one cluster have ended, which the trace lacks. The engine adds each
 * cause before it records the event, so any thread that has an event can ask, at once or later.
 */
public final class Endings {
  private static final int MAX_REMEMBERED = 10_000; // of each kind; a picture shows far fewer

  /** A power switch has ended a node. */
  public record Stonith(String powerSwitch, String node) {
    public String inWords() {
      return "STONITH: " + node + " is switched off";
    }
  }

  private final Map<Long, Stonith> stoniths = new LinkedHashMap<>(); // by the number of the fault
  private final Set<Long> cutShort = new LinkedHashSet<>(); // numbers of faults
  private final Set<TraceEvent.Noted> ownStops = new LinkedHashSet<>();

  /** Present if the event begins a crash or a power-off that is the work of a power switch. */
  public synchronized Optional<Stonith> stonithIn(TraceEvent event) {
    return event instanceof TraceEvent.FaultBegan began
        ? Optional.ofNullable(stoniths.get(began.fault()))
        : Optional.empty();
  }

  /** True if this pause or slowness ends only because its node crashes. */
  public synchronized boolean isCutShort(TraceEvent.FaultEnded end) {
    return cutShort.contains(end.fault());
  }

  /** True if this is the engine's note that a node has stopped by itself. */
  public synchronized boolean isOwnStop(TraceEvent.Noted note) {
    return ownStops.contains(note);
  }

  public synchronized void addStonith(long fault, Stonith stonith) {
    stoniths.put(fault, stonith);
    trim(stoniths.keySet());
  }

  public synchronized void addCutShort(long fault) {
    cutShort.add(fault);
    trim(cutShort);
  }

  public synchronized void addOwnStop(TraceEvent.Noted note) {
    ownStops.add(note);
    trim(ownStops);
  }

  private static <T> void trim(Collection<T> oldestFirst) {
    if (oldestFirst.size() > MAX_REMEMBERED) {
      oldestFirst.remove(oldestFirst.iterator().next());
    }
  }
}
