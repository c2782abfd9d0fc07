package dev.understudy.lab.store;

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

class BackupDrillTest extends InEmptyProject {

  @Test
  @DisplayName("A daily backup may lose almost a day, and the command says so")
  void schedule() throws IOException {
    var result = lab.call("backup", "drill", "--schedule", "daily", "--weeks", "1", "--json");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    JsonNode json = result.json();
    assertThat(json.path("schedules")).hasSize(1);
    assertThat(json.at("/schedules/0/worstRpoMillis").asLong())
        .isBetween(23 * 3_600_000L, 24 * 3_600_000L + 1000);
    assertThat(json.at("/schedules/0/mostCommitsLost").asLong()).isBetween(100L, 400L);
    String text =
        lab.call("backup", "drill", "--schedule", "daily", "--weeks", "1").out();
    assertThat(text).startsWith("daily       worst RPO 23:");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Who archives each commit may still lose the one that is on its way")
  void continuous() throws IOException {
    var result = lab.call("backup", "drill", "--schedule", "continuous", "--json");
    JsonNode row = result.json().at("/schedules/0");
    assertThat(row.path("mostCommitsLost").asLong()).isEqualTo(1);
    assertThat(row.path("worstRpoMillis").asLong()).isLessThan(100);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A restore drill prints its five steps and draws them, the same for the same seed")
  void restore() throws IOException {
    Path svg = folder.resolve("outage.svg");
    var result = lab.call("backup", "restore-drill", "--data", "1,2", "--svg", svg.toString());
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(result.out())
        .contains("detect", "provision", "restore", "verify", "switch", "2 MiB at 1 MiB/s")
        .contains("holds: in each run the steps together are what the clients waited");
    assertThat(Files.readString(svg))
        .startsWith("<svg")
        .contains("Where the time of an outage goes");
    assertThat(lab.call("backup", "restore-drill", "--data", "1,2").out()).isEqualTo(result.out());
  }

  @Test
  @DisplayName("As JSON the steps of a run are the RTO, to what rounding takes away")
  void json() throws IOException {
    var result = lab.call("backup", "restore-drill", "--data", "1", "--json", "--seed", "4");
    JsonNode run = result.json().at("/runs/0");
    long sum = 0;
    for (JsonNode step : run.path("stepMillis")) {
      sum += step.asLong();
    }
    assertThat(run.path("stepMillis")).hasSize(5);
    assertThat(run.path("rtoMillis").asLong()).isBetween(sum, sum + 5);
    assertThat(run.path("violations")).isEmpty();
  }

  @Test
  @DisplayName("The report states its assumptions, and each option changes a figure")
  void assumptions() throws IOException {
    String drill = "backup drill --schedule daily --weeks 1 --disasters 6";
    JsonNode usual = lab.call((drill + " --json").split(" ")).json().at("/schedules/0");
    assertThat(usual.path("disasters").asInt()).isEqualTo(6);
    assertThat(usual.path("medianRpoMillis").asLong() / 60_000).isBetween(700L, 720L);
    String other = drill + " --write-every 1h --upload-time 5h";
    JsonNode slow = lab.call((other + " --json").split(" ")).json().at("/schedules/0");
    assertThat(slow.path("medianRpoMillis").asLong() / 3_600_000).isBetween(15L, 17L);
    assertThat(slow.path("mostCommitsLost").asLong()).isLessThan(50);
    assertThat(lab.call(other.split(" ")).out())
        .contains("3 losses come at the worst", "the other 3", "1h (--write-every)")
        .contains("5h later (--upload-time)", "1 week (--weeks)");
  }

  @Test
  @DisplayName("Assumptions that cannot be simulated are refused")
  void wrongAssumptions() {
    lab.call("backup", "drill", "--write-every", "0").assertRefused("give 1s to 1d");
    lab.call("backup", "drill", "--write-every", "1s").assertRefused("1209600 writes");
    lab.call("backup", "drill", "--write-every", "1m").assertRefused("5m to 1d", "continuous");
    lab.call("backup", "drill", "--upload-time", "2d").assertRefused("give 0 to 1d");
    lab.call("backup", "drill", "--disasters", "1").assertRefused("give 2 to 1000");
  }
}
