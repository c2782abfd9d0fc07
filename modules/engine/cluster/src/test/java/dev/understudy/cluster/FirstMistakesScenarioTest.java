package dev.understudy.cluster;

class FirstMistakesScenarioTest extends FirstMistakesContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }
}
