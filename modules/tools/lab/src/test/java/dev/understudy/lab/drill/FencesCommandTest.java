package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@Tag("thorough")
class FencesCommandTest extends InEmptyProject {
  @Test
  @DisplayName("The table has a row for each fence, and its last line says whether it holds")
  void text() throws IOException {
    Path svg = folder.resolve("fences.svg");
    var result = lab.call("fences", "--seed", "2", "--svg", svg.toString());
    assertThat(result.status()).as(result.err()).isEqualTo(Exit.HOLDS);
    assertThat(result.out().lines().map(line -> line.split(" ")[0]))
        .contains("fence", "none", "epoch", "lease", "stonith", "witness");
    assertThat(result.lastLine())
        .startsWith("holds: no old leader damaged data")
        .endsWith("1 run for each cell");
    assertThat(Files.readString(svg)).contains("<title>Failovers that damaged data");
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("JSON has the same cells, and shows that a lease does not stop a late write")
  void json() throws IOException {
    var result = lab.call("fences", "--seeds", "1", "--json");
    assertThat(result.out().lines()).hasSize(1);
    JsonNode json = result.json();
    assertThat(json.path("schema").asString()).isEqualTo("understudy-fences-1");
    assertThat(json.path("runs").asInt()).isEqualTo(1);
    assertThat(json.path("holds").asBoolean()).isTrue();
    assertThat(json.path("cells")).hasSize(30).anySatisfy(cell -> {
      assertThat(cell.path("fence").asString()).isEqualTo("lease");
      assertThat(cell.path("fault").asString()).isEqualTo("late-write");
      assertThat(cell.path("outcome").asString()).isEqualTo("damaged");
      assertThat(cell.path("damaged").asInt()).isEqualTo(1);
    });
  }
}
