package dev.understudy.lab.blueprint;

import dev.understudy.lab.cli.Judgement;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** What some drills have measured: as text, as JSON and as a chart. */
sealed interface CostReport permits Comparison, Summary {
  List<Row> rows();

  /** The table and its legend. */
  String table();

  /** The figures, without the verdict. */
  ObjectNode figures();

  String svg();

  /** A loss is only a figure. What every design promises is that its members agree in the end. */
  default Judgement judgement() {
    return Judgement.of(rows().stream().allMatch(Row::hasConverged));
  }

  default ObjectNode json() {
    return figures().put("verdict", judgement().json());
  }

  default String text() {
    return table()
        + rows().stream()
            .filter(row -> !row.hasConverged())
            .map(row -> "\n"
                + judgement()
                    .line("the members of " + row.name()
                        + " still have different data a minute after the failure"))
            .collect(Collectors.joining());
  }
}
