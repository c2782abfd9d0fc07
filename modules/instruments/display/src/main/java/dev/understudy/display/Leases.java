package dev.understudy.display;

import dev.understudy.cluster.internal.ClusterWords;
import dev.understudy.cluster.internal.FaultWords;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.Noted;
import dev.understudy.display.Scene.Band;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the notes "lease for 250 ms" and "lease ends" as bands. */
final class Leases {
  private static final Pattern NOTE = Pattern.compile(
      "lease ends|" + Pattern.quote(ClusterWords.LEASE_FOR) + "(\\d+(?:\\.\\d+)?) (m?s)");
  private static final Pattern RATE =
      Pattern.compile(".* (\\d+\\.\\d+)" + Pattern.quote(FaultWords.TIMES_AS_FAST));

  private final List<Band> bands = new ArrayList<>();
  private final Map<String, Band> latest = new TreeMap<>();
  private final Map<String, Double> rates = new HashMap<>(); // of the clocks that drift

  private Leases() {}

  static boolean isNote(String remark) {
    return NOTE.matcher(remark).matches();
  }

  static List<Band> of(Trace trace) {
    Leases leases = new Leases();
    trace.events().forEach(leases::on);
    leases.bands.addAll(leases.latest.values());
    return leases.bands;
  }

  private void on(TraceEvent event) {
    String node = event.where();
    long at = event.atNanos();
    if (event instanceof Noted e) {
      Matcher note = NOTE.matcher(e.remark());
      if (note.matches() && note.group(1) == null) {
        scaleRest(node, at, 0);
      } else if (note.matches()) {
        double nanos = Double.parseDouble(note.group(1)) * (note.group(2).equals("s") ? 1e9 : 1e6);
        begin(node, at, (long) (at + nanos / rates.getOrDefault(node, 1.0)));
      }
    } else if (event instanceof FaultBegan e && e.kind() == FaultKind.CRASH) {
      scaleRest(node, at, 0);
    } else if (event instanceof FaultBegan e && e.kind() == FaultKind.DRIFT) {
      Matcher rate = RATE.matcher(e.detail());
      setRate(node, at, rate.matches() ? Double.parseDouble(rate.group(1)) : 1);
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
