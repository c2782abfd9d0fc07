package dev.understudy.lab.drill;

import dev.understudy.experiments.failover.FenceCell;
import dev.understudy.experiments.failover.FenceFault;
import dev.understudy.experiments.failover.FenceTable;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Rounds;
import dev.understudy.lab.cli.Seeds;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs failovers with each fence and each fault, and reports which of them damaged data. */
@Command(
    name = "fences",
    description = {
      "Replaces a leader that has a fault, with each kind of fence and each kind of fault, and"
          + " counts the runs in which the old leader damaged data.",
      "",
      "Fences: none; epoch, which the shared storage checks; lease; stonith, a power switch; witness,"
          + " a third vote for two nodes.",
      "Faults: crash, pause, partition; late-write, a partition with a write under way;"
          + " fence-down; fence-wrong, in which the storage forgets the epoch, the power switch"
          + " turns off another machine and the leader's clock runs at half speed. In the last two"
          + " the leader is cut off as well."
    },
    footer = {
      "",
      "Exit code: 0 the storage that checks epochs and remembers them was never damaged, 1 it was,"
          + " 2 wrong usage, 130 interrupted."
    })
public final class FencesCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-fences-1";

  @Mixin
  private final Seeds seeds = new Seeds(10, 10_000);

  @Mixin
  private final Output output;

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description = "draw in how many runs data was damaged")
  private Path svg;

  private final Rounds rounds;

  public FencesCommand(Console console, Interruption interruption) {
    this.output = new Output(console);
    this.rounds = new Rounds(output, interruption, "fences", "runs for each cell");
  }

  @Override
  public Integer call() {
    FileFormat.SVG.check(svg);
    return rounds.play(seeds.list(), FenceTable.empty(), FenceTable::play, this::answer);
  }

  Judgement answer(FenceTable table) {
    int damaged = table.cells().stream()
        .filter(cell -> cell.fence() == Fencing.EPOCH && cell.fault() != FenceFault.FENCE_WRONG)
        .mapToInt(FenceCell::damaged)
        .sum();
    Judgement judgement = output.overall(Judgement.of(damaged == 0));
    output.answer(() -> json(table, judgement), () -> text(table, damaged, judgement));
    output.write(svg, () -> table.damage().svg());
    return judgement;
  }

  private static String text(FenceTable table, int damaged, Judgement judgement) {
    return table.table().text() + "\n\n"
        + judgement.line(
            damaged == 0
                ? "no old leader damaged data in a storage that checks epochs and remembers them; "
                    + table.runs() + (table.runs() == 1 ? " run" : " runs") + " for each cell"
                : damaged + " runs damaged data in a storage that checks epochs");
  }

  private static ObjectNode json(FenceTable table, Judgement judgement) {
    ObjectNode object =
        Output.object(SCHEMA).put("runs", table.runs()).put("holds", judgement == Judgement.HOLDS);
    ArrayNode cells = object.putArray("cells");
    table
        .cells()
        .forEach(cell -> cells
            .addObject()
            .put("fence", FenceTable.word(cell.fence()))
            .put("fault", FenceTable.word(cell.fault()))
            .put("outcome", FenceTable.word(cell.outcome()))
            .put("damaged", cell.damaged())
            .put("unavailable", cell.unavailable()));
    return object;
  }
}
