package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.election.BullyNode;
import dev.understudy.quorum.Keeper;
import dev.understudy.quorum.Rules;
import dev.understudy.quorum.lesson.QuorumNode;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftServer;
import dev.understudy.raft.RefusedException;
import dev.understudy.raft.StateMachine;
import dev.understudy.recovery.Disks;
import dev.understudy.recovery.Machine;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.replication.standby.Standby;
import dev.understudy.stateless.Database;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore.Options;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A {@link RaftClient} is pointed at nodes that store keys and values. */
class TypedClientScenarioTest extends WithCluster {
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  abstract static class Account implements StateMachine<Integer, Integer, Integer> {}

  static Stream<Supplier<Node>> nodes() {
    return Stream.of(
        () -> new RaftNode(TIMEOUT),
        () -> new RaftServer(new KeyValueMachine()),
        () -> new LogReplica(Mode.QUORUM),
        () -> new Replica(Mode.ASYNC),
        () -> new QuorumNode(2, 2),
        () -> new Keeper(Rules.of(3, 2, 2)),
        Database::new,
        Blueprint.of(Mode.SYNC, () -> new BullyNode(TIMEOUT))::newMember,
        Blueprint.activeActive(ConflictStrategy.LastWriterWins.BY_HYBRID_CLOCK)::newMember);
  }

  @ParameterizedTest
  @MethodSource("nodes")
  @DisplayName("Its commands are refused, and every other key works")
  void refused(Supplier<Node> node) {
    cluster.start(node, "a", "b", "c");
    assertOnlyItsCommandsAreRefused();
  }

  @Test
  @DisplayName("A promoted standby refuses them too")
  void promotedStandby() {
    Standby standby = new Standby("lost");
    cluster.start(() -> standby, "a");
    cluster.await(standby.promote());
    assertOnlyItsCommandsAreRefused();
  }

  @Test
  @DisplayName("The single database of a restore drill refuses them too")
  void singleDatabase() {
    Disk disk = Disks.simulated(1, "a");
    Options options = Options.defaults();
    cluster.start(() -> Machine.serving(disk, options, Disks.clock(cluster), "1".repeat(32)), "a");
    assertOnlyItsCommandsAreRefused();
  }

  private void assertOnlyItsCommandsAreRefused() {
    Client alice = cluster.client("alice");
    Future<Integer> deposit = RaftClient.of(Account.class, alice).submit(5);
    cluster.runUntil(deposit::isComplete, Client.DEADLINE);
    assertThat(deposit.cause())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("replicating");
    String typed = "form-8123456789abcdef";
    for (String key : List.of("", "form-0123456789abcdef", "form-8123456789ABCDEF", typed + "0")) {
      assertThat(cluster.await(alice.put(key, "bear")).isOk()).as(key).isTrue();
    }
    assertThat(cluster.await(alice.put(typed, "bear"))).isInstanceOf(Outcome.Fail.class);
    assertThat(cluster.await(alice.get(typed)).isOk()).isTrue();
    assertThat(cluster.await(alice.delete(typed)).isOk()).isTrue();
  }
}
