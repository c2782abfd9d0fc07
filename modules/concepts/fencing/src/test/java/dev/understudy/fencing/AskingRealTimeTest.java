package dev.understudy.fencing;

import dev.understudy.cluster.Cluster;
import org.junit.jupiter.api.Tag;

@Tag("real-time")
class AskingRealTimeTest extends AskingContract {
  @Override
  Cluster newCluster() {
    return Cluster.local();
  }
}
