package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Takeovers that the election alone does not bring to an end. */
class StandInScenarioTest {
  private static final String LOCK = FenceKind.LEASE.node();

  @ParameterizedTest
  @ValueSource(strings = {"bully", "Raft"})
  @DisplayName("A leader that is cut from the lease server is replaced within 3 s, and only once")
  void leaderWithoutLease(String election) {
    try (Cluster cluster = start(new Combination("quorum", election, "lease"), "a", "b", "c")) {
      String old = cluster.awaitLeader();
      cluster.begin(new Fault.Broken(old, LOCK));
      cluster.runFor(Duration.ofSeconds(3));
      assertThat(cluster.leaders()).doesNotContain(old);
      assertLeadsAndServes(cluster, cluster.leaders().get(0));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "bully, STONITH",
    "bully, lease",
    "bully, epoch",
    "Raft, STONITH",
    "Raft, lease",
    "Raft, epoch"
  })
  @DisplayName("After a crash, the one survivor that reaches the fence leads within 3 s")
  void winnerWithoutFence(String election, String fence) {
    String node = FenceKind.valueOf(fence.toUpperCase(Locale.ROOT)).node();
    for (int able = 0; able < 2; able++) {
      try (Cluster cluster = start(new Combination("quorum", election, fence), "a", "b", "c")) {
        String old = cluster.awaitLeader();
        List<String> survivors = new ArrayList<>(cluster.members());
        survivors.remove(old);
        cluster.begin(new Fault.Broken(survivors.get(1 - able), node));
        cluster.crash(old);
        cluster.runFor(Duration.ofSeconds(3));
        assertLeadsAndServes(cluster, survivors.get(able));
      }
    }
  }

  @Test
  @DisplayName("A stand-in that misses the fence too passes the turn on, and so does a dead one")
  void inTurn() {
    try (Cluster cluster = start(new Combination("async", "bully", "lease"), "a", "b", "c", "d")) {
      cluster.awaitLeader();
      cluster.begin(new Fault.Broken("d", LOCK));
      cluster.begin(new Fault.Broken("a", LOCK));
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(cluster.leaders()).containsExactly("b");
      cluster.crash("b");
      cluster.runFor(Duration.ofSeconds(2));
      assertLeadsAndServes(cluster, "c");
    }
  }

  @Test
  @DisplayName("A stand-in that reaches only the winner commits nothing, and is replaced")
  void uselessStandIn() {
    Combination design = new Combination("quorum", "bully", "lease");
    try (Cluster cluster = start(design, "a", "b", "c", "d", "e")) {
      cluster.awaitLeader();
      cluster.begin(new Fault.Broken("e", LOCK));
      assertThat(cluster.awaitLeaderOtherThan("e")).isEqualTo("a");
      cluster.partition("a", "b c d");
      assertThat(cluster.await(cluster.client("alice").put("toy", "fox")).isOk())
          .isTrue();
      assertLeadsAndServes(cluster, "b");
    }
  }

  @Test
  @DisplayName("A stand-in steps down when the winner has lost its election")
  void endOfNomination() {
    try (Stage stage = new Stage(Stage.design(Mode.QUORUM, FenceKind.EPOCH), 1)) {
      stage.cluster.cut("c", Blueprint.STORAGE);
      stage.elect("c");
      assertThat(stage.cluster.leaders()).containsExactly("a");
      stage.tell("c", "follower");
      stage.pass(300);
      assertThat(stage.cluster.leaders()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"60, 3", "1000, 4", "1000000, 6"})
  @DisplayName("Survivors catch up with the epoch of the lease server within a few attempts")
  void laterEpoch(long epoch, int seconds) {
    Blueprint ours = new Combination("async", "bully", "lease").blueprint();
    for (Blueprint design : List.of(ours, ours.withLeaseServer(OwnPartsScenarioTest.Leases::new))) {
      try (Cluster cluster = design.start(Cluster.simulated(1), "a", "b", "c")) {
        cluster.crash(cluster.awaitLeader());
        cluster.tell("test", LOCK, new Stop("", epoch));
        cluster.runFor(Duration.ofSeconds(seconds));
        assertLeadsAndServes(cluster, "b");
      }
    }
  }

  @Test
  @DisplayName("A lease server that is farther away than a timeout is not taken for a refusing one")
  void distantServer() {
    try (Stage stage = new Stage(Stage.design(Mode.QUORUM, FenceKind.LEASE), 1)) {
      Duration way = Duration.ofMillis(400);
      stage.cluster.begin(new Fault.Delay(new Fault.Traffic(LOCK, "", ""), way, way, 0));
      stage.elect("a");
      stage.pass(200);
      assertThat(stage.cluster.leaders()).containsExactly("a");
    }
  }

  @ParameterizedTest
  @CsvSource({"a, b", "a b, c d", "a b c, d e f"})
  @DisplayName("Half of a quorum cluster does not take over, and shoots nobody")
  void halves(String left, String right) {
    String[] all = (left + " " + right).split(" ");
    try (Cluster cluster = start(new Combination("quorum", "bully", "STONITH"), all)) {
      String leader = cluster.awaitLeader();
      cluster.partition(left, right);
      assertThat(cluster.waitFor(
              () -> !cluster.members().stream().allMatch(cluster::isRunning),
              Duration.ofSeconds(5)))
          .isFalse();
      assertThat(cluster.leaders()).containsExactly(leader);
      assertThat(cluster.state(Blueprint.STORAGE, FencedStorage.State.class).overwritten())
          .isZero();
    }
  }

  private static Cluster start(Combination design, String... names) {
    Cluster cluster = design.blueprint().start(Cluster.simulated(1), names);
    cluster.keep(Keep.NOTHING);
    cluster.runFor(Duration.ofSeconds(2));
    return cluster;
  }

  private static void assertLeadsAndServes(Cluster cluster, String member) {
    assertThat(cluster.waitFor(
            () -> !cluster.leaders().equals(List.of(member)), Duration.ofSeconds(5)))
        .as("%s leads alone for 5 s, but:%n%s", member, cluster)
        .isFalse();
    assertThat(cluster.await(cluster.client("alice").put("toy", "bear")).isOk()).isTrue();
  }
}
