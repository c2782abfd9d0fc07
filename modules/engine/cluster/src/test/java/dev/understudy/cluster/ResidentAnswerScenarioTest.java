package dev.understudy.cluster;

class ResidentAnswerScenarioTest extends ResidentAnswerContract {
  ResidentAnswerScenarioTest() {
    super(Cluster.simulated(7));
  }
}
