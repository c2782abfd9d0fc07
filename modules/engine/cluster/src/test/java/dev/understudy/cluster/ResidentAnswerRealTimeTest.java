package dev.understudy.cluster;

class ResidentAnswerRealTimeTest extends ResidentAnswerContract {
  ResidentAnswerRealTimeTest() {
    super(Cluster.local());
  }
}
