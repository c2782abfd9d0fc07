package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
class HoldRealTimeTest extends HoldContract {
  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  @Test
  @DisplayName("A message that is only delayed ends with its sender, also during a hold")
  void delayed() {
    Duration hour = Duration.ofHours(1);
    cluster.begin(new Fault.Delay(new Fault.Traffic("athens", "storage", ""), hour, hour, 0));
    cluster.hold("athens", Parcel.class);
    cluster.tell("athens", "storage", new Letter(0));
    cluster.tell("athens", "storage", new Parcel(1));
    sendLetter("athens", "cyrene");
    cluster.crash("athens");

    cluster.heal();

    cluster.runUntil(() -> isAnyDropped() && !inbox("storage").isEmpty(), Duration.ofSeconds(50));
    assertThat(inbox("storage")).containsExactly(new Parcel(1));
  }

  private boolean isAnyDropped() {
    return cluster.trace().events().stream().anyMatch(TraceEvent.Dropped.class::isInstance);
  }
}
