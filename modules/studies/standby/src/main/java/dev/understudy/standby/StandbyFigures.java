package dev.understudy.standby;

import dev.understudy.checker.DrillReport;
import dev.understudy.display.Bar;
import dev.understudy.display.BarChart;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** Shows reports as a table and as a chart, for the command line and for notebooks. */
public final class StandbyFigures {
  private static final List<String> HEADER = List.of(
      "",
      "RTO p50",
      "RTO max",
      "RPO p50",
      "RPO max",
      "writes lost",
      "machines",
      "KiB kept",
      "messages per write",
      "write p50",
      "lag p50");

  private StandbyFigures() {}

  /** The results as a table, with a row for each report. */
  public static Table table(List<StandbyReport> reports) {
    return Display.table(HEADER, reports.stream().map(StandbyFigures::row).toList());
  }

  private static List<Object> row(StandbyReport report) {
    DrillReport drills = report.drills();
    return Display.row(
        report.name(),
        seconds(drills.rtoMillis().p50()),
        seconds(drills.rtoMillis().max()),
        seconds(drills.rpoMillis().p50()),
        seconds(drills.rpoMillis().max()),
        (drills.notRecovered() > 0 ? "at least " : "") + drills.lost() + " of "
            + drills.acknowledged(),
        report.machines(),
        text("%.0f", report.mean(Cost::bytes) / 1024),
        text("%.2f", report.mean(Cost::messagesPerWrite)),
        text("%.1f ms", report.mean(Cost::writeMillis)),
        report.meanLag() > 0 ? text("%.1f ms", report.meanLag()) : "–");
  }

  /** The mean duration of each phase of the outage, with a stacked bar for each report. */
  public static BarChart phases(String title, List<StandbyReport> reports) {
    Bar[] bars = reports.stream()
        .map(report -> Bar.of(report.name(), report.meanSeconds()))
        .toArray(Bar[]::new);
    return Display.stackedBars(title, "seconds", Phase.words(), bars);
  }

  /**
   * Scales the worst measured loss to a longer interval between backups: "an RPO of 9.5 s between
   * backups every 10 s stands for 22.7 h between backups every 24 h".
   */
  public static String standsFor(StandbyReport report, Setting setting, Duration interval) {
    double worst = report.drills().rpoMillis().max().orElse(0) / 1000;
    double share = worst / seconds(setting.backupEvery());
    return text(
        "%s: an RPO of %.1f s between backups every %.0f s stands for %.1f h between backups every %d h",
        report.name(),
        worst,
        seconds(setting.backupEvery()),
        share * interval.toHours(),
        interval.toHours());
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }

  static String seconds(OptionalDouble millis) {
    if (millis.isEmpty()) {
      return "–";
    }
    return millis.getAsDouble() < 1000
        ? text("%.0f ms", millis.getAsDouble())
        : text("%.2f s", millis.getAsDouble() / 1000);
  }

  static String text(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
