package dev.understudy.systems;

import dev.understudy.checker.DrillReport.Distribution;
import dev.understudy.display.Bar;
import dev.understudy.display.BarChart;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import dev.understudy.failover.drill.FailoverDrill.Phase;
import dev.understudy.systems.Reference.Seconds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.DoubleFunction;

/**
 * Measured failovers next to the known figures of the real systems. A system with changed settings
 * stands alone, because those figures are not about it.
 */
public record Comparison(List<Measurement> measurements) {
  private static final List<String> HEADER = List.of(
      "system", "figures", "detection s", "RTO s", "RPO s", "two primaries", "lost in each");

  private static final List<String> PHASES = List.of("detect", "replace", "reconnect");

  public Comparison {
    measurements = List.copyOf(measurements);
  }

  /** For each system its own figures, as median and range, and then those of its references. */
  public Table table() {
    List<List<Object>> rows = new ArrayList<>();
    for (Measurement measured : measurements) {
      int runs = measured.crashes().size();
      rows.add(Display.row(
          label(measured.system()),
          "miniature, " + runs + (runs == 1 ? " seed" : " seeds"),
          text(measured.detectionMillis()),
          text(measured.rtoMillis()),
          text(measured.rpoMillis()),
          measured.splitBrains() + " of " + runs + " partitions",
          writes(measured.lostInPartition())));
      References references = References.of(measured.system().profile().name());
      for (Reference known :
          isTuned(measured.system()) ? List.<Reference>of() : references.figures()) {
        boolean isFirst = known.equals(references.figures().get(0));
        String prevention = isFirst ? references.prevention() : "";
        rows.add(Display.row(
            "", known.source(), known.detection(), known.rto(), known.rpo(), prevention, ""));
      }
    }
    return Display.table(HEADER, rows);
  }

  /** For each system: its version, its settings, and what the miniature leaves out. */
  public List<String> notes() {
    return measurements.stream().map(Comparison::note).toList();
  }

  private static String note(Measurement measured) {
    RealSystem system = measured.system();
    boolean waited = measured.waitedForMember() > 0;
    return system.profile().name() + " (" + system.version() + ")"
        + (system.settings().isEmpty()
            ? ""
            : "\n  settings: " + String.join(", ", settings(system)))
        + (system.leftOut().isEmpty() ? "" : "\n  left out: " + system.leftOut())
        + (waited ? "\n  RTO: writes resumed only because the failed machine returned" : "");
  }

  /** The name of a system, with the settings that were changed. */
  static String label(RealSystem system) {
    return (system.profile().name() + " " + String.join(" ", changes(system))).strip();
  }

  private static boolean isTuned(RealSystem system) {
    return !changes(system).isEmpty();
  }

  private static List<String> changes(RealSystem system) {
    List<String> changes = new ArrayList<>(settings(system));
    RealSystem.all().stream()
        .filter(usual -> usual.profile().name().equals(system.profile().name()))
        .forEach(usual -> changes.removeAll(settings(usual)));
    return changes;
  }

  private static List<String> settings(RealSystem system) {
    return system.settings().entrySet().stream()
        .map(one -> one.getKey() + "=" + one.getValue())
        .toList();
  }

  private static String text(Distribution millis) {
    return summary(millis, 1000, "%.2f", "");
  }

  private static String writes(Distribution lost) {
    return summary(lost, 1, "%.0f", " writes");
  }

  /** The median and the range. A single sample has no range. */
  private static String summary(Distribution samples, double divisor, String number, String unit) {
    List<Double> values = samples.values();
    if (values.isEmpty()) {
      return "-";
    }
    DoubleFunction<String> text = value -> String.format(Locale.ROOT, number, value / divisor);
    String median = text.apply(samples.p50().orElseThrow()) + unit;
    return values.size() == 1
        ? median
        : median + " (" + text.apply(values.get(0)) + "–"
            + text.apply(samples.max().orElseThrow()) + ")";
  }

  /**
   * The differences between medians and references, with the reason: a line for each system that
   * differs.
   */
  public List<String> differences() {
    return measurements.stream()
        .filter(measured -> !isTuned(measured.system()))
        .filter(measured -> !differences(measured).isEmpty())
        .map(measured -> measured.system().profile().name() + ": "
            + String.join("; ", differences(measured)) + ". "
            + References.of(measured.system().profile().name()).reason())
        .toList();
  }

  private static List<String> differences(Measurement measured) {
    References references = References.of(measured.system().profile().name());
    List<String> differences = new ArrayList<>();
    for (Reference known : references.figures()) {
      differences.add(
          difference("detection", measured.detectionMillis(), known, known.detection()));
      differences.add(difference("RTO", measured.rtoMillis(), known, known.rto()));
      differences.add(difference("RPO", measured.rpoMillis(), known, known.rpo()));
    }
    if (measured.splitBrains() > 0) {
      differences.add("there were two primaries in " + measured.splitBrains() + " of "
          + measured.partitions().size() + " partitions in spite of: " + references.prevention());
    }
    differences.removeIf(String::isEmpty);
    return differences;
  }

  private static String difference(
      String figure, Distribution millis, Reference known, Seconds expected) {
    OptionalDouble median = millis.p50();
    if (median.isEmpty() || !expected.isKnown()) {
      return "";
    }
    double seconds = median.getAsDouble() / 1000;
    String place = expected.placeOf(seconds);
    return place.equals("within")
        ? ""
        : String.format(
            Locale.ROOT,
            "%s %s is %s %s (%s)",
            figure,
            String.format(Locale.ROOT, seconds > 0 && seconds < 0.1 ? "%.3f s" : "%.1f s", seconds),
            place,
            expected,
            known.source());
  }

  /** How long each phase of an outage took on average, after the primary crashed. */
  public BarChart outages() {
    return Display.stackedBars(
        "Mean outage after the primary crashed",
        "seconds",
        PHASES,
        measurements.stream()
            .map(measured -> Bar.of(
                label(measured.system()),
                PHASES.stream().mapToDouble(phase -> mean(measured, phase)).toArray()))
            .toArray(Bar[]::new));
  }

  /** The mean duration of a phase, in seconds; 0 if the system has no such phase. */
  private static double mean(Measurement measured, String phase) {
    List<String> names = measured.system().phases().stream().map(Phase::name).toList();
    return measured.crashes().stream()
        .filter(run -> names.contains(phase) && !run.phases().isEmpty())
        .mapToDouble(run -> run.phases().get(names.indexOf(phase)).toMillis() / 1000.0)
        .average()
        .orElse(0);
  }
}
