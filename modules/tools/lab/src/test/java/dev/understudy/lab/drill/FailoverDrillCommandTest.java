package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.experiments.replica.ReplicationDrill;
import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Drills in which nobody has to press a button. */
class FailoverDrillCommandTest extends InEmptyProject {

  private CommandLineOnTrial.Result drill(String arguments) {
    return lab.call(("drill " + arguments).split(" "));
  }

  @Test
  @Tag("thorough")
  @DisplayName("Objectives decide the exit code, and the report says which one was missed")
  void objectives() {
    var met = drill("--mode quorum --failover automatic --seeds 2 --rto 30s --rpo 0");
    assertThat(met.lastLine()).startsWith("holds:").endsWith("; the objectives are met");
    assertThat(met.status()).isEqualTo(Exit.HOLDS);
    var missed = drill("--mode quorum --failover automatic --seeds 2 --rto 5s");
    assertThat(missed.lastLine())
        .matches("DOES NOT HOLD: the longest outage took 1\\d\\.\\d s, and --rto allows 5 s");
    assertThat(missed.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    var lossy = drill("--mode async --failure partition --seeds 5 --rpo 0");
    assertThat(lossy.lastLine()).contains("acknowledged writes").contains("--rpo allows none");
    assertThat(lossy.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The phases are in the text, in JSON and in the picture, and they are the whole outage")
  void phases() throws IOException {
    Path picture = folder.resolve("phases.svg");
    var result = drill("--mode raft --seeds 2 --json --rto 30s --svg " + picture);
    JsonNode json = result.json();
    assertThat(json.path("mode").asString()).isEqualTo("raft");
    assertThat(json.path("lost").asInt()).isZero();
    assertThat(json.path("objectives").path("met").asBoolean()).isTrue();
    JsonNode phases = json.path("phaseMillis");
    assertThat(phases.propertyNames()).containsExactly("detect", "elect", "reconnect");
    long sum = phases.path("detect").asLong()
        + phases.path("elect").asLong()
        + phases.path("reconnect").asLong();
    assertThat((double) sum).isBetween(1.0, json.path("rtoMillis").path("max").asDouble() + 3);
    assertThat(Files.readString(picture)).startsWith("<svg").contains("reconnect");
    assertThat(drill("--mode raft --seed 1").out())
        .contains("PHASES mean in seconds: detect ", "CLASS  RaftNode");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Without a fence a cut-off leader does harm, and the drill says so")
  void withoutFence() {
    var result = drill(
        "--mode quorum --failover automatic --detector quick --fence none --failure partition --seed 1");
    assertThat(result.out())
        .contains("O1 the shared storage took")
        .contains(
            "replay: ./lab drill --mode quorum --failover automatic --detector quick --fence none");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A run that broke a promise tells its steps, and can be traced and drawn")
  void inspect() throws IOException {
    Path picture = folder.resolve("run.svg");
    String run = "--mode quorum --failover automatic --detector quick --fence none --fault-time"
        + " 1500ms --failure partition --victim leader --seed 1";
    assertThat(drill(run + " --svg " + picture).out())
        .contains("STEPS ", "epoch 1 overwrites 3", "replay: ./lab drill " + run, "add --trace");
    assertThat(Files.readString(picture)).contains("seed 1", "leader, epoch 3", "Write");
    JsonNode json = drill(run + " --trace --json").json();
    assertThat(json.path("trace").findValuesAsString("kind")).contains("FaultBegan", "Delivered");
  }

  @Test
  @Tag("thorough")
  @DisplayName("An outage that begins when the lease ends misses the objective, and is a wait")
  void lateOutage() throws IOException {
    var result = drill("--mode async --failover automatic --fence no-witness --victim follower"
        + " --fault-time 7s --rto 5s --seed 1 --json");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(result.json().path("waitedForMember").asInt()).isEqualTo(1);
    assertThat(result.json().path("phaseMillis").path("wait for member").asLong())
        .isBetween(6000L, 6300L);
  }

  @Test
  @Tag("thorough")
  @DisplayName("The drill of sync replication says that writes waited for the failed member")
  void syncWaits() throws IOException {
    String automatic = " --failover automatic --detector quick --seed 1";
    assertThat(drill("--mode sync" + automatic).out())
        .contains("in 1 of 1 runs, writes waited for the failed member");
    assertThat(drill("--mode sync --json" + automatic)
            .json()
            .path("waitedForMember")
            .asInt())
        .isEqualTo(1);
    assertThat(drill("--mode sync --seed 1").out()).contains("or the operator removed it");
    assertThat(drill("--mode quorum" + automatic).out()).doesNotContain("WAIT");
  }

  @Tag("thorough")
  @Test
  @DisplayName("One seed has the wake order of many, and a replay line names any other")
  void wakeOrder() {
    assertThat(task("--seed 7")).isEqualTo(task("--seeds 9"));
    assertThat(task("--seed 7 --wake-order seeded")).isEqualTo(task("--seeds 9"));
    assertThat(task("--seeds 9").replay(7)).endsWith("--seed 7");
    assertThat(task("--seeds 9 --wake-order messages-first").replay(7))
        .endsWith("--seed 7 --wake-order messages-first");
  }

  private static DrillTask task(String options) {
    List<DrillTask> tasks = new ArrayList<>();
    Console console = new Screen().console();
    DrillCommand command = new DrillCommand(console, new Interruption(console), task -> {
      tasks.add(task);
      return seed ->
          new ReplicationDrill(task.mode(), task.failure()).play(seed).run();
    });
    new CommandLine(command).execute(("--mode quorum --failure pause " + options).split(" "));
    return tasks.get(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--mode sync --failover magic | there is no failover 'magic', only automatic, operator",
        "--mode sync --fence epoch | --fence epoch is for an orchestrator: add --failover automatic",
        "--mode raft --detector phi | --detector phi is for an orchestrator: leave it out with --mode raft",
        "--mode raft --failover automatic | --mode raft elects its leaders itself",
        "--mode semi-sync --failover automatic | --failover automatic has no semi-sync",
        "--mode sync --failover automatic --detector dog | there is no detector 'dog', only checks, phi,",
        "--mode sync --failover automatic --fence hedge | there is no fence 'hedge', only epoch, lease,",
        "--mode raft --reaction 1m | --reaction is the time of an operator",
        "--mode sync --reaction 2h | give at most 60m",
        "--mode sync --fault-time 0 | nothing would fail",
        "--mode sync --trace | --trace prints one run",
        "--mode sync --rto soon | 'soon' is no duration: give 0, or a whole number with ms, s, m, h or d",
        "--mode sync --rpo -5s | 'is no duration'"
      })
  @DisplayName("Wrong input gets one line that helps, and exit code 2")
  void wrongInput(String line) {
    String[] parts = line.split(" \\| ");
    drill(parts[0]).assertRefused(parts[1].replace("'is no duration'", "no duration"));
  }
}
