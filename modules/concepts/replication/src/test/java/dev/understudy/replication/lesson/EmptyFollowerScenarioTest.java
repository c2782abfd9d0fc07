package dev.understudy.replication.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EmptyFollowerScenarioTest {
  @ParameterizedTest
  @EnumSource
  @DisplayName("A follower that returns with an empty disk is filled again, and writes go on")
  void isFilledAgain(Mode mode) {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new LogReplica(mode), "athens", "byzantium", "cyrene");
      Client alice = cluster.client("alice");
      for (int i = 0; i <= LogReplica.MAX_BATCH; i++) {
        cluster.await(alice.put("toy " + i, "bear"));
      }
      cluster.crash("cyrene");
      cluster.loseDisk("cyrene");
      cluster.restart("cyrene");
      assertThat(cluster.await(alice.put("pet", "owl")).isOk()).isTrue();
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(cluster.state("cyrene", LogReplica.State.class).data())
          .isEqualTo(cluster.state("athens", LogReplica.State.class).data());
    }
  }
}
