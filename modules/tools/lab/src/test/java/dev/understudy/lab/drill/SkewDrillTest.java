package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.scenario.Strategy;
import dev.understudy.experiments.activeactive.SkewTable;
import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("thorough")
class SkewDrillTest extends InEmptyProject {

  private CommandLineOnTrial.Result drill(String options) {
    return lab.call(("drill --mode active-active " + options).split(" "));
  }

  @Test
  @DisplayName("The table has a row for each strategy, and its last line says whether it holds")
  void text() throws IOException {
    Path svg = folder.resolve("skew.svg");
    var result = drill("--seed 2 --svg " + svg);
    assertThat(result.status()).as(result.err()).isEqualTo(Exit.HOLDS);
    assertThat(result.out().lines().map(line -> line.split(" ")[0]))
        .contains("strategy", "wall-clock", "hybrid-clock", "siblings", "merge");
    assertThat(result.lastLine()).startsWith("holds: siblings and merge lost nothing");
    assertThat(Files.readString(svg)).contains("<title>Acknowledged writes that were lost");
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("JSON has the same cells: with a clock 5 s ahead, a wall clock loses many writes")
  void json() throws IOException {
    var result = drill("--seeds 1 --json");
    assertThat(result.out().lines()).hasSize(1);
    JsonNode json = result.json();
    assertThat(json.path("schema").asString()).isEqualTo("understudy-skew-1");
    assertThat(json.path("mode").asString()).isEqualTo("active-active");
    assertThat(json.path("seeds").asInt()).isEqualTo(1);
    assertThat(json.path("violations")).isEmpty();
    assertThat(json.path("cells")).hasSize(16).anySatisfy(cell -> {
      assertThat(cell.path("strategy").asString()).isEqualTo("wall-clock");
      assertThat(cell.path("skewMillis").asInt()).isEqualTo(5000);
      assertThat(cell.path("lost").asInt())
          .isGreaterThan(cell.path("acknowledged").asInt() / 4);
      assertThat(cell.path("lostInOrder").asInt()).isPositive();
    });
  }

  @ParameterizedTest
  @CsvSource({"SIBLINGS, 1, 0, C8 siblings lost 2", "HYBRID_CLOCK, 5, 2, C7 hybrid-clock lost 4"})
  @DisplayName("A strategy that loses more than it may is named, and the exit code is 1")
  void violation(Strategy strategy, long lost, long inOrder, String words) {
    SkewTable none = SkewTable.empty();
    SkewTable table = new SkewTable(
        3,
        none.cells().stream()
            .map(cell -> cell.strategy() == strategy && cell.skew().isZero()
                ? cell.plus(6, 9, 0, 0).plus(7, 9, lost, inOrder).plus(8, 9, lost, inOrder)
                : cell)
            .toList());
    Screen screen = new Screen();
    Output output = new Output(screen.console());
    assertThat(SkewDrill.answer(table, output, null)).isEqualTo(Judgement.BROKEN);
    assertThat(screen.out())
        .contains("BROKEN " + words)
        .contains("replay: ./lab drill --mode active-active --seed 7\n")
        .endsWith("DOES NOT HOLD: promises were broken in 1 of 16 cells\n");
    assertThat(SkewDrill.answer(none, output, null)).isEqualTo(Judgement.HOLDS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--failure crash | no node fails, only a clock is wrong: leave out --failure",
        "--victim leader | leave out --victim",
        "--failover operator | leave out --failover",
        "--fence epoch | leave out --fence",
        "--rpo 0 | leave out --rpo",
        "--seeds 0 | --seeds 0: give 1 to 10000",
        "--seed 1 --seeds 2 | --seed makes one run and --seeds many",
        "--svg no/such/x.svg | cannot write no/such/x.svg"
      })
  @DisplayName("What makes no sense here is refused in one line, and exits with 2")
  void wrongInput(String options, String words) {
    drill(options).assertRefused(words);
  }
}
