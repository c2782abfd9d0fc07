package dev.understudy.replica;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.replica.ReplicaData.Counts;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.standby.Standby;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The counters in the status of a replica. */
class CountsScenarioTest extends WithReplicas {
  private static final LogBounds SHORT = new LogBounds(20, 5, 50, 2);

  private Standby standby;

  private void start(Mode mode) {
    startMembers(() -> new Bounded(mode, SHORT));
  }

  private Counts counts(String name) {
    return status(name).counts();
  }

  private void write(Client client, int many) {
    for (int i = 0; i < many; i++) {
      cluster.await(client.put("toy " + i, "here"));
    }
  }

  @Test
  @DisplayName("The number of truncated entries is counted until the replica restarts")
  void setAside() {
    start(Mode.ASYNC);
    Client alice = cluster.client("alice");
    Operator operator = cluster.join("operator", new Operator());
    cluster.runFor(ofSeconds(1));
    cluster.partition("athens alice", "byzantium cyrene operator");
    write(alice, 3);
    cluster.await(operator.promoteAfter(Duration.ZERO));
    cluster.heal();
    cluster.runFor(ofSeconds(1));
    assertThat(counts("athens")).isEqualTo(new Counts(3, 0, 0));
    assertThat(counts("byzantium")).isEqualTo(new Counts(0, 0, 0));
    crashAndRestart("athens");
    assertThat(counts("athens").setAside()).isZero();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Members and standbys count the snapshots that they send and receive")
  void snapshots() {
    start(Mode.QUORUM);
    Client alice = cluster.client("alice");
    cluster.isolate("cyrene");
    write(alice, 60);
    cluster.heal();
    cluster.attach(() -> standby = new Standby("byzantium"), "delphi");
    cluster.runFor(ofSeconds(3));
    assertThat(counts("athens").snapshotsSent()).isPositive();
    assertThat(counts("cyrene").snapshotsTaken()).isEqualTo(1);
    assertThat(counts("byzantium").snapshotsSent()).isPositive();
    assertThat(cluster.await(standby.status()).counts().snapshotsTaken()).isEqualTo(1);
  }
}
