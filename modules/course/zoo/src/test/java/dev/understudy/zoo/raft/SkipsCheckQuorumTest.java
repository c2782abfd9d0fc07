package dev.understudy.zoo.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.raft.RaftNode;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SkipsCheckQuorumTest {
  @Test
  @DisplayName("The twin has the fault that it names: it leads on when no majority replies")
  void leadsOn() {
    try (Cluster cluster = Cluster.simulated(1).start(SkipsCheckQuorum::new, "a", "b", "c")) {
      String leader = cluster.awaitLeader();
      cluster.isolate(leader);
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(cluster.state(leader, RaftNode.State.class).role())
          .isEqualTo(RaftNode.Role.LEADER);
    }
  }
}
