package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Survey;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmptyMemberScenarioTest {
  @ParameterizedTest
  @MethodSource("dev.understudy.blueprint.Combination#all")
  @DisplayName(
      "After its leader lost the disk, a cluster serves again, with its data, in a new epoch")
  void recovers(Combination design) {
    try (Cluster cluster = design.blueprint().start(Cluster.simulated(1), "a", "b", "c")) {
      Client alice = cluster.client("alice");
      assertThat(cluster.await(alice.put("toy", "bear")).isOk()).isTrue();
      for (int round = 0; round < 2; round++) {
        cluster.runFor(Duration.ofMillis(500));
        loseDisk(cluster, cluster.awaitLeader());
        assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok("bear"));
      }
      assertThat(cluster.trace().events().stream()
              .filter(TraceEvent.RoleChanged.class::isInstance)
              .map(TraceEvent.RoleChanged.class::cast)
              .filter(change -> change.role().equals("leader"))
              .map(TraceEvent.RoleChanged::epoch))
          .doesNotHaveDuplicates();
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("An emptied winner waits for the member that has the write")
  void winnerWaits(Mode mode) {
    try (Stage stage = new Stage(Stage.design(mode), 1)) {
      stage.elect("a");
      if (mode != Mode.SYNC) {
        stage.cluster.partition("a b", "c");
      }
      assertThat(stage.putsAt("a", "bear")).isTrue();
      stage.pass(100);
      assertWaitsFor(stage, "b", "a", "a");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  @DisplayName("An emptied member is no witness for a winner that lacks the write")
  void isNoWitness(String emptied) {
    try (Stage stage = new Stage(Stage.design(Mode.QUORUM), 1)) {
      stage.elect("a");
      stage.cluster.partition("a b", "c");
      assertThat(stage.putsAt("a", "bear")).isTrue();
      assertWaitsFor(stage, emptied.equals("a") ? "b" : "a", emptied, "c");
    }
  }

  @Test
  @DisplayName("With sync, an emptied winner hears all members: one alone may know its last epoch")
  void syncHearsAll() {
    try (Cluster cluster =
        Stage.design(Mode.SYNC).start(Cluster.simulated(1), "a", "b", "c", "d", "e")) {
      cluster.partition("a b", "c d e");
      cluster.tell("test", "a", new Stage.Become("leader"));
      cluster.awaitLeader();
      loseDisk(cluster, "a");
      cluster.heal();
      cluster.crash("b");
      cluster.tell("test", "a", new Stage.Become("leader"));
      cluster.runFor(Duration.ofSeconds(2));
      assertThat(cluster.leaders()).isEmpty();
    }
  }

  @Test
  @DisplayName("A second answer, from an empty disk, does not take the first one out of a survey")
  void answersTwice() {
    try (Stage stage = new Stage(Stage.design(Mode.QUORUM, FenceKind.EPOCH), 1)) {
      Cluster cluster = stage.cluster;
      stage.elect("a");
      cluster.partition("a b", "c");
      assertThat(stage.putsAt("a", "bear")).isTrue();
      cluster.crash("a");
      cluster.heal();
      cluster.pause(Blueprint.STORAGE);
      stage.tell("c", "leader");
      stage.pass(500); // c has the answer of b, and waits for its fence
      loseDisk(cluster, "b");
      cluster.tell("c", "b", new Survey(stage.epochOf("c").number())); // a late duplicate
      stage.pass(20);
      cluster.resume(Blueprint.STORAGE);
      stage.pass(200);
      assertThat(cluster.leaders()).isEmpty();

      cluster.restart("a");
      assertThat(stage.readsAt("c", "bear")).isTrue();
    }
  }

  private static void assertWaitsFor(Stage stage, String holder, String emptied, String winner) {
    loseDisk(stage.cluster, emptied);
    stage.cluster.heal();
    stage.cluster.crash(holder);
    stage.elect(winner);
    assertThat(stage.cluster.leaders()).isEmpty();
    stage.cluster.restart(holder);
    assertThat(stage.readsAt(winner, "bear")).isTrue();
  }

  private static void loseDisk(Cluster cluster, String name) {
    cluster.crash(name);
    cluster.loseDisk(name);
    cluster.restart(name);
  }
}
