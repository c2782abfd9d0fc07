package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.storage.UnsyncedLoss;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ParallelSyncScenarioTest extends WithReplicas {
  private static final Duration SYNC = Duration.ofMillis(60);

  private void start(Supplier<Replica> replicas) {
    cluster.start(replicas, MEMBERS);
    cluster.await(cluster.client("alice").put("toy", "bear"));
    cluster.runFor(Duration.ofSeconds(1));
  }

  private Duration timeOfWrite(Supplier<Replica> replicas) {
    useSeed(1);
    start(replicas);
    cluster.members().forEach(node -> cluster.begin(new Fault.SlowDisk(node, SYNC)));
    Duration began = cluster.now();
    assertThat(cluster.await(cluster.client("alice").put("paw", "left")).isOk()).isTrue();
    return cluster.now().minus(began);
  }

  /** The leader crashes in the middle of the sync of a write. */
  private long crashDuringSync() {
    long slow = cluster.begin(new Fault.SlowDisk("athens", SYNC));
    cluster.client("bob").put("paw", "left");
    cluster.runFor(SYNC.dividedBy(2));
    long crash = cluster.begin(new Fault.Crash("athens", UnsyncedLoss.ALL));
    cluster.crash("bob");
    cluster.end(slow);
    return crash;
  }

  @Test
  @DisplayName("A write waits for one sync instead of two")
  void oneSync() {
    assertThat(timeOfWrite(() -> new Replica(Mode.QUORUM))).isGreaterThan(SYNC.multipliedBy(2));
    assertThat(timeOfWrite(() -> new Replica(Mode.QUORUM).withParallelSync()))
        .isBetween(SYNC, SYNC.plusMillis(30));
  }

  @Test
  @DisplayName(
      "A leader that may have lost shipped entries leaves its epoch, also without the option")
  void restart() {
    boolean[] isParallel = {true};
    Supplier<Replica> replicas = () ->
        isParallel[0] ? new Replica(Mode.QUORUM).withParallelSync() : new Replica(Mode.QUORUM);
    start(replicas);
    isParallel[0] = false;
    cluster.end(crashDuringSync());
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(state("byzantium").lastIndex()).isGreaterThan(state("athens").lastIndex());
    assertThat(state("athens").isLeading()).isFalse();

    cluster.await(cluster.join("operator", new Operator()).promoteAfter(Duration.ZERO));
    assertThat(cluster.await(cluster.client("alice").put("ear", "right")).isOk())
        .isTrue();
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(state("athens").log()).isEqualTo(state("byzantium").log());
  }

  @ParameterizedTest
  @EnumSource(names = {"QUORUM", "SYNC"})
  @DisplayName("With succession, a restarted leader leads a new epoch without an operator")
  void succession(Mode mode) {
    start(() -> new Replica(mode).withParallelSyncAndSuccession());
    cluster.end(crashDuringSync());
    assertThat(cluster.await(cluster.client("alice").get("toy"))).isEqualTo(Outcome.ok("bear"));
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(state("athens").epoch()).isEqualTo(2);
    assertThat(state("byzantium").content()).isEqualTo(state("athens").content());
  }

  @Test
  @DisplayName("A restarted leader does not succeed itself if another one has led since")
  void replaced() {
    start(() -> new Replica(Mode.QUORUM).withParallelSyncAndSuccession());
    long crash = crashDuringSync();
    String leader =
        cluster.await(cluster.join("operator", new Operator()).promoteAfter(Duration.ZERO));
    cluster.await(cluster.client("alice").put("ear", "right"));
    cluster.crash(leader);
    cluster.end(crash);
    cluster.runFor(Duration.ofSeconds(2));
    assertThat(state("athens").isLeading()).isFalse();
  }

  @Test
  @DisplayName("A restarted leader waits for a majority, and asks again if promises get lost")
  void lostPromises() {
    start(() -> new Replica(Mode.QUORUM).withParallelSyncAndSuccession());
    long crash = crashDuringSync();
    cluster.cut("byzantium", "athens");
    cluster.cut("cyrene", "athens");
    cluster.end(crash);
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(state("athens").isLeading()).isFalse();
    cluster.heal();
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(state("athens").isLeading()).isTrue();
  }

  @Test
  @DisplayName("In ASYNC the leader's own copy commits an entry, so that is shipped after its sync")
  void asynchronous() {
    start(() -> new Replica(Mode.ASYNC).withParallelSync());
    crashDuringSync();
    assertThat(state("byzantium").content()).containsOnlyKeys("toy");
  }
}
