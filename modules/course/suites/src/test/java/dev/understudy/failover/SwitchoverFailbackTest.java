package dev.understudy.failover;

import dev.understudy.cluster.Node;
import dev.understudy.failover.suite.FailbackSuite;
import io.vertx.core.Future;

/** Our own switchover before the suite that judges the exercise on failback. */
class SwitchoverFailbackTest extends FailbackSuite {
  @Override
  protected Node tool() {
    return new Switchover("router", "orchestrator");
  }

  @Override
  protected Future<Void> failBack(Node tool, String member) {
    return ((Switchover) tool).to(member);
  }
}
