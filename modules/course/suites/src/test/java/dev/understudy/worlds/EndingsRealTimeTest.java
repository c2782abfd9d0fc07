package dev.understudy.worlds;

import dev.understudy.cluster.Cluster;

/** The same endings, while the switch, the test and the picture each have a thread. */
class EndingsRealTimeTest extends EndingsTest {
  @Override
  Cluster newCluster() {
    return Cluster.local();
  }
}
