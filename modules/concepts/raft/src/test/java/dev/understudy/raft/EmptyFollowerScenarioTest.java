package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class EmptyFollowerScenarioTest {
  @Test
  @DisplayName("A follower that keeps refusing what it had confirmed is filled again")
  void isFilledAgain() {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new RaftNode(Duration.ofMillis(150)), "athens", "byzantium", "cyrene");
      String leader = cluster.awaitLeader();
      String follower = leader.equals("cyrene") ? "athens" : "cyrene";
      Client alice = cluster.client("alice");
      cluster.await(alice.put("toy", "bear"));
      cluster.crash(follower);
      cluster.loseDisk(follower);
      cluster.restart(follower);
      cluster.await(alice.put("pet", "owl"));
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(cluster.leaders()).containsExactly(leader);
      assertThat(cluster.state(follower, RaftNode.State.class).data()).containsKeys("toy", "pet");
    }
  }
}
