package dev.understudy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.election.chaos.ElectionSubject;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ElectionChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  @Test
  @DisplayName("With terms no term ever has two coordinators, and after the faults there is one")
  void oneInATerm() {
    assertThat(Batch.of(new ElectionSubject(), 1, SEEDS).problems()).isEmpty();
  }
}
