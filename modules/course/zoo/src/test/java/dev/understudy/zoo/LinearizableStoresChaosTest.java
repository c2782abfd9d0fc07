package dev.understudy.zoo;

import static dev.understudy.chaos.store.StoreDemand.SERVICE_WITH_DEAF_LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Chaos;
import dev.understudy.chaos.Findings;
import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.store.StoreLevel;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.coordination.CoordinationNode;
import dev.understudy.quorum.Keeper;
import dev.understudy.quorum.Rules;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LinearizableStoresChaosTest {
  private static final Duration TIMEOUT = Duration.ofMillis(150);
  private static final int RUNS = 6;

  @Tag("thorough")
  @Test
  @DisplayName("Raft is linearizable: with reads in the log, and with read index and snapshots")
  void raftIsLinearizable() {
    RaftOptions options = RaftOptions.defaults().withElectionTimeout(TIMEOUT).withSnapshotEvery(10);

    Chaos.linearizableStore(() -> new RaftNode(TIMEOUT), RUNS, "a", "b", "c").assertKept();
    search(() -> new CoordinationNode(TIMEOUT)).assertKept();
    search(() -> new RaftServer(new KeyValueMachine(), options)).assertKept();
  }

  @Test
  @DisplayName("Raft serves while its leader is deaf, and so do quorums, which have no leader")
  void raftAndQuorumsSurviveADeafLeader() {
    List<Supplier<Node>> stores =
        List.of(() -> new RaftNode(TIMEOUT), () -> new Keeper(Rules.of(3, 2, 2)));
    for (Supplier<Node> store : stores) {
      Chaos.linearizableStore(store, SERVICE_WITH_DEAF_LEADER, 1, "a", "b", "c").assertKept();
    }
  }

  @Test
  @DisplayName("Without CheckQuorum a deaf leader blocks all service, which fails only on demand")
  void deafLeaderMustStepDownOnlyOnDemand() {
    Supplier<Node> store = () -> new RaftNode(TIMEOUT) {
      @Override
      protected void checkQuorum() {
        cancelTimer("election");
      }
    };

    Chaos.linearizableStore(store, 1, "a", "b", "c").assertKept();
    assertThat(Chaos.linearizableStore(store, SERVICE_WITH_DEAF_LEADER, 1, "a", "b", "c")
            .report())
        .contains(StoreLevel.LIVENESS, "hears no node");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Quorums are linearizable registers if a read repairs first, and otherwise not")
  void quorumsAreLinearizable() {
    Rules rules = Rules.of(3, 2, 2);

    search(() -> new Keeper(rules)).assertKept();
    Supplier<Node> withoutRepair = () -> new Keeper(rules.repair(Rules.Repair.NONE));
    assertThat(Chaos.linearizableStore(withoutRepair, StoreLevel.CLOCKS.runs(), "a", "b", "c")
            .summary())
        .contains("broke the promise: " + StoreLevel.SAFETY);
  }

  @Test
  @DisplayName("Log shipping to a quorum is linearizable as long as it needs no operator")
  void logShippingIsLinearizable() {
    List<Supplier<Node>> stores =
        List.of(() -> new LogReplica(Mode.QUORUM), () -> new Replica(Mode.QUORUM));
    for (Supplier<Node> store : stores) {
      for (int number = 0; number < RUNS; number++) {
        StorylineRun<?> run =
            StorylineRun.draw(StoreLevel.LOSSY_NETWORK.storyline(store), 1, number);
        assertThat(run.play(Keep.NOTHING).map(Broken::text)).as("run " + number).isEmpty();
      }
    }
  }

  private static Findings search(Supplier<Node> store) {
    return Chaos.linearizableStore(store, RUNS, "athens", "byzantium", "cyrene");
  }
}
