package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.fencing.chaos.LeaseSubject;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LeaseChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  @Test
  @DisplayName("Through all faults one leader at a time holds the lease, and afterwards one writes")
  void oneHolder() {
    assertThat(Batch.of(new LeaseSubject(), 1, SEEDS).problems()).isEmpty();
  }
}
