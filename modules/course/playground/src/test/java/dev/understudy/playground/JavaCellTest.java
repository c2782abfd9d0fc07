package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.CellEngine;
import dev.understudy.notebook.CellResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("thorough")
@Isolated("the engine owns System.out")
class JavaCellTest {
  @Test
  @DisplayName("The cell of a run has the same trace, also if a node throws or is the learner's")
  void sameTrace(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("Mine.java"), Table.node(""));
    try (Table table = new Table(Guest.node(file), Table.PATIENCE);
        CellEngine engine = CellEngine.open((source, text) -> {})) {
      engine.run(1, Table.node(""), Table.PATIENCE);
      for (String link : List.of(
          "game=replication&at=2000.25&moves=" + PlaygroundTest.EVERY_MOVE,
          "game=raft-any-vote&nodes=3&at=5000&moves=" + MissionsTest.STALE_LEADER,
          "game=failover-lease&order=seeded&at=2500&moves=700:write,800:pause:athens,900:automatic,"
              + "950:timeout:observer:check,2300:resume:athens",
          "game=yours&at=700&moves=0:crash:delphi")) {
        String cell = table.playground.asJava(Link.parse(link));
        assertThat(engine.run(2, cell, Table.PATIENCE))
            .as(cell)
            .isInstanceOf(CellResult.Value.class);
        assertThat(engine.run(3, "cluster.trace().hash()", Table.PATIENCE).toString())
            .as(cell)
            .contains(table.scene(link).hash());
      }
    }
  }
}
