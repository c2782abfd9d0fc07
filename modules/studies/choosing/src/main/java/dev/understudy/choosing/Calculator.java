package dev.understudy.choosing;

import dev.understudy.checker.DrillReport;
import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.Design.Member;
import dev.understudy.choosing.LossDrill.Cost;
import dev.understudy.choosing.LossDrill.Rescue;
import dev.understudy.display.Axis;
import dev.understudy.display.Display;
import dev.understudy.display.LineChart;
import dev.understudy.display.Point;
import dev.understudy.display.Series;
import dev.understudy.display.Table;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** RTO, RPO and cost of each {@link Strategy}, measured under the same circumstances. */
public record Calculator(List<Row> rows) {
  /**
   * One strategy.
   *
   * @param copies the number of machines that always have the data
   */
  public record Row(Strategy strategy, long copies, Cost machine, Cost region) {}

  public Calculator {
    rows = List.copyOf(rows);
  }

  /**
   * Measures all strategies.
   *
   * @param decision how long a person needs to decide, if a person has to
   * @param gigabytes the amount of data that a restore has to read
   * @param runs the number of failures of each kind
   */
  public static Calculator measure(
      Design.Detection detection, Duration decision, int gigabytes, int runs) {
    return new Calculator(Arrays.stream(Strategy.values())
        .map(strategy -> row(strategy, strategy.design(detection, decision, gigabytes), runs))
        .toList());
  }

  private static Row row(Strategy strategy, Design design, int runs) {
    long copies = design.members().stream().filter(Member::hasData).count();
    if (strategy == Strategy.ACTIVE_ACTIVE) {
      DrillReport report = new DrillReport(
          LongStream.rangeClosed(1, runs).mapToObj(ActiveActive::run).toList());
      return new Row(
          strategy,
          copies,
          Cost.worst(Loss.MACHINE, Rescue.FAILOVER, report),
          Cost.worst(Loss.REGION, Rescue.FAILOVER, report));
    }
    LossDrill drill = new LossDrill(design, runs);
    return new Row(strategy, copies, drill.measure(Loss.MACHINE), drill.measure(Loss.REGION));
  }

  /** All figures, next to the rule of thumb for the cost. */
  public Table table() {
    return Display.table(
        List.of(
            "strategy",
            "copies",
            "rule of thumb",
            "a machine is lost: RTO",
            "RPO",
            "a region is lost: RTO",
            "RPO"),
        rows.stream()
            .map(row -> Display.row(
                row.strategy().word(),
                row.copies(),
                row.strategy().price(),
                Review.rtoText(row.machine()),
                Review.rpoText(row.machine()),
                Review.rtoText(row.region()),
                Review.rpoText(row.region())))
            .toList());
  }

  /** The cost of a faster recovery after the loss of a region. */
  public LineChart chart() {
    return Display.points(
        "After the loss of a region",
        Axis.of("copies that run all the time"),
        Axis.log("RTO, seconds"),
        rows.stream()
            .map(row -> new Series(
                row.strategy().word(),
                row.region().rto().stream()
                    .map(rto -> new Point(row.copies(), rto.toMillis() / 1000.0))
                    .toList()))
            .toArray(Series[]::new));
  }
}
