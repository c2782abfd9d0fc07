package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RolesScenarioTest extends RolesContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }

  @Test
  @DisplayName("Waiting in vain for a successor names the old leader")
  void noSuccessor() {
    become("athens", "leader", 1);
    assertThatThrownBy(() -> cluster.awaitLeaderOtherThan("athens"))
        .hasMessageContaining("until a node other than athens leads");
  }

  @Test
  @DisplayName("The listener of a node ends when that node crashes")
  void listenerOfANode() {
    cluster.await(cluster.nodeOf("cyrene").<Void>begin(done -> {
      cluster.onRole("athens", this::note);
      done.complete();
    }));
    assertTold("up 0");
    cluster.crash("cyrene");
    cluster.restart("cyrene");
    become("athens", "leader", 1);
    cluster.runFor(LIMIT);
    assertTold("up 0");
  }
}
