package dev.understudy.lab.runs;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Output;
import dev.understudy.zoo.FaultColumn;
import dev.understudy.zoo.FaultTable;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints which faults are tested in which modules. */
@Command(
    name = "faults",
    description = {
      "Prints which kinds of faults are tested in which modules, and why others are not.",
      "",
      "The table is computed from the schedules and scenarios of the modules."
    },
    footer = {"", "Exit code: 0 every cell is tested or explained, 1 one is not, 2 wrong usage."})
public final class FaultsCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-faults-1";

  @Mixin
  private final Output output;

  private final Console console;
  private final Supplier<FaultTable> tables;

  public FaultsCommand(Console console, Supplier<FaultTable> tables) {
    this.console = console;
    this.output = new Output(console);
    this.tables = tables;
  }

  @Override
  public Integer call() {
    FaultTable table = tables.get();
    List<String> unexplained = table.unexplained();
    output.answer(() -> json(table), table::text);
    if (!unexplained.isEmpty()) {
      console.tell("lab: neither tested nor explained: " + String.join(", ", unexplained));
    }
    return Exit.of(unexplained.isEmpty());
  }

  static ObjectNode json(FaultTable table) {
    ObjectNode object = Output.object(SCHEMA);
    ArrayNode cells = object.putArray("cells");
    for (Class<? extends Fault> kind : FaultTable.kinds()) {
      for (FaultColumn column : table.columns()) {
        ObjectNode cell =
            cells.addObject().put("fault", kind.getSimpleName()).put("module", column.module());
        ArrayNode by = cell.putArray("testedBy");
        column.evidence(kind).forEach(by::add);
        cell.put("reason", column.reason(kind));
      }
    }
    return object;
  }
}
