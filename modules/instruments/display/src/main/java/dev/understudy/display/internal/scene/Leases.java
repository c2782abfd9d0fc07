package dev.understudy.display.internal.scene;

import dev.understudy.cluster.internal.FaultText;
import dev.understudy.cluster.live.LeaseNote;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.Noted;
import dev.understudy.display.internal.scene.Scene.Band;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Turns each {@link LeaseNote} of a trace into a band. */
public final class Leases {
  private final List<Band> bands = new ArrayList<>();
  private final Map<String, Band> latest = new TreeMap<>();
  private final Map<String, Double> rates = new HashMap<>(); // of the clocks that drift

  private Leases() {}

  public static List<Band> of(Trace trace) {
    Leases leases = new Leases();
    trace.events().forEach(leases::on);
    leases.bands.addAll(leases.latest.values());
    return leases.bands;
  }

  private void on(TraceEvent event) {
    String node = event.where();
    long at = event.atNanos();
    if (event instanceof Noted e && LeaseNote.isEnd(e.remark())) {
      scaleRest(node, at, 0);
    } else if (event instanceof Noted e) {
      LeaseNote.nanosIn(e.remark())
          .ifPresent(nanos -> begin(node, at, (long) (at + nanos / rates.getOrDefault(node, 1.0))));
    } else if (event instanceof FaultBegan e && e.kind() == FaultKind.CRASH) {
      scaleRest(node, at, 0);
    } else if (event instanceof FaultBegan e && e.kind() == FaultKind.DRIFT) {
      setRate(node, at, FaultText.rateIn(e.detail()));
    } else if (event instanceof FaultEnded e && e.kind() == FaultKind.DRIFT) {
      setRate(node, at, 1);
    }
  }

  private void begin(String node, long at, long end) {
    Band before = latest.get(node);
    boolean isRenewal = before != null && before.to() >= at;
    if (before != null && !isRenewal) {
      bands.add(before);
    }
    latest.put(node, new Band(node, isRenewal ? before.from() : at, end, "lease"));
  }

  private void setRate(String node, long at, double rate) {
    scaleRest(node, at, rates.getOrDefault(node, 1.0) / rate);
    rates.put(node, rate);
  }

  /** Multiplies the time that is left of a node's lease. */
  private void scaleRest(String node, long at, double factor) {
    Band band = latest.get(node);
    if (band != null && band.to() > at) {
      latest.put(
          node, new Band(node, band.from(), (long) (at + (band.to() - at) * factor), "lease"));
    }
  }
}
