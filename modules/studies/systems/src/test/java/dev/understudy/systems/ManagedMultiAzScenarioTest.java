package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ManagedMultiAzScenarioTest {
  private static boolean isReplacedWithoutZoneA(ManagedMultiAz system) {
    try (Cluster cluster = Cluster.simulated(1)) {
      system.start(cluster, List.of());
      cluster.cut("athens", "zone-a");
      cluster.runFor(Duration.ofMinutes(1));
      return system.isReplaced(cluster, "athens");
    }
  }

  @Test
  @DisplayName("A zone that has lost its connection to the writer does not decide alone")
  void twoZones() {
    assertThat(isReplacedWithoutZoneA(new ManagedMultiAz())).isFalse();
    assertThat(isReplacedWithoutZoneA(new ManagedMultiAz(1))).isTrue();
  }
}
