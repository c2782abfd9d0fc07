package dev.understudy.lab.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The commands with a user's delays, rate, timeout and fallback. */
class OwnNumbersTest {
  private static final String DELAYS = "--delays a:b=38ms,a:c=12ms,b:c=45ms";
  private static final String DESIGN = """
      { "name": "seats", "objectives": { "rto": "1m", "rpo": "0", "survive": "site" },
        "sites": { "a": "west", "b": "east", "c": "middle" },
        "members": [
          { "name": "athens", "site": "a", "role": "primary" },
          { "name": "byzantium", "site": "b", "role": "standby" },
          { "name": "cyrene", "site": "c", "role": "standby" }],
        "replication": "%s", "gigabytes": 1, "lastDrill": "never", "backups": [],
        "detection": { "every": "%sms", "timeout": "%2$sms", "misses": 1 },
        "automaticFailover": { "decidedBy": "majority", "fence": "epoch" },
        "decisionByPerson": "8s" }
      """;

  @TempDir
  Path folder;

  private Result call(String line, String... more) {
    String[] words =
        Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new);
    return new CommandLineOnTrial(folder).call(List.of(), words);
  }

  private JsonNode row(String options) throws IOException {
    Result result = call("blueprint --json " + options);
    assertThat(result.status()).as(result.err()).isEqualTo(Exit.HOLDS);
    return result.json().get("rows").get(0);
  }

  private Result review(String replication, int detectionMillis, String options)
      throws IOException {
    Path file = folder.resolve("design.json");
    Files.writeString(file, DESIGN.formatted(replication, detectionMillis / 2));
    return call("review " + options, file.toString());
  }

  @Test
  @Tag("thorough")
  @DisplayName("The summary's latencies are round trips, and its losses are the rate times a time")
  void arithmetic() throws IOException {
    JsonNode designs = call("blueprint --summary --json --rate 4000 --timeout 2s --lag 500ms"
            + " --delays a:b=110ms,a:c=30ms,b:c=95ms")
        .json()
        .get("designs");
    assertThat(designs.get(2).get("writeMillis").asInt()).as("async").isBetween(1, 5);
    assertThat(designs.get(4).get("writeMillis").asInt()).as("quorum").isBetween(60, 65);
    assertThat(designs.get(5).get("writeMillis").asInt()).as("sync").isBetween(220, 225);

    assertLoses(designs.at("/0/failures/2"), 4000 * 3); // the age of the backup
    assertLoses(designs.at("/1/failures/1"), 4000 * 0.5 + 2000 * 1.5); // 3/4 of the lease
    assertLoses(designs.at("/2/failures/1"), 4000 * 0.5 + 2000 * 8); // the whole cut
    assertLoses(designs.at("/2/failures/2"), 4000 * 0.5); // the lag
    assertThat(designs.get(4).at("/failures/2/lost").asInt()).as("quorum").isZero();
    assertThat(designs.get(3).get("remark").asString()).contains("never falls back");
    assertThat(row(designs.get(2).get("options").asString() + " --failure site-lost")
            .properties())
        .containsAll(designs.at("/2/failures/2").properties());
  }

  private static void assertLoses(JsonNode failure, double writes) {
    assertThat(failure.get("lost").asDouble()).isCloseTo(writes, withinPercentage(10));
  }

  @Test
  @Tag("thorough")
  @DisplayName("The rate scales the loss, and the drill plays the same at any rate")
  void rate() throws IOException {
    String drill = "--mode async --failure site-lost --fault-time 1s --sites a,c " + DELAYS;
    JsonNode played = row(drill);
    JsonNode scaled = row(drill + " --rate 4000");
    assertThat(scaled.get("lost").asInt())
        .isEqualTo(40 * played.get("lost").asInt())
        .isPositive();
    assertThat(scaled.get("rpoMillis")).isEqualTo(played.get("rpoMillis"));
    assertThat(row(drill + " --rate 1").get("lost").asInt())
        .as("no loss is rounded to 0")
        .isOne();
  }

  @Test
  @DisplayName("A design of one's own shows what a write takes, and what is scaled or assumed")
  void ownDesign() {
    assertThat(call("blueprint --mode quorum --failure crash --fault-time 2s --rate 400 " + DELAYS)
            .out())
        .containsPattern("write by near\\R.*\\R.* 28 ms")
        .contains("Scaled: 'lost'", "Assumed: Raft elects after one timeout", "in a, c, b");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"1000 | a:b=12ms,a:c=38ms,b:c=45ms", "3000 | a:b=200ms,a:c=150ms,b:c=190ms"})
  @DisplayName("A blueprint and a review agree within a tenth on the outage of a quorum with Raft")
  void outage(int timeoutMillis, String delays) throws IOException {
    JsonNode drilled = row("--mode quorum --election raft --failure site-lost --timeout "
        + timeoutMillis + "ms --delays " + delays);
    JsonNode reviewed = review(
            "quorum", timeoutMillis, "--json --run lose:site:a --delays " + delays)
        .json();
    assertThat(drilled.get("rtoMillis").asInt())
        .isCloseTo(reviewed.get("rtoMillis").asInt(), withinPercentage(10));
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"2s, 8000, falls back to asynchronous after 2 s", "never, 0, never falls back"})
  @DisplayName(
      "With one fallback, all three commands say so, and lose the same part of a cut of 10 s")
  void fallback(String after, int lostMillis, String words) throws IOException {
    String cut = "--mode semi-sync --failure partition --fault-time 10s --fallback-after " + after;
    JsonNode blueprint = row(cut + " --election bully");
    JsonNode drill = call("drill --json --seed 1 " + cut).json();
    Result review = review("semi-sync", 2000, "--json --fallback-after " + after);
    assertThat(List.of(
            blueprint.get("remark"), drill.get("assumptions"), review.json().get("assumptions")))
        .allMatch(it -> it.toString().contains(words));
    assertThat(blueprint.get("rpoMillis").asInt()).isCloseTo(lostMillis, withinPercentage(5));
    assertThat(drill.at("/rpoMillis/max").asInt(-1)).isCloseTo(lostMillis, withinPercentage(5));
    // A review counts from the call of the first lost write, which has waited for the fallback.
    assertThat(review.json().at("/losses/1/rpoMillis").asInt(-1))
        .isCloseTo(lostMillis == 0 ? 0 : 10_000, withinPercentage(5));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "blueprint --delays a:b=12ms | give three sites",
        "blueprint --delays a:b=1ms,a:c=3ms | the delay of b:c is missing",
        "blueprint --delays a:b=1ms,b:a=2ms,a:c=3ms | b:a is given twice",
        "blueprint --delays a:a=1ms | names one site twice",
        "blueprint --delays a-b=12ms | as in dublin:frankfurt=12ms",
        "blueprint --delays a:b=12 | with its unit",
        "blueprint --delays a:b=0 | give 1ms to 200ms",
        "blueprint --delays a:b=999999999d | give 1ms to 200ms",
        "blueprint --delays a:b=9ms,a:c=9ms,b:c=9ms --sites a,d | no site 'd', only a, b, c",
        "blueprint --delays a:b=9ms,a:c=9ms,b:c=9ms --sites b,a | give a as the first",
        "blueprint --summary --delays a:b=9ms,a:c=9ms,b:c=150ms | give a longer --timeout",
        "blueprint --summary --rate 0 | give 1 to 1000000",
        "blueprint --summary --timeout 2m | give 50ms to 1m",
        "blueprint --mode sync --search BP2 --timeout 10s | 50ms to 3s",
        "blueprint --mode sync --search BP2 --rate 5 | leave out --rate",
        "blueprint --fallback-after 1s | give --mode semi-sync",
        "blueprint --mode semi-sync --fallback-after 0 | give 10ms to 1m",
        "drill --mode quorum --fallback-after 1s | give --mode semi-sync"
      })
  @DisplayName("A wrong number is refused before anything runs")
  void refused(String line, String words) {
    call(line).assertRefused(words);
  }

  @Test
  @DisplayName("A review refuses numbers that do not fit its file")
  void refusedByReview() throws IOException {
    review("quorum", 2000, "--delays a:b=5ms,a:c=5ms").assertRefused("b:c is missing");
    review("quorum", 2000, "--delays a:d=5ms").assertRefused("unknown site 'd'");
    review("quorum", 2000, "--fallback-after 1s").assertRefused("only semi-sync");
  }
}
