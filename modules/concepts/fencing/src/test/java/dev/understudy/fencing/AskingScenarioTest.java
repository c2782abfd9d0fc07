package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.fencing.LeaseMessage.Renew;
import org.junit.jupiter.api.Test;

class AskingScenarioTest extends AskingContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }

  @Test
  void renewalsOfTheNextLeaderDoNotPostponeARepeatedOrder() {
    Puppet next = cluster.join("byzantium", new Puppet(Fence.class, LeaseMessage.class));
    cluster.runFor(DELAY);
    for (int i = 0; i < 10; i++) {
      next.exchange(cluster, "lease", DELAY.dividedBy(5), new Renew(2, cluster.now()), STOP);
    }
    assertThat(next.received(Stopped.class)).isNotEmpty();
  }
}
