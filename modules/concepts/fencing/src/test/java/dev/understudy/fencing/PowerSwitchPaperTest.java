package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules of the power switch. Those of storage and lease are judged by the suite. */
class PowerSwitchPaperTest {
  private static final Duration A_WHILE = Duration.ofMillis(20);

  @Test
  @DisplayName("L4 A power switch confirms when the machine is off, however often it is asked")
  void confirmsLast() {
    try (Cluster cluster = Cluster.simulated(1)) {
      List<String> off = new ArrayList<>();
      cluster.attach(() -> new PowerSwitch(A_WHILE.multipliedBy(5), off::add), "power");
      Puppet failover = cluster.join("failover", new Puppet(Fence.class));
      for (int i = 0; i < 4; i++) {
        cluster.await(failover.tell("power", new Stop("athens", 2)));
        cluster.runFor(A_WHILE);
      }
      assertThat(off).isEmpty();
      assertThat(failover.state().received()).isEmpty();
      cluster.runFor(A_WHILE.multipliedBy(2));
      assertThat(off).containsExactly("athens");
      assertThat(failover.state().received()).containsExactly(new Stopped(2));
    }
  }
}
