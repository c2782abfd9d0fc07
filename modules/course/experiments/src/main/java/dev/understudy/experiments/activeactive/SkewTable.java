package dev.understudy.experiments.activeactive;

import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.display.Display;
import dev.understudy.display.LineChart;
import dev.understudy.display.Point;
import dev.understudy.display.Series;
import dev.understudy.display.Table;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Strategy × clock skew: the acknowledged writes that were lost.
 *
 * @param runs the number of runs per cell
 * @param cells strategy by strategy, and for each from no skew to the largest
 */
public record SkewTable(int runs, List<SkewCell> cells) {
  private static final List<Duration> SKEWS =
      Stream.of(0, 100, 1000, 5000).map(Duration::ofMillis).toList();

  public SkewTable {
    cells = List.copyOf(cells);
  }

  /** A table without runs. */
  public static SkewTable empty() {
    return new SkewTable(
        0,
        Stream.of(Strategy.values())
            .flatMap(strategy -> SKEWS.stream().map(skew -> new SkewCell(strategy, skew)))
            .toList());
  }

  /** Adds a run with this seed to each cell. */
  public SkewTable play(long seed) {
    return new SkewTable(runs + 1, cells.stream().map(cell -> cell.play(seed)).toList());
  }

  /** The cells in which a strategy lost more than it promises. */
  public List<SkewCell> broken() {
    return cells.stream().filter(cell -> cell.broken().isPresent()).toList();
  }

  /** The cells of one strategy, from no skew to the largest. */
  public List<SkewCell> of(Strategy strategy) {
    return cells.stream().filter(cell -> cell.strategy() == strategy).toList();
  }

  /** The share of acknowledged writes that were lost. */
  public Table table() {
    return Display.table(
        Stream.concat(Stream.of("strategy"), SKEWS.stream().map(SkewTable::ahead))
            .toList(),
        Stream.of(Strategy.values())
            .map(strategy -> Stream.concat(
                    Stream.of(strategy.word()), of(strategy).stream().map(SkewTable::percent))
                .toList())
            .toList());
  }

  private static String ahead(Duration skew) {
    return skew.isZero()
        ? "clocks agree"
        : skew.toSeconds() == 0 ? skew.toMillis() + " ms ahead" : skew.toSeconds() + " s ahead";
  }

  private static String percent(SkewCell cell) {
    return String.format(Locale.ROOT, "%.1f %%", cell.percentLost());
  }

  /** The same figures as a line chart. */
  public LineChart chart() {
    return Display.lines(
        "Acknowledged writes that were lost, " + runs + " runs for each point",
        "one of three clocks is ahead, ms",
        "% lost",
        Stream.of(Strategy.values())
            .map(strategy -> new Series(
                strategy.word(),
                of(strategy).stream()
                    .map(cell -> new Point(cell.skew().toMillis(), cell.percentLost()))
                    .toList()))
            .toArray(Series[]::new));
  }
}
