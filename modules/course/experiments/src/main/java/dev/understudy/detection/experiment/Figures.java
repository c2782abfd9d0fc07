package dev.understudy.detection.experiment;

import dev.understudy.display.Axis;
import dev.understudy.display.Display;
import dev.understudy.display.LineChart;
import dev.understudy.display.Point;
import dev.understudy.display.Series;
import dev.understudy.display.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Results as a table and as a chart. */
public final class Figures {
  private Figures() {}

  /** A row for each result: detection in seconds, false alarms in percent of each kind of trouble. */
  public static Table table(List<Result> results) {
    List<String> header = new ArrayList<>(List.of("setting", "observers", "detects in", "slowest"));
    Stream.of(Trouble.values()).map(Trouble::word).forEach(header::add);
    return Display.table(header, results.stream().map(Figures::row).toList());
  }

  private static List<String> row(Result result) {
    List<String> cells = new ArrayList<>(List.of(
        result.setting(),
        result.group(),
        rounded(result.detection()) + " s",
        rounded(result.slowest()) + " s"));
    for (Trouble trouble : Trouble.values()) {
      Double share = result.falseAlarms().get(trouble);
      cells.add(share == null ? "–" : rounded(share) + " %");
    }
    return cells;
  }

  private static String rounded(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  /**
   * Detection time on the x axis, false alarms on the y axis. With more observers, the point of a
   * setting is lower.
   */
  public static LineChart chart(List<Result> results) {
    Map<String, List<Point>> points = new LinkedHashMap<>();
    for (Result result : results) {
      points
          .computeIfAbsent(result.setting(), first -> new ArrayList<>())
          .add(new Point(result.detection(), result.falseAlarmsOnAverage()));
    }
    return Display.lines(
        "Sooner, or less often wrong: one observer, 2 of 3, 3 of 5",
        Axis.of("time to detect a crash, s (median)"),
        Axis.of("other trouble taken for a crash, %"),
        points.entrySet().stream()
            .map(setting -> new Series(setting.getKey(), setting.getValue()))
            .toArray(Series[]::new));
  }
}
