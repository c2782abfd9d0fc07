package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.internal.EarlierParts;
import dev.understudy.zoo.raft.VotesForAnybody;
import dev.understudy.zoo.raft.chaos.RaftProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
class GuestRealTimeTest {
  private static final String LATER = "game=yours&at=900";
  private static final String END = "&at=9999999999";

  @TempDir
  private Path folder;

  private Path save(String code) throws IOException {
    return Files.writeString(folder.resolve("Mine.java"), Table.node(code));
  }

  @Test
  @DisplayName("Each mistake in a node is a message with its line, and the next save plays again")
  void mistakes() throws IOException {
    try (Table table = new Table(Guest.node(save("nonsense")), Table.PATIENCE)) {
      assertThat(table.playground.menu().problem()).contains("Mine.java:7: error");

      save("motto.charAt(99);");
      assertThat(table.playground.menu().problem()).isEmpty();
      assertThat(table.scene(LATER).verdict().words())
          .contains("StringIndexOutOfBounds", "Mine.java:7");

      save("System.exit(1);");
      table.playground.menu();
      assertThat(table.scene(LATER).verdict().words()).contains("System.exit", "Mine.java:7");

      save("send(\"sparta\", new ClientMessage.Done(1, null));");
      table.playground.menu();
      assertThat(table.scene(LATER).lines()).anyMatch(line -> line.text().contains("no such node"));
    }
    // All classes are loaded by now, so a scene takes milliseconds.
    Path endless =
        save("while (true) { java.util.concurrent.locks.LockSupport.parkNanos(1_000_000); }");
    try (Table table = new Table(Guest.node(endless), Duration.ofSeconds(15))) {
      assertThatThrownBy(() -> table.scene(LATER))
          .hasMessageContainingAll("endless loop", "Mine.java:7");

      save("traceRole(\"leader\", 0);");
      table.playground.menu();
      assertThat(table.scene(LATER).verdict().words()).contains("both lead");
    }
  }

  @Test
  @DisplayName("Endless messages are a broken promise")
  void beginnersMistakes() throws IOException {
    String endless = "record Batch() {} while (true) { send(self(), new Batch()); }";
    try (Table table = new Table(Guest.node(save(endless)), Table.PATIENCE)) {
      Verdict verdict = table.scene(LATER).verdict();
      assertThat(verdict.words()).contains("do not multiply", "mostly Batch");
      assertThat(verdict.isError()).isFalse();
    }
  }

  @Test
  @DisplayName("The verdict says epoch or term, as the node does")
  void termWord() throws IOException {
    for (String word : List.of("epoch", "term")) {
      String source = Table.node("traceRole(\"leader\", " + word + ");")
          .replace("String motto", "long " + word + " = 2; String motto");
      Path file = Files.writeString(folder.resolve("Mine.java"), source);
      try (Table table = new Table(Guest.node(file), Table.PATIENCE)) {
        assertThat(table.scene(LATER).verdict().words())
            .contains("each " + word + " has one leader", "both won " + word + " 2");
      }
    }
  }

  @Test
  @DisplayName("A small class without toString shows its fields, also inside others and in a cycle")
  void smallClasses() throws IOException {
    String fields = """
        static class Backup { String name = "delphi"; int[] acks = {1, 2}; }
        static class Chain { Chain next = this; }
        record Pair(Backup one, String mail) {}
        Backup backup = new Backup();
        Object nested = java.util.Map.of("k", java.util.List.of(new Pair(backup, "a@b")));
        Chain chain = new Chain();
        String motto""";
    Path file = Files.writeString(
        folder.resolve("Mine.java"), Table.node("").replace("String motto", fields));
    try (Table table = new Table(Guest.node(file), Table.PATIENCE)) {
      assertThat(Table.actor(table.scene(LATER), "athens").view().fields())
          .containsEntry("backup", "Backup[name=delphi, acks=[1, 2]]")
          .containsEntry("nested", "{k=[Pair[one=Backup[name=delphi, acks=[1, 2]], mail=a@b]]}")
          .containsEntry("chain", "Chain[next=Chain[next=Chain[next=Chain[next=(Chain)]]]]");
    }
  }

