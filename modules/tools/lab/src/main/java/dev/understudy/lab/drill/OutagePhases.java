package dev.understudy.lab.drill;

import dev.understudy.display.Bar;
import dev.understudy.display.BarChart;
import dev.understudy.display.Display;
import dev.understudy.failover.drill.FailoverDrill.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** The durations of the phases of each outage. */
final class OutagePhases {
  private final List<String> names;
  private final List<List<Duration>> outages = new ArrayList<>();

  OutagePhases(List<Phase> phases) {
    names = phases.stream().map(Phase::name).toList();
  }

  /** Adds an outage. One that did not end has no phases, and is ignored. */
  void add(List<Duration> phases) {
    if (!phases.isEmpty()) {
      outages.add(phases);
    }
  }

  private double[] meanSeconds() {
    return IntStream.range(0, names.size())
        .mapToDouble(phase -> outages.stream()
            .mapToDouble(outage -> seconds(outage.get(phase)))
            .average()
            .orElse(0))
        .toArray();
  }

  private double[] longestSeconds() {
    return outages.stream()
        .max(Comparator.comparing(outage -> outage.stream().reduce(Duration.ZERO, Duration::plus)))
        .orElse(List.of())
        .stream()
        .mapToDouble(OutagePhases::seconds)
        .toArray();
  }

  /** The means in one line. */
  String text() {
    double[] mean = meanSeconds();
    return "PHASES mean in seconds: "
        + IntStream.range(0, names.size())
            .mapToObj(phase -> String.format(Locale.ROOT, "%s %.2f", names.get(phase), mean[phase]))
            .collect(Collectors.joining(", "));
  }

  /** Adds the field {@code phaseMillis}, the means by phase. */
  void addTo(ObjectNode answer) {
    ObjectNode phases = answer.putObject("phaseMillis");
    double[] mean = meanSeconds();
    for (int phase = 0; phase < names.size(); phase++) {
      phases.put(names.get(phase), Math.round(mean[phase] * 1000));
    }
  }

  /** A chart with the mean and the longest outage, each as a bar with its phases. */
  BarChart chart(String title) {
    return outages.size() == 1
        ? Display.stackedBars(title, "seconds", names, Bar.of("outage", longestSeconds()))
        : Display.stackedBars(
            title,
            "seconds",
            names,
            Bar.of("mean", meanSeconds()),
            Bar.of("longest", longestSeconds()));
  }

  boolean isEmpty() {
    return outages.isEmpty();
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }
}
