package dev.understudy.cluster;

class PowerScenarioTest extends PowerContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }
}
