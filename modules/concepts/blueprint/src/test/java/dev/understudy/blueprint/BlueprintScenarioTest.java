package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BlueprintScenarioTest {
  @Test
  @DisplayName("A stale winner drops its own uncommitted entries, and copies a long log")
  void staleWinner() {
    try (Stage stage = new Stage(Stage.design(Mode.QUORUM), 1)) {
      stage.elect("c");
      stage.cluster.partition("a b", "c");
      assertThat(stage.putsAt("c", "never")).isFalse();
      stage.tell("c", "follower");
      stage.elect("a");
      Client alice = stage.cluster.client("alice");
      for (int i = 1; i <= 600; i++) {
        stage.cluster.await(alice.put("toy", "v" + i));
      }
      stage.cluster.crash("a");
      stage.pass(100);
      stage.cluster.heal();
      stage.elect("c");
      assertThat(stage.readsAt("c", "v600")).isTrue();
    }
  }

  @Test
  @DisplayName("STONITH reboots only the silent member, after the times that were set")
  void powerSwitch() {
    Blueprint slow = Stage.design(Mode.QUORUM, FenceKind.STONITH)
        .withTimeout(Duration.ofSeconds(1))
        .withPowerSwitch(Duration.ofSeconds(8), Duration.ofSeconds(30));
    try (Stage stage = new Stage(slow, 1)) {
      stage.elect("a");
      stage.cluster.pause("a");
      stage.tell("b", "leader");
      stage.pass(8900);
      assertThat(stage.cluster.leaders()).containsExactly("a");
      stage.pass(400);
      assertThat(stage.cluster.leaders()).containsExactly("b");
      stage.pass(29_000);
      assertThat(stage.cluster.members())
          .filteredOn(stage.cluster::isRunning)
          .containsExactly("b", "c");
      stage.pass(1000);
      assertThat(stage.cluster.isRunning("a")).isTrue();
    }
  }

  @Test
  @DisplayName("An order that is repeated because its answer was lost causes no second reboot")
  void oneShot() {
    Blueprint quick = Stage.design(Mode.QUORUM, FenceKind.STONITH)
        .withPowerSwitch(Duration.ZERO, Duration.ofMillis(50));
    try (Stage stage = new Stage(quick, 1)) {
      stage.cluster.pause("a");
      stage.cluster.cut(FenceKind.STONITH.node(), "b");
      stage.elect("b");
      assertThat(stage.cluster.trace().text())
          .contains("no answer from power")
          .containsOnlyOnce("crash begins");
    }
  }

  @Test
  @DisplayName("Without its lease server, a leader serves for three quarters of a lease")
  void lease() {
    Blueprint design = Stage.design(Mode.ASYNC, FenceKind.LEASE).withLease(Duration.ofSeconds(8));
    try (Stage stage = new Stage(design, 1)) {
      stage.elect("a");
      assertThat(stage.putsAt("a", "bear")).isTrue();
      stage.cluster.crash(FenceKind.LEASE.node());
      stage.pass(5800);
      assertThat(stage.putsAt("a", "fox")).isTrue();
      stage.pass(300);
      assertThat(stage.putsAt("a", "owl")).isFalse();
    }
  }

  @Test
  @DisplayName("With longer times, all three fences work across a slow network")
  void distant() {
    Blueprint design = Stage.design(Mode.QUORUM, FenceKind.values())
        .withTimeout(Duration.ofSeconds(1))
        .withLease(Duration.ofSeconds(3));
    try (Stage stage = new Stage(design, 1)) {
      Duration way = Duration.ofMillis(300);
      stage.cluster.begin(new Fault.Delay(Fault.Traffic.ALL, way, way, 0));
      stage.elect("a");
      assertThat(stage.putsAt("a", "bear")).isTrue();
      stage.cluster.pause("a");
      stage.elect("b");
      assertThat(stage.readsAt("b", "bear")).isTrue();
    }
  }

  @Test
  @DisplayName("The disk grows linearly with the number of elections")
  void disk() {
    Blueprint design = new Combination("quorum", "Raft", "none").blueprint();
    try (Cluster cluster = design.start(Cluster.simulated(1), "a", "b", "c")) {
      long first = bytesAfterElections(cluster, 40);
      assertThat(bytesAfterElections(cluster, 40)).isBetween(first * 3 / 2, first * 9 / 4);
    }
  }

  private static long bytesAfterElections(Cluster cluster, int elections) {
    for (int i = 0; i < elections; i++) {
      String leader = cluster.awaitLeader();
      cluster.crash(leader);
      cluster.restart(leader);
    }
    return cluster.diskBytes("a");
  }

  private static final class Mute extends Node {
    record State(String role) {}

    /** Pictures show this, and a host does not ask for it. */
    @Override
    public State state() {
      return new State("leader");
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }
  }

  @Test
  @DisplayName("An election that reports no role is named as the cause")
  void mute() {
    try (Cluster cluster =
        Blueprint.of(Mode.QUORUM, Mute::new).start(Cluster.simulated(1), "a", "b")) {
      assertThatThrownBy(cluster::awaitLeader).hasMessageContaining("Mute has reported no role");
      assertThat(cluster.trace().text())
          .containsOnlyOnce("Mute has reported no role: call traceRole");
    }
  }

  @Test
  @DisplayName("A Raft election that is cut off from its start is not blamed for its silence")
  void cutOffRaft() {
    try (Cluster cluster = Blueprint.of(Mode.QUORUM, () -> new RaftNode(Duration.ofMillis(300)))
        .start(Cluster.simulated(1), "a", "b", "c")) {
      cluster.partition("a", "b c");
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(cluster.trace().text()).doesNotContain("traceRole");
    }
  }

  @Test
  @DisplayName("What cannot work is refused with its cause")
  void refusals() {
    Blueprint clash = Blueprint.of(Mode.QUORUM, () -> new LogReplica(Mode.SYNC));
    assertThatThrownBy(() -> clash.start(Cluster.simulated(1), "a"))
        .hasMessageContainingAll("LogReplica", "both handle", "Append");
    Blueprint design = Stage.design(Mode.QUORUM, FenceKind.LEASE);
    assertThatThrownBy(() -> design.start(Cluster.simulated(1))).hasMessageContaining("one name");
    assertThatThrownBy(() -> design.start(Cluster.simulated(1), "lock"))
        .hasMessageContaining("fences");
    assertThatThrownBy(design::newMember).hasMessageContaining("call start");
    assertThatThrownBy(() -> design.withLease(Duration.ZERO))
        .hasMessageContaining("at least 10 ms");
    try (Stage stage = new Stage(design, 1)) {
      assertThatThrownBy(() -> design.start(stage.cluster, "d"))
          .hasMessageContaining("in one call");
    }
  }

  @Test
  @DisplayName("A winner's unknown name for its role is named as the cause")
  void unknownRole() {
    try (Stage stage = new Stage(Stage.design(Mode.QUORUM), 1)) {
      stage.tell("b", "boss");
      stage.pass(5000);
      assertThat(stage.cluster.trace().text())
          .containsOnlyOnce("has reported")
          .contains("the role 'boss'");
    }
    assertThat(Guarantee.DURABILITY.replay(Stage.design(Mode.QUORUM), 1).report())
        .contains("BP1", "no member leads");
  }
}
