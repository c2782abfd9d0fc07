package dev.understudy.zoo;

import dev.understudy.cluster.Cluster;

class CallsEndScenarioTest extends CallsEndContract {
  CallsEndScenarioTest() {
    super(Cluster.simulated(1));
  }
}
