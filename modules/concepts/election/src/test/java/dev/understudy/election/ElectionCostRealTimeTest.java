package dev.understudy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ElectionCostRealTimeTest {
  private static final int NODES = 25;

  @Test
  @DisplayName("On event loops too, a start and a failover cost about n² messages each")
  void aboutSquare() {
    try (Cluster cluster = Cluster.local()) {
      cluster.start(() -> new BullyNode(ElectionCostTest.TIMEOUT), ElectionCostTest.names(NODES));
      awaitCoordinator(cluster, "n34");
      cluster.crash("n34");
      awaitCoordinator(cluster, "n33");
      // The margin is for a busy machine, on which nodes time out and elect again.
      assertThat(ElectionCostTest.messages(cluster)).isLessThan(12L * NODES * NODES);
      ElectionCostTest.assertNoRepeatedRole(cluster);
    }
  }

  private static void awaitCoordinator(Cluster cluster, String name) {
    cluster.runUntil(
        () -> cluster.state("n10", BullyNode.State.class).coordinator().equals(name),
        Duration.ofMinutes(1));
  }
}
