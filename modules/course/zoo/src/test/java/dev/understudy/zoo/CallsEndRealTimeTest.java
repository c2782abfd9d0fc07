package dev.understudy.zoo;

import dev.understudy.cluster.Cluster;

class CallsEndRealTimeTest extends CallsEndContract {
  CallsEndRealTimeTest() {
    super(Cluster.local());
  }
}
