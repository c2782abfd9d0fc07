package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.StorageMessage.Write;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
@Tag("thorough")
class OwnFenceRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Test
  @DisplayName("On event loops, the user's fence gives the storage to the new leader alone")
  void firewall() {
    try (Cluster cluster = OwnFenceScenarioTest.FENCED.start(Cluster.local(), "a", "b", "c")) {
      cluster.runUntil(() -> !writes(cluster).isEmpty(), LIMIT);
      String old = cluster.awaitLeader();
      cluster.cutOff(old);
      assertThat(cluster.waitFor(() -> writesAlone(old, cluster), LIMIT)).isTrue();
    }
  }

  /** True if a successor has made the last ten writes. Without the fence, two leaders take turns. */
  private static boolean writesAlone(String old, Cluster cluster) {
    long epoch = cluster.read(ElectedReplica.class, ElectedReplica::epoch).get(old);
    return writes(cluster).reversed().stream()
            .takeWhile(it -> it.epoch() > epoch)
            .count()
        >= 10;
  }

  private static List<Write> writes(Cluster cluster) {
    return cluster.state(Blueprint.STORAGE, FencedStorage.State.class).accepted();
  }
}
