package dev.understudy.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault.DiskLost;
import dev.understudy.cluster.fault.Fault.Failpoint;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members that lose their disks and rejoin, without losing acknowledged writes. */
class RejoinScenarioTest extends WithReplicas {

  private void losesDisk(String name) {
    cluster.crash(name);
    cluster.loseDisk(name);
  }

  private List<String> remarks(String containing) {
    return cluster.trace().events().stream()
        .filter(TraceEvent.Noted.class::isInstance)
        .map(event -> ((TraceEvent.Noted) event).remark())
        .filter(remark -> remark.contains(containing))
        .toList();
  }

  @ParameterizedTest
  @EnumSource(Mode.class)
  @DisplayName("A follower that lost its disk rejoins while clients write, and no acknowledged"
      + " write depends on what it had")
  void follower(Mode mode) {
    useSeed(mode.ordinal());
    Operator operator = startWithOperator(() -> new Replica(mode));
    List<Future<Outcome<String>>> writes = writes("alice", 300);
    cluster.runFor(ofMillis(100));
    losesDisk("cyrene");
    cluster.restart("cyrene");
    assertThat(state("cyrene").isMember()).isFalse();
    assertThat(state("cyrene").role()).isEqualTo("joining");
    cluster.await(writes.get(299));
    cluster.runFor(ofSeconds(1));
    assertThat(state("cyrene").isMember()).isTrue();
    assertThat(state("cyrene").role()).isEqualTo("follower");
    assertThat(writes).allMatch(write -> write.result().isOk());
    cluster.crash("athens");
    String leader = cluster.await(operator.promoteAfter(Duration.ZERO));
    assertThat(state(leader).content()).hasSize(300);
    cluster.crash("byzantium".equals(leader) ? "cyrene" : "byzantium");
    cluster.restart("athens");
    cluster.runFor(ofSeconds(1));
    assertThat(state("athens").log()).isEqualTo(state(leader).log());
  }

  @ParameterizedTest
  @EnumSource(Mode.class)
  @DisplayName(
      "The first leader does not lead again after it lost its disk, although its name is first")
  void firstLeader(Mode mode) {
    useSeed(mode.ordinal());
    Operator operator = startWithOperator(() -> new Replica(mode));
    cluster.await(cluster.client("alice").put("toy", "here"));
    cluster.runFor(ofMillis(200));
    losesDisk("athens");
    cluster.restart("athens");
    cluster.runFor(ofSeconds(1));
    assertThat(state("athens").isLeading()).isFalse();
    assertThat(state("athens").isMember()).isFalse();
    assertThat(state("athens").epoch()).isEqualTo(1);
    assertThat(cluster.await(operator.promoteAfter(Duration.ZERO))).isEqualTo("byzantium");
    cluster.runFor(ofSeconds(1));
    assertThat(state("athens").isMember()).isTrue();
    assertThat(state("athens").content()).containsEntry("toy", "here");
    assertThat(cluster.await(cluster.client("alice").get("toy"))).isEqualTo(Outcome.ok("here"));
  }

  @Test
  @DisplayName("A rejoining replica makes no promises: without a majority of others the operator"
      + " waits, and says for which replica")
  void promisesNothing() {
    Operator operator = startWithOperator(() -> new Replica(Mode.QUORUM));
    cluster.await(cluster.client("alice").put("toy", "here"));
    cluster.crash("athens");
    losesDisk("cyrene");
    cluster.restart("cyrene");
    Future<String> promoted = operator.promoteAfter(Duration.ZERO);
    cluster.runFor(ofSeconds(2));
    assertThat(promoted.isComplete()).isFalse();
    assertThat(remarks("promotes nobody"))
        .contains(
            "only 1 of 3 promise, and cyrene has lost its disk and rejoins: promotes" + " nobody");
    cluster.restart("athens");
    assertThat(cluster.await(promoted)).isEqualTo("athens");
    cluster.runFor(ofSeconds(1));
    assertThat(state("cyrene").isMember()).isTrue();
  }

  @Test
  @DisplayName(
      "A crash while a replica rejoins only costs time: it is not a member until that is durable")
  void crashAmidJoining() {
    for (Point point : Point.values()) {
      for (int nth = 1; nth <= 12; nth++) {
        crashesAt(point, nth);
      }
    }
  }

