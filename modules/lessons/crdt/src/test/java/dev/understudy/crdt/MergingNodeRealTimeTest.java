package dev.understudy.crdt;

import dev.understudy.cluster.Cluster;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergingNodeRealTimeTest {
  @Test
  @DisplayName("On event loops a record of one's own converges and survives a restart")
  void inMemory() {
    try (Cluster cluster = Cluster.local()) {
      MergingNodeScenarioTest.convergesAndSurvives(cluster);
    }
  }

  @Test
  @DisplayName("It also survives in real files")
  void inFiles(@TempDir Path folder) {
    try (Cluster cluster = Cluster.local(folder)) {
      MergingNodeScenarioTest.convergesAndSurvives(cluster);
    }
  }
}
