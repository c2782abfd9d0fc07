package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CheckingSwitchTest {
  private boolean isOff;

  @Test
  @DisplayName("A checking switch confirms only when its outlet says that the machine is off")
  void waitsForTheOutlet() {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> PowerSwitch.checking(Duration.ZERO, machine -> isOff), "power");
      cluster.tell("failover", "power", new Fence.Stop("athens", 2));
      assertThat(confirmsSoon(cluster)).isFalse();
      isOff = true;
      assertThat(confirmsSoon(cluster)).isTrue();
    }
  }

  private static boolean confirmsSoon(Cluster cluster) {
    cluster.runFor(Duration.ofSeconds(1));
    return cluster.trace().events().stream()
        .anyMatch(event ->
            event instanceof TraceEvent.Sent sent && sent.message() instanceof Fence.Stopped);
  }
}