  private void crashesAt(Point point, int nth) {
    useSeed(nth);
    Operator operator = startWithOperator(() -> new Replica(Mode.QUORUM));
    cluster.await(writes("alice", 20).get(19));
    long lost = cluster.begin(new DiskLost("cyrene"));
    long crash = cluster.begin(new Failpoint("cyrene", point, nth));
    cluster.end(lost);
    cluster.runFor(ofMillis(500));
    cluster.end(crash);
    cluster.runFor(ofSeconds(1));
    assertThat(state("cyrene").isMember()).as(point + " " + nth).isTrue();
    cluster.crash("athens");
    cluster.await(operator.promoteAfter(Duration.ZERO));
    cluster.runFor(ofMillis(500));
    assertThat(state("cyrene").content()).as(point + " " + nth).hasSize(20);
  }

  @Test
  @DisplayName(
      "SYNC waits for a member that lost its disk, until it has caught up or an operator removes it")
  void sync() {
    Operator operator = startWithOperator(() -> new Replica(Mode.SYNC));
    cluster.await(writes("alice", 20).get(19));
    losesDisk("cyrene");
    Future<Outcome<String>> write = cluster.client("bob").put("toy", "here");
    cluster.runFor(ofSeconds(1));
    assertThat(write.isComplete()).as("waits for cyrene").isFalse();
    assertThat(cluster.await(operator.promoteAfter(Duration.ZERO))).isEqualTo("athens");
    assertThat(cluster.await(write).isOk()).isTrue();
    assertThat(state("athens").configuration().members()).containsExactly("athens", "byzantium");
    cluster.restart("cyrene");
    cluster.runFor(ofSeconds(1));
    assertThat(state("cyrene").isMember()).isTrue();
    assertThat(state("athens").configuration().members()).containsExactly(MEMBERS);
  }

  @Test
  @DisplayName("The loss of two of three disks at once needs a backup: both replicas say so, and"
      + " neither becomes a member")
  void twoDisks() {
    Operator operator = startWithOperator(() -> new Replica(Mode.QUORUM));
    cluster.await(cluster.client("alice").put("toy", "here"));
    losesDisk("athens");
    losesDisk("byzantium");
    cluster.restart("athens");
    cluster.restart("byzantium");
    Future<String> promoted = operator.promoteAfter(Duration.ZERO);
    cluster.runFor(ofSeconds(3));
    assertThat(promoted.isComplete()).isFalse();
    assertThat(remarks("cannot rejoin"))
        .containsExactlyInAnyOrder(
            "cannot rejoin: 2 of [athens, cyrene] must report their epochs, and athens has lost"
                + " the disk, too: restore a backup",
            "cannot rejoin: 2 of [byzantium, cyrene] must report their epochs, and byzantium has"
                + " lost the disk, too: restore a backup");
    assertThat(state("athens").isMember()).isFalse();
    assertThat(state("cyrene").content()).isEmpty();
    assertThat(state("cyrene").log()).as("has what it had").isNotEmpty();
  }

  @Test
  @DisplayName("A disk is lost repeatedly, and each time the others learn which one counts")
  void again() {
    Operator operator = startWithOperator(() -> new Replica(Mode.QUORUM));
    cluster.await(cluster.client("alice").put("toy", "here"));
    for (int i = 0; i < 2; i++) {
      losesDisk("cyrene");
      cluster.restart("cyrene");
      cluster.runFor(ofSeconds(1));
    }
    assertThat(state("cyrene").disks().own()).isEqualTo(3);
    assertThat(state("athens").disks().others()).containsExactly(Map.entry("cyrene", 3L));
    losesDisk("byzantium");
    cluster.restart("byzantium");
    cluster.runFor(ofSeconds(1));
    assertThat(state("byzantium").disks().others())
        .as("known to who has lost all it knew")
        .containsExactly(Map.entry("cyrene", 3L));
    cluster.crash("athens");
    assertThat(cluster.await(operator.promoteAfter(Duration.ZERO))).isEqualTo("byzantium");
    assertThat(cluster.await(cluster.client("alice").get("toy"))).isEqualTo(Outcome.ok("here"));
  }
}
