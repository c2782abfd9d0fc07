package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CassandraScenarioTest {
  @Test
  @DisplayName("By default one disk is enough for a write; with QUORUM it is not")
  void consistency() {
    assertThat(WeakSpots.measure(new Cassandra(), 1).onLastCopy()).isPositive();
    RealSystem quorum = new Cassandra().with("consistency", "QUORUM");
    assertThat(WeakSpots.measure(quorum, 1).onLastCopy()).isZero();
    assertThat(Measurement.of(quorum).play(1).violations()).isEmpty();
  }
}
