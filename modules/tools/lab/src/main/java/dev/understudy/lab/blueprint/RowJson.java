package dev.understudy.lab.blueprint;

import dev.understudy.blueprint.BlueprintDrill.Cost;
import dev.understudy.lab.cli.EnumNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A row in JSON. A time that depends on a person is null, and counts of writes are scaled. */
final class RowJson {
  private RowJson() {}

  static void fill(ObjectNode object, Row row, boolean isLocal) {
    object
        .put("design", row.choice().name())
        .put("options", row.choice().options())
        .put("failure", EnumNames.word(row.failure()))
        .put("waitedForMember", row.waitsForRepair())
        .put("linearizable", Row.linearizable(List.of(row)))
        .put("converged", row.hasConverged());
    row.answered().forEach(object.putArray("answered")::add);
    row.choice().remark().ifPresent(remark -> object.put("remark", remark));
    addFigures(object, row);
    ArrayNode runs = object.putArray("runs");
    row.runs().forEach((seed, run) -> {
      ObjectNode one = runs.addObject()
          .put(isLocal ? "run" : "seed", seed)
          .put("acknowledged", row.scaled(run.cost().acknowledged()));
      addFigures(
          one,
          new Row(
              row.choice(),
              row.failure(),
              row.drill(),
              row.rate(),
              new TreeMap<>(Map.of(seed, run))));
    });
  }

  static void addFigures(ObjectNode object, Row row) {
    object
        .put("lost", row.lost())
        .put("rpoMillis", row.worst(Cost::rpo).toMillis())
        .put(
            "rtoMillis",
            row.needsPerson() ? null : Long.valueOf(row.worst(Cost::rto).toMillis()))
        .put("overwritten", row.worst(Cost::overwritten))
        .put("twoLeadersMillis", row.worst(Cost::twoLeaders).toMillis())
        .put("writeMillis", row.writeLatency().toMillis())
        .put("needsPerson", row.needsPerson())
        .put("remedy", EnumNames.word(row.remedy()));
    row.lostWithLog().ifPresent(lost -> object.put("lostWithLog", lost));
    for (String side : Row.SIDES) {
      object.put(side + "WaitMillis", row.waitOf(side).map(Duration::toMillis).orElse(null));
    }
  }
}
