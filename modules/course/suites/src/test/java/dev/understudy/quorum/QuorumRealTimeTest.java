package dev.understudy.quorum;

import dev.understudy.cluster.Cluster;
import dev.understudy.suites.internal.LiveStage;
import dev.understudy.suites.internal.QuorumStories;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Our own class in the story of its exercise. */
@Tag("real-time")
@Timeout(600)
class QuorumRealTimeTest {
  @Test
  @Tag("thorough")
  @DisplayName(
      "In real time too a read meets every acknowledged write, with all nodes and without one")
  void meets() {
    try (Cluster cluster = Cluster.local()) {
      new LiveStage(cluster, "Keeper", step -> {}).play(QuorumStories.readsMeetWrites(Keeper::new));
    }
  }
}
