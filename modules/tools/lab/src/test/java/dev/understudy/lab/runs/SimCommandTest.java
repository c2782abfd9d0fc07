package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.protocol.DesignWeakness;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import dev.understudy.zoo.Lessons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class SimCommandTest extends InEmptyProject {

  @Test
  @DisplayName("The list has one scenario a line, its name first")
  void listsNames() {
    var result = lab.call("sim", "--list");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    List<String> names = Lessons.scenarios().stream().map(Scenario::name).toList();
    assertThat(names).isNotEmpty();
    assertThat(result.out().lines().map(line -> line.split(" ")[0]))
        .containsExactlyElementsOf(names);
  }

  @Test
  @DisplayName("A scenario keeps its promise, also with a seed below 0")
  void scenarioHolds() {
    var result = lab.call("sim", "zombie-leader", "--seed", "-77");
    assertThat(result.lastLine()).startsWith("zombie-leader holds: ").contains("(seed -77");
    assertThat(result.status()).as(result.out()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @DisplayName("The same seed prints the same bytes, another seed does not")
  void sameSeedSameBytes() {
    String once = lab.call("sim", "zombie-leader", "--seed", "7", "--trace").out();
    String again = lab.call("sim", "zombie-leader", "--seed", "7", "--trace").out();
    String other = lab.call("sim", "zombie-leader", "--seed", "8", "--trace").out();
    assertThat(again).isEqualTo(once).isNotEqualTo(other);
  }

  @Test
  @DisplayName("Without a seed it is seed 1, so that two people see the same")
  void defaultSeedIsOne() {
    String out = lab.call("sim", "zombie-leader").out();
    assertThat(out).isEqualTo(lab.call("sim", "zombie-leader", "--seed", "1").out());
  }

  @Test
  @DisplayName("A trace has one event a line and ends with the verdict")
  void traceEndsWithVerdict() {
    var traced = lab.call("sim", "quorum-failover", "--trace");
    var plain = lab.call("sim", "quorum-failover");
    assertThat(traced.lastLine()).isEqualTo(plain.lastLine());
    assertThat(traced.lastLine()).contains(", " + (traced.out().lines().count() - 1) + " events)");
    assertThat(traced.err()).isEmpty();
  }

  @Test
  @DisplayName("JSON is one object with the same facts")
  void jsonIsOneObject() throws IOException {
    var result = lab.call("sim", "quorum-failover", "--seed", "3", "--json", "--trace");
    assertThat(result.out().lines()).hasSize(1);
    JsonNode json = result.json();
    assertThat(json.path("schema").asString()).isEqualTo("understudy-sim-1");
    assertThat(json.path("seed").asLong()).isEqualTo(3);
    assertThat(json.path("holds").asBoolean()).isTrue();
    assertThat(json.path("classes")).hasToString("[\"Replica\"]");
    assertThat(json.path("trace").size()).isEqualTo(json.path("events").asInt()).isPositive();
    String plain = lab.call("sim", "quorum-failover", "--seed", "3").out();
    assertThat(plain)
        .contains(
            json.path("traceHash").asString(), json.path("seen").asString(), "classes: Replica");
  }

  @Test
  @DisplayName("A promise that is not kept exits with 1, an invariant that breaks too")
  void brokenPromiseExitsWithOne() {
    Scenario broken = new Scenario("broken", "-", cluster -> new Verdict(false, "two of three"));
    Scenario worse = new Scenario("worse", "-", cluster -> {
      throw new InvariantBroken("X1 never", "once");
    });
    List<Scenario> scenarios = List.of(broken, worse);
    var result = lab.call(scenarios, "sim", "broken");
    assertThat(result.lastLine()).startsWith("broken DOES NOT HOLD: two of three (seed 1");
    assertThat(result.out())
        .contains("did not go as the lesson says", "./lab view broken --seed 1");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    result = lab.call(scenarios, "sim", "worse");
    assertThat(result.out()).contains("worse DOES NOT HOLD: X1 never");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @DisplayName("What needs virtual time is marked in the list, and refused before it starts")
  void onlyInVirtualTime() throws IOException {
    Scenario plain = new Scenario("plain", "-", cluster -> new Verdict(true, "played"));
    var both =
        List.of(plain, new Scenario("long", "-", plain.story()).onlyInVirtualTime("it takes days"));
    assertThat(lab.call(both, "sim", "--list").out().lines())
        .map(line -> line.endsWith("[virtual time only]"))
        .containsExactly(false, true);
    assertThat(
            lab.call(both, "sim", "--list", "--json").json().findValuesAsString("whyVirtualTime"))
        .containsExactly("it takes days");
    var refused = lab.call(both, "sim", "long", "--local");
    assertThat(refused.out()).isEmpty();
    assertThat(refused.err()).contains("because it takes days: leave out --local");
    assertThat(lab.call(both, "sim", "plain", "--local", "--seed", "1").err())
        .contains("leave out --seed or --local");
  }

  @Test
  @DisplayName("A picture is written whole and leaves nothing beside it")
  void drawsPicture() throws IOException {
    Path picture = folder.resolve("zombie.svg");
    var result = lab.call("sim", "zombie-leader", "--svg", picture.toString());
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(Files.readString(picture)).startsWith("<svg").contains("zombie-leader, seed 1");
    try (var files = Files.list(folder)) {
      assertThat(files).containsExactly(picture);
    }
  }

  @Test
  @DisplayName("The lesson comes first, then faults and roles, then a warning and the verdict")
  void lessonFirst() {
    var result = lab.call("sim", "async-failover");
    assertThat(result.out())
        .startsWith("Lesson: " + Lessons.scenario("async-failover").moral() + "\n")
        .containsSubsequence(
            "athens becomes leader",
            "crash begins: athens",
            "byzantium becomes leader",
            "can LOSE ACKNOWLEDGED WRITES");
    assertThat(result.out().lines().filter(line -> line.contains("holds")))
        .containsExactly(result.lastLine());
    assertThat(lab.call("sim", "quorum-failover").out()).doesNotContain("LOSE");
  }

  @Test
  @DisplayName("Each scenario whose lesson speaks of loss has a warning")
  void harms() {
    List<Scenario> all = Lessons.scenarios();
    assertThat(all)
        .filteredOn(one -> one.moral().matches(".*\\b(lost|gone|vanish|lacks|drops)\\b.*"))
        .filteredOn(one -> DesignWeakness.of(one).orElse(null) != DesignWeakness.LOSS)
        .extracting(Scenario::name)
        .containsExactly("lost-disk"); // a disk is lost, and no write
  }

  @Test
  @DisplayName("Hundreds of faults fit on a screen, and those left out are counted")
  void manyFaults() {
    Scenario many = new Scenario("many", "-", cluster -> {
      cluster.start(FencedStorage::new, "athens");
      for (int i = 0; i < 200; i++) {
        cluster.crash("athens");
        cluster.restart("athens");
        cluster.runFor(Duration.ofSeconds(1));
      }
      return new Verdict(true, "survived");
    });
    String out = lab.call(List.of(many), "sim", "many").out();
    assertThat(out).hasLineCount(22).contains("... 385 more lines ...", "--trace shows all");
  }

  @Test
  @DisplayName("The list names each concept, and keeps its scenarios together")
  void listsConcepts() throws IOException {
    List<String> concepts = Lessons.all().stream()
        .flatMap(lesson -> lesson.scenarios().stream().map(scenario -> lesson.name()))
        .toList();
    assertThat(lab.call("sim", "--list").out().lines().map(line -> line.split(" +")[1]))
        .containsExactlyElementsOf(concepts);
    assertThat(lab.call("sim", "--list", "--json").json().findValuesAsString("concept"))
        .isEqualTo(concepts);
  }

  @ParameterizedTest(name = "{0}")
  @DisplayName("A word of a name, a concept or a lesson, or its abbreviation, lists what matches")
  @CsvSource({
    "stonith, fencing-power-switch-lies",
    "LWW, cart-wall-clock",
    "crdt, late-replica",
    "CRDTs, shared-basket",
    "fence, fencing-two-nodes",
    "split-brain, zombie-leader",
    "active-active, cart-siblings",
    "tombstones, quorum-deleted",
    "gc, slow-is-not-dead"
  })
  void searches(String word, String found) {
    var result = lab.call("sim", word);
    assertThat(result.out().lines().map(line -> line.split(" ")[0]))
        .contains(found)
        .doesNotContain("raft-figure-7");
    assertThat(result.err()).contains("nothing was played");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(lab.call("sim", "--list", word).out()).isEqualTo(result.out());
  }

  @Test
  @DisplayName("A call that was meant to play never succeeds by listing")
  void searchIsNoVerdict() {
    lab.call("sim", "raft", "--seed", "3").assertRefused("no scenario 'raft' to play");
    lab.call("sim", "raft", "--trace").assertRefused("./lab sim --list raft");
    lab.call("sim", "quorum-hint").assertRefused("did you mean quorum-hints");
    lab.call("sim", "raft-figure-9").assertRefused("did you mean raft-figure-7");
    lab.call("sim", "").assertRefused("no scenario ''");
  }

  @Test
  @DisplayName("A file whose ending names another format is refused")
  void endings() {
    lab.call("sim", "zombie-leader", "--svg", folder + "/x.png").assertRefused("ends in .svg");
    lab.call("sim", "zombie-leader", "--history", folder + "/x.svg")
        .assertRefused("ends in .jsonl");
    assertThat(folder).isEmptyDirectory();
  }
}
