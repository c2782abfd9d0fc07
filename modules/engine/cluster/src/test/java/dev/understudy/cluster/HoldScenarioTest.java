package dev.understudy.cluster;

class HoldScenarioTest extends HoldContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }
}
