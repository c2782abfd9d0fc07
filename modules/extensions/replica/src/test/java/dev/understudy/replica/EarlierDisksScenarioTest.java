package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Released clusters of processes ran {@link LogReplica}, which saves no configuration. */
class EarlierDisksScenarioTest {
  private boolean isUpgraded;

  private Node node() {
    return isUpgraded
        ? Replica.withExpiringSessions(Mode.QUORUM, Duration.ofMinutes(1))
        : new LogReplica(Mode.QUORUM);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  @DisplayName("The last leader serves from those disks at once, whichever epoch it leads")
  void servesAgain(int promotions) {
    try (Cluster cluster = Cluster.simulated(1)) {
      String[] names = {"athens", "byzantium", "cyrene"};
      cluster.start(this::node, names);
      Client alice = cluster.client("alice");
      Operator operator = cluster.join("operator", new Operator());
      for (int i = 0; i < promotions; i++) {
        cluster.await(operator.promoteAfter(Duration.ZERO));
      }
      cluster.await(alice.put("toy", "bear"));

      for (String name : names) {
        cluster.crash(name);
      }
      isUpgraded = true;
      for (String name : names) {
        cluster.restart(name);
      }
      assertThat(cluster.await(alice.put("toy", "owl"))).isEqualTo(Outcome.ok("bear"));
      cluster.await(operator.promoteAfter(Duration.ZERO));
      assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok("owl"));
    }
  }
}
