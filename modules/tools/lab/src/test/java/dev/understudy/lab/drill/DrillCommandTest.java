package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.checker.DrillRun;
import dev.understudy.checker.Verdict;
import dev.understudy.checker.internal.Objection;
import dev.understudy.checker.internal.Objections;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.drill.DrillCommand.Drills;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class DrillCommandTest extends InEmptyProject {
  private static final String[] FIELDS = {
    "schema",
    "mode",
    "failure",
    "victim",
    "seeds",
    "acknowledged",
    "lost",
    "setAside",
    "rpoMillis",
    "rtoMillis",
    "notRecovered",
    "simulatedSeconds",
    "wallSeconds",
    "violations",
    "class",
    "waitedForMember",
    "assumptions",
    "reactionMillis"
  };

  private final Screen screen = new Screen();
  private final Interruption interruption = new Interruption(screen.console());

  /** The command over runs that are made up. */
  private int call(Drills drills, String... arguments) {
    return new CommandLine(new DrillCommand(screen.console(), interruption, drills))
        .execute(arguments);
  }

  private static DrillRun run(long seed, List<String> lost, Integer rtoMillis) {
    return new DrillRun(
        seed,
        10,
        lost,
        3L * lost.size(),
        Duration.ofMillis(lost.size()),
        Optional.ofNullable(rtoMillis).map(Duration::ofMillis),
        Duration.ofSeconds(7),
        List.of());
  }

  private static List<String> fields(JsonNode object) {
    List<String> names = new ArrayList<>();
    names.addAll(object.propertyNames());
    return names;
  }

  @Test
  @DisplayName("A run that the checker could not judge neither holds nor breaks a promise")
  void undecided() {
    Objection gaveUp = Objection.of(new Verdict.Unknown("too many steps"));
    Objection broken = Objection.broken("unknown: these words do not decide");
    Drills drills =
        task -> seed -> Objections.addTo(run(seed, List.of(), 9), seed == 3 ? broken : gaveUp);
    assertThat(call(drills, "--mode", "quorum", "--seeds", "2")).isEqualTo(Exit.UNKNOWN);
    assertThat(screen.out()).contains("\nunknown: the checker gave up").doesNotContain("BROKEN");
    assertThat(call(drills, "--mode", "quorum", "--seeds", "3")).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(screen.out()).contains("DOES NOT HOLD: 1 broken");
  }

  @Test
  @DisplayName("A drill says what was done, what it cost, and in its last line whether it holds")
  void text() {
    var result = lab.call("drill", "--mode", "quorum", "--seeds", "3");
    assertThat(result.out())
        .startsWith("drill: quorum replication, the leader crashes; seeds 1 to 3,");
    assertThat(result.out())
        .contains("RPO    0 of ")
        .contains("every run recovered", "CLASS  Replica");
    assertThat(result.lastLine()).startsWith("holds: no acknowledged write was lost");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @Tag("thorough")
  @DisplayName("What asynchronous replication loses is a figure, not a broken promise")
  void asyncLossIsNoViolation() throws IOException {
    var result =
        lab.call("drill", "--mode", "async", "--failure", "partition", "--seeds", "5", "--json");
    JsonNode json = result.json();
    assertThat(json.path("lost").asLong()).isPositive();
    assertThat(json.path("rpoMillis").path("max").asDouble()).isGreaterThan(1000);
    assertThat(json.path("violations")).isEmpty();
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @DisplayName("JSON has exactly these fields, in one line")
  void json() throws IOException {
    var result =
        lab.call("drill", "--mode", "sync", "--victim", "follower", "--seeds", "2", "--json");
    assertThat(result.out().lines()).hasSize(1);
    JsonNode json = result.json();
    assertThat(fields(json)).containsExactly(FIELDS);
    assertThat(fields(json.path("rtoMillis"))).containsExactly("p50", "p99", "max");
    assertThat(json.path("schema").asString()).isEqualTo("understudy-drill-1");
    assertThat(json.path("mode").asString()).isEqualTo("sync");
    assertThat(json.path("failure").asString()).isEqualTo("crash");
    assertThat(json.path("victim").asString()).isEqualTo("follower");
    assertThat(json.path("seeds").asInt()).isEqualTo(2);
    assertThat(json.path("rtoMillis").path("p50").asDouble()).isGreaterThan(1000);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "What replicas gave up is not gone: it is told how much they set aside, in how many runs")
  void setAside() throws IOException {
    Drills drills = task -> seed -> run(seed, seed == 2 ? List.of("a", "b") : List.of(), 9);
    call(drills, "--mode", "async", "--seeds", "3");
    assertThat(screen.out())
        .contains(
            "ASIDE  6 entries that replicas gave up were kept for the operator, in 1 of 3 runs");
    screen.clear();
    call(drills, "--mode", "async", "--seeds", "3", "--json");
    assertThat(new ObjectMapper().readTree(screen.out()).path("setAside").asLong())
        .isEqualTo(6);
    JsonNode json = lab.call(
            "drill", "--mode", "async", "--failure", "partition", "--seeds", "5", "--json")
        .json();
    assertThat(json.path("setAside").asLong()).isPositive();
  }

  @Test
  @DisplayName("Where nothing recovered the fields are there, and empty")
  void nothingRecovered() throws IOException {
    int status = call(
        task -> seed -> run(seed, List.of("a"), null).violating("L the cluster did not recover"),
        "--mode",
        "async",
        "--seeds",
        "2",
        "--json");
    JsonNode json = new ObjectMapper().readTree(screen.out());
    assertThat(fields(json)).containsExactly(FIELDS);
    for (String figure : List.of("rpoMillis", "rtoMillis")) {
      assertThat(fields(json.path(figure))).containsExactly("p50", "p99", "max");
      assertThat(json.path(figure)).allMatch(JsonNode::isNull);
    }
    assertThat(json.path("notRecovered").asInt()).isEqualTo(2);
    assertThat(json.path("lost").asInt()).isEqualTo(2);
    assertThat(status).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @DisplayName("A run that was not audited has no known loss, so it cannot meet an RPO")
  void unknownLoss() {
    Drills unaudited = task -> seed -> run(seed, List.of(), null);
    assertThat(call(unaudited, "--mode", "async", "--seeds", "2", "--rpo", "0"))
        .isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(screen.out()).contains("RPO    at least 0 of", "their loss is unknown");
  }

  @Test
  @DisplayName("A missed objective is explained with figures that differ")
  void nearMiss() {
    call(
        task -> seed -> run(seed, List.of(), 5003),
        "--mode",
        "async",
        "--seed",
        "1",
        "--rto",
        "5s");
    assertThat(screen.out()).endsWith("the longest outage took 5.003 s, and --rto allows 5 s\n");
    Drills lossy = task -> seed -> run(seed, List.of("a", "b"), 9);
    assertThat(call(lossy, "--mode", "async", "--seed", "1", "--rpo", "1ms"))
        .isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(screen.out()).endsWith("of up to 2.0 ms were lost, and --rpo allows 1 ms\n");
    call(lossy, "--mode", "async", "--seed", "1", "--rpo", "0");
    assertThat(screen.out()).endsWith("of up to 2.0 ms were lost, and --rpo allows none\n");
    call(
        task -> seed -> run(seed, List.of(), null),
        "--mode",
        "async",
        "--seed",
        "1",
        "--rto",
        "1s");
    assertThat(screen.out()).endsWith("1 runs did not recover, and --rto allows 1 s\n");
  }

  @Test
  @DisplayName("The report states the operator's reaction time, which may be minutes")
  void reaction() throws IOException {
    call(task -> seed -> run(seed, List.of(), 9), "--mode", "quorum", "--seed", "1");
    assertThat(screen.out())
        .contains("reacts after about 3 s (--reaction); a person usually takes minutes");
    JsonNode json = lab.call(
            "drill", "--mode", "quorum", "--reaction", "5m", "--seed", "1", "--json")
        .json();
    assertThat(json.path("violations")).isEmpty();
    assertThat(json.path("reactionMillis").asLong()).isEqualTo(300_000);
    assertThat(json.at("/rtoMillis/max").asDouble()).isBetween(298_000.0, 304_000.0);
  }

  @Test
  @Tag("thorough")
  @DisplayName("If the leader returns before the operator reacts, the report says so")
  void faultEndsFirst() {
    assertThat(lab.call("drill", "--mode", "quorum", "--fault-time", "500ms", "--seed", "1")
            .out())
        .contains("the fault lasts 500 ms", "WAIT   in 1 of 1 runs");
  }

  @Test
  @DisplayName("A broken promise exits with 1 and says how to see that run again")
  void violation() {
    Drills drills = task -> seed -> seed == 2
        ? run(seed, List.of("a"), 9).violating("R1 one is gone")
        : run(seed, List.of(), 9);
    assertThat(call(drills, "--mode", "quorum", "--seeds", "3")).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(screen.out())
        .contains("BROKEN seed 2: R1 one is gone")
        .contains("replay: ./lab drill --mode quorum --failure crash --victim leader --seed 2")
        .endsWith("DOES NOT HOLD: 1 broken promises in 3 runs\n");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A seed alone is that one run, with the figures it has among others")
  void oneSeed() {
    String one = lab.call("drill", "--mode", "async", "--seed", "-7").out();
    assertThat(one).contains("; seed -7, ");
    assertThat(lab.call("drill", "--mode", "async", "--seed", "-7")
            .out()
            .lines()
            .skip(1)
            .toList())
        .isEqualTo(one.lines().skip(1).toList());
  }

  @Test
  @Tag("thorough")
  @DisplayName("A picture shows the time around the failure")
  void picture() throws IOException {
    Path picture = folder.resolve("drill.svg");
    var result = lab.call("drill", "--mode", "sync", "--seed", "3", "--svg", picture.toString());
    assertThat(result.err()).isEqualTo("wrote " + picture + "\n");
    assertThat(Files.readString(picture)).startsWith("<svg").contains("leader crashes, seed 3");
  }

  @Test
  @Tag("thorough")
  @DisplayName("However much happens until the cluster recovers: the failure is in the picture")
  void pictureOfMuch() throws IOException {
    Path picture = folder.resolve("drill.svg");
    lab.call(
        "drill",
        "--mode",
        "async",
        "--failure",
        "partition",
        "--seed",
        "3",
        "--svg",
        picture.toString());
    assertThat(Files.readString(picture)).contains("events later", ">follower, epoch 1<");
  }

  @Test
  @Timeout(600)
  @DisplayName("Interrupted, it reports on the runs that were done and exits with 130")
  void interrupted() throws Exception {
    Thread user = new Thread(interruption::interrupt, "user");
    int status = call(
        task -> seed -> {
          if (seed == 3) {
            user.start();
            while (user.getState() != Thread.State.TIMED_WAITING) {
              Thread.onSpinWait(); // until the user waits for the report
            }
          }
          return run(seed, List.of(), 9);
        },
        "--mode",
        "quorum",
        "--seeds",
        "1000",
        "--json");
    user.join();
    assertThat(status).isEqualTo(Exit.INTERRUPTED);
    assertThat(new ObjectMapper().readTree(screen.out()).path("seeds").asInt()).isEqualTo(3);
    assertThat(screen.out()).contains("\"interrupted\":true");
    assertThat(screen.err()).isEqualTo("lab: interrupted; the report is about 3 of 1000 runs\n");
  }
}
