package dev.understudy.experiments.failover;

import dev.understudy.display.Bar;
import dev.understudy.display.BarChart;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import dev.understudy.failover.drill.Fencing;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The effect of each fence on each fault.
 *
 * @param cells row by row, in the order of {@link #FENCES}
 */
public record FenceTable(List<FenceCell> cells) {
  /** The fences that are compared. */
  public static final List<Fencing> FENCES =
      List.of(Fencing.NONE, Fencing.EPOCH, Fencing.LEASE, Fencing.STONITH, Fencing.WITNESS);

  private static final List<FenceFault> FAULTS = List.of(FenceFault.values());

  public FenceTable {
    cells = List.copyOf(cells);
  }

  /** A table without runs. */
  public static FenceTable empty() {
    return new FenceTable(FENCES.stream()
        .flatMap(fence -> FAULTS.stream().map(fault -> new FenceCell(fence, fault, 0, 0, 0)))
        .toList());
  }

  /** Adds a failover with this seed to each cell. */
  public FenceTable play(long seed) {
    return new FenceTable(cells.stream().map(cell -> cell.play(seed)).toList());
  }

  /** One cell. */
  public FenceCell cell(Fencing fence, FenceFault fault) {
    return cells.stream()
        .filter(cell -> cell.fence() == fence && cell.fault() == fault)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(fence + " is not one of " + FENCES));
  }

  /** The number of failovers per cell. */
  public int runs() {
    return cells.get(0).runs();
  }

  /** The table in words. */
  public Table table() {
    return Display.table(
        Stream.concat(Stream.of("fence"), FAULTS.stream().map(FenceTable::word)).toList(),
        FENCES.stream()
            .map(fence -> Stream.concat(
                    Stream.of(word(fence)),
                    FAULTS.stream().map(fault -> cell(fence, fault).toString()))
                .toList())
            .toList());
  }

  /** The number of runs that damaged data, for each fence and by fault. */
  public BarChart damage() {
    return Display.stackedBars(
        "Failovers that damaged data, " + runs() + " for each fault",
        "failovers",
        FAULTS.stream().map(FenceTable::word).toList(),
        FENCES.stream()
            .map(fence -> Bar.of(
                word(fence),
                FAULTS.stream()
                    .mapToDouble(fault -> cell(fence, fault).damaged())
                    .toArray()))
            .toArray(Bar[]::new));
  }

  /** The name of a fence or a fault in the table. */
  public static String word(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
