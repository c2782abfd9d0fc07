package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.fault.Fault;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FailuresScenarioTest extends FailuresContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }

  @Test
  @DisplayName("A crash inside a callback is no failure, whatever its future makes of it")
  void failpoint() {
    cluster.begin(new Fault.Failpoint("till", Fault.Point.BEFORE_SAVE, 1));
    go(node -> node.ping()
        .map(pong -> {
          node.save(pong);
          return pong;
        })
        .onFailure(crashed -> bug()));
    cluster.runFor(LONG);
    assertThat(cluster.isRunning("till")).isFalse();
    assertThat(cluster.failure("till")).isEmpty();
  }
}