  @Test
  @DisplayName("Saving the superclass loads the node again")
  void superclass() throws IOException {
    save("");
    Path heir = Files.writeString(folder.resolve("Heir.java"), "public class Heir extends Mine {}");
    try (Table table = new Table(Guest.node(heir), Table.PATIENCE)) {
      save("nonsense");
      assertThat(table.playground.menu().problem()).contains("Mine.java:7: error");
    }
  }

  @Test
  @DisplayName("A replaced leader of a solved exercise is not shown as leading")
  void stepsDown() {
    for (String file : List.of(
        "10-bully-election/solution/BullyElection.java",
        "11-raft-election/solution/RaftElection.java")) {
      Path source = Table.ROOT.resolve("exercises").resolve(file);
      assumeTrue(Files.exists(source), "a student edition has no solutions");
      try (Table table = new Table(Guest.node(source), Table.PATIENCE)) {
        Scene healed =
            table.scene("game=yours&at=3000&moves=600:pause:delphi,600:pause:ephesus,1600:heal");
        assertThat(healed.spans())
            .filteredOn(span -> span.kind().equals("leads"))
            .hasSizeGreaterThan(1)
            .filteredOn(span -> span.to() == healed.at())
            .hasSize(1);
      }
    }
  }

  @Test
  @DisplayName("A failed exercise opens at the violation, and a solved one as a live cluster")
  void exercise() throws IOException {
    Path ours = Table.ROOT.resolve("exercises/10-bully-election");
    try (Stream<Path> files = Files.walk(ours)) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(ours.getParent().relativize(file)));
      }
    }
    Exercise exercise = new Catalogue(folder).find("10").orElseThrow();
    assumeTrue(exercise.hasSolution(), "a student edition has none");
    String solution = Files.readString(ours.resolve("solution/BullyElection.java"));
    Files.writeString(
        exercise.learnersFile(), solution.replace(" save(", " java.util.Objects.hash("));
    try (Table table = new Table(
        Guest.exercise(exercise, () -> new EarlierParts.Usable(List.of(), List.of())),
        Table.PATIENCE)) {
      Scene failed = table.scene("game=" + table.playground.menu().opening() + END);
      assertThat(failed.verdict())
          .returns(failed.at(), Verdict::at)
          .returns(false, Verdict::isError);

      Files.writeString(exercise.learnersFile(), solution);
      assertThat(table.playground.menu().opening()).isEqualTo("yours");
      assertThat(table.scene(LATER).actors()).anyMatch(Scene.Actor::leads);
    }
  }

  @Test
  @DisplayName(
      "A schedule opens at its violation with the trace of a replay, and takes further moves")
  void schedule() {
    Subject subject = RaftProtocol.subject("twin", VotesForAnybody::new);
    ChaosRun.Result run = IntStream.range(1, 500)
        .mapToObj(seed -> ChaosRun.of(subject, Swarm.draw(subject, seed)))
        .filter(one -> one.violation().isPresent())
        .findFirst()
        .orElseThrow();
    try (Table table = new Table(Guest.schedule(subject, run.schedule()), Table.PATIENCE)) {
      Scene last = table.scene("game=schedule" + END);
      assertThat(last.hash()).isEqualTo(Long.toString(run.trace().hash()));
      assertThat(last.verdict().words()).isEqualTo(run.violation().orElseThrow().words());
      assertThat(table.scene("game=schedule&at=" + last.at())).isEqualTo(last);
      assertThat(table.scene("game=schedule&at=" + last.previous()).verdict()).isNull();
      assertThat(Table.actor(table.scene("game=schedule&at=20&moves=20:crash:athens"), "athens")
              .faults())
          .contains("crash");
    }
  }
}
