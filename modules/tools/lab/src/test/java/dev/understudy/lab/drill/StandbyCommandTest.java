package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.standby.Setting;
import dev.understudy.standby.StandbyDrill;
import dev.understudy.standby.StandbyKind;
import dev.understudy.standby.StandbyRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("thorough")
class StandbyCommandTest extends InEmptyProject {

  @Test
  @DisplayName("A drill prints a row for each kind, draws its phases, and repeats")
  void drill() throws IOException {
    Path svg = folder.resolve("outage.svg");
    var result = lab.call("standby", "drill", "--seeds", "1", "--svg", svg.toString());
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(result.out()).containsSubsequence("hot", "warm", "cold", "detect", "prepare");
    assertThat(result.out()).contains("cold: an RPO of ", " h between backups every 24 h");
    assertThat(result.lastLine()).startsWith("holds: ");
    assertThat(Files.readString(svg)).startsWith("<svg").contains("where the outage goes");
    assertThat(lab.call("standby", "drill", "--seeds", "1").out()).isEqualTo(result.out());
  }

  @Test
  @DisplayName("As JSON, hot loses nothing and is quickest, cold loses most and costs least")
  void json() throws IOException {
    JsonNode rows =
        lab.call("standby", "drill", "--seeds", "2", "--json").json().path("standbys");
    assertThat(rows).hasSize(3);
    assertThat(rows.findValuesAsString("name")).containsExactly("hot", "warm", "cold");
    assertThat(rows.at("/0/lost").asLong()).isZero();
    assertThat(rows.at("/2/lost").asLong()).isGreaterThan(rows.at("/1/lost").asLong());
    for (int i = 1; i < 3; i++) {
      assertThat(rows.get(i).at("/rtoMillis/p50").asDouble())
          .isGreaterThan(rows.get(i - 1).at("/rtoMillis/p50").asDouble());
      assertThat(rows.get(i).path("machines").asInt())
          .isLessThan(rows.get(i - 1).path("machines").asInt());
      assertThat(rows.get(i).path("messagesPerWrite").asDouble())
          .isLessThan(rows.get(i - 1).path("messagesPerWrite").asDouble());
    }
  }

  @Test
  @DisplayName("Beside the disasters it is told what a write would cost that waits for the WAN")
  void writes() {
    String out =
        lab.call("standby", "regions", "--disaster", "disk", "--seed", "4").out();
    assertThat(out).contains("a write takes ", "; if the standby abroad were in sync, 1");
  }

  @Test
  @DisplayName("The report states the time of a person, and an option sets it")
  void reaction() throws Exception {
    JsonNode json = lab.call(
            "standby", "drill", "--standby", "warm", "--seed", "1", "--reaction", "40s", "--json")
        .json();
    assertThat(json.path("reactionMillis").asLong()).isEqualTo(40_000);
    assertThat(json.at("/standbys/0/rtoMillis/max").asDouble()).isBetween(40_000.0, 50_000.0);
    lab.call("standby", "regions", "--provisioning", "1h").assertRefused("at most 25m");
  }

  @Test
  @Timeout(600)
  @DisplayName("Interrupted, it reports on the runs that were done, as many of each kind")
  void interrupted() throws Exception {
    Screen screen = new Screen();
    Interruption interruption = new Interruption(screen.console());
    Thread user = new Thread(interruption::interrupt, "user");
    StandbyRun run = new StandbyDrill(StandbyKind.HOT, Setting.USUAL).run(1);
    StandbyRuns runs = new StandbyRuns(screen.console(), interruption);
    new CommandLine(runs).parseArgs("--seeds", "1000", "--json");
    int status = runs.make(
        List.of(
            new StandbyRuns.Drill("hot", seed -> {
              if (seed == 3) {
                user.start();
                while (user.getState() != Thread.State.TIMED_WAITING) {
                  Thread.onSpinWait(); // until the user waits for the report
                }
              }
              return run;
            }),
            new StandbyRuns.Drill("warm", seed -> run)),
        new StandbyRuns.Telling("where the outage goes", Setting.USUAL, reports -> List.of()));
    user.join();
    assertThat(status).isEqualTo(Exit.INTERRUPTED);
    assertThat(screen.err())
        .isEqualTo("lab: interrupted; the report is about 3 of 1000 runs of each\n");
    JsonNode json = new ObjectMapper().readTree(screen.out());
    assertThat(json.path("runs").asInt()).isEqualTo(3);
    assertThat(json.path("standbys").findValuesAsString("name")).containsExactly("hot", "warm");
  }

  @Test
  @DisplayName("Any seed is one, also the last one there is")
  void lastSeed() {
    String seed = "" + Long.MAX_VALUE;
    assertThat(lab.call("standby", "drill", "--standby", "hot", "--seed", seed).status())
        .isEqualTo(Exit.HOLDS);
    assertThat(
            lab.call("standby", "regions", "--disaster", "disk", "--seed", seed).status())
        .isEqualTo(Exit.HOLDS);
  }

  @Test
  @DisplayName("One disaster of one seed is one row")
  void regions() throws IOException {
    var result = lab.call("standby", "regions", "--disaster", "region", "--seed", "4", "--json");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    JsonNode rows = result.json().path("standbys");
    assertThat(rows.findValuesAsString("name")).containsExactly("region");
    assertThat(rows.at("/0/phaseMillis/prepare").asLong()).isBetween(120_000L, 120_005L);
    assertThat(rows.at("/0/lagMillis").asDouble()).isBetween(40.0, 80.0);
  }
}
