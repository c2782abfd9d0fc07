package dev.understudy.replication.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LostDiskRealTimeTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("thorough")
  @DisplayName("A leader rejoins as a follower, whether the lost disk was in memory or in a folder")
  void rejoins(boolean hasFolder, @TempDir Path folder) {
    try (Cluster cluster = hasFolder ? Cluster.local(folder) : Cluster.local()) {
      cluster.start(() -> new LogReplica(Mode.SYNC), "a", "b", "c");
      Client alice = cluster.client("alice");
      assertThat(cluster.await(alice.put("toy", "bear")).isOk()).isTrue();
      cluster.crash("a");
      cluster.loseDisk("a");
      cluster.restart("a");
      cluster.crash("a");
      cluster.restart("a");
      assertThat(cluster.state("a", LogReplica.State.class).isLeader()).isFalse();
      cluster.await(cluster.join("operator", new Operator()).promoteAfter(Duration.ZERO));
      assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok("bear"));
    }
  }
}
