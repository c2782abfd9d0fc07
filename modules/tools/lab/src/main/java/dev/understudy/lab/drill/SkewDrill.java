package dev.understudy.lab.drill;

import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.experiments.activeactive.SkewCell;
import dev.understudy.experiments.activeactive.SkewTable;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.ParseResult;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The drill of {@code --mode active-active}: measures the writes that each strategy loses if a
 * clock is ahead.
 */
final class SkewDrill {
  static final String MODE = "active-active";
  static final int USUAL_SEEDS = 10;
  static final int MOST_SEEDS = 10_000;

  private static final String SCHEMA = "understudy-skew-1";
  private static final List<String> OF_OTHER_MODES = List.of(
      "--failure",
      "--victim",
      "--failover",
      "--detector",
      "--fence",
      "--reaction",
      "--fault-time",
      "--trace",
      "--rto",
      "--rpo");

  private SkewDrill() {}

  /** Refuses options about the failure of a node, because no node fails here. */
  static void checkOptions(ParseResult typed) {
    OF_OTHER_MODES.stream().filter(typed::hasMatchedOption).findFirst().ifPresent(option -> {
      throw new WrongInput(
          "with --mode active-active no node fails, only a clock is wrong: leave out " + option);
    });
  }

  /** Prints the table, and returns whether the strategies kept their promises. */
  static Judgement answer(SkewTable table, Output output, Path svg) {
    Judgement judgement = output.overall(Judgement.of(table.broken().isEmpty()));
    output.answer(() -> json(table), () -> text(table, judgement));
    output.write(svg, () -> table.chart().svg());
    return judgement;
  }

  private static String text(SkewTable table, Judgement judgement) {
    StringBuilder text = new StringBuilder("Acknowledged writes that were lost, by how far one of"
        + " three clocks is ahead; " + table.runs() + (table.runs() == 1 ? " run" : " runs")
        + " of ActiveActiveNode for each cell\n\n" + table.table().text() + "\n\n");
    for (Strategy strategy : List.of(Strategy.WALL_CLOCK, Strategy.HYBRID_CLOCK)) {
      long lost = table.of(strategy).stream().mapToLong(SkewCell::lost).sum();
      long inOrder = table.of(strategy).stream().mapToLong(SkewCell::inOrder).sum();
      text.append(strategy.word() + ": " + lost + " lost, " + inOrder
          + " of them to a write that their client had seen\n");
    }
    table
        .broken()
        .forEach(cell -> text.append("BROKEN " + cell.violation().orElseThrow()
            + "\n       replay: ./lab drill --mode " + MODE + " --seed "
            + cell.broken().orElseThrow() + "\n"));
    return text
        + judgement.line(
            table.broken().isEmpty()
                ? "siblings and merge lost nothing, hybrid-clock only concurrent writes"
                : "promises were broken in " + table.broken().size() + " of "
                    + table.cells().size() + " cells");
  }

  private static ObjectNode json(SkewTable table) {
    ObjectNode object = Output.object(SCHEMA)
        .put("mode", MODE)
        .put("seeds", table.runs())
        .put(
            "acknowledged",
            table.cells().stream().mapToLong(SkewCell::acknowledged).sum())
        .put("lost", table.cells().stream().mapToLong(SkewCell::lost).sum());
    ArrayNode cells = object.putArray("cells");
    table
        .cells()
        .forEach(cell -> cells
            .addObject()
            .put("strategy", cell.strategy().word())
            .put("skewMillis", cell.skew().toMillis())
            .put("acknowledged", cell.acknowledged())
            .put("lost", cell.lost())
            .put("lostInOrder", cell.inOrder()));
    ArrayNode violations = object.putArray("violations");
    table.broken().forEach(cell -> violations.add(cell.violation().orElseThrow()));
    return object.put("class", "ActiveActiveNode");
  }
}
