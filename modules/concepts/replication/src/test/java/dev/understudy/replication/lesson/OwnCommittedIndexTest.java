package dev.understudy.replication.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OwnCommittedIndexTest {
  private static final class Boastful extends LogReplica {
    Boastful() {
      super(Mode.QUORUM);
    }

    @Override
    public long lastCommittedIndex() {
      return 1000 + super.lastCommittedIndex();
    }
  }

  @Test
  @DisplayName(
      "A subclass may have its own lastCommittedIndex, which changes nothing that is committed")
  void overridden() {
    try (Cluster cluster = Cluster.simulated(1).start(Boastful::new, "athens", "cyrene")) {
      assertThat(cluster.await(cluster.client("alice").put("toy", "bear")).isOk())
          .isTrue();
      assertThat(cluster.state("athens", LogReplica.State.class).commitIndex()).isEqualTo(2);
      assertThat(cluster.read("athens", Boastful.class, Boastful::lastCommittedIndex))
          .isEqualTo(1002);
    }
  }
}
