package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.keyvalue.KeyValueProtocol;
import dev.understudy.chaos.keyvalue.KeyValueSubject;
import dev.understudy.cluster.Cluster;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RaftServerChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 8);

  private record KeyValue() implements KeyValueProtocol {
    @Override
    public List<Class<?>> messages() {
      return RaftServer.MESSAGES;
    }

    @Override
    public Members start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
      RaftOptions options = Group.OPTIONS.withSnapshotEvery(3);
      cluster.start(
          () -> new RaftServer(new KeyValueMachine(), options), nodes.toArray(String[]::new));
      return node -> cluster.state(node, RaftNode.State.class).data();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("Whatever breaks while members and leaders change, no command is lost or repeated")
  void changing() {
    assertThat(Batch.of(new ServerSubject(false), 1, SEEDS).problems()).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Whatever else breaks, members that lose their disks come back under their names")
  void replacing() {
    assertThat(Batch.of(new ServerSubject(true), 1, Math.max(40, SEEDS)).problems())
        .isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("The key-value machine is linearizable, and works with a minority down for good")
  void keyValue() {
    assertThat(Batch.of(new KeyValueSubject("raft-server", new KeyValue()), 1, Math.max(40, SEEDS))
            .problems())
        .isEmpty();
  }
}
