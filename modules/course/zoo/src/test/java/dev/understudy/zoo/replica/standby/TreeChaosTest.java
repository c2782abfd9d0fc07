package dev.understudy.zoo.replica.standby;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.replication.Mode;
import dev.understudy.zoo.replica.chaos.Sweep;
import dev.understudy.zoo.replica.standby.chaos.TreeSubject;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TreeChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  @ParameterizedTest
  @Tag("thorough")
  @EnumSource(names = {"QUORUM", "ASYNC"})
  @DisplayName("R4 R7 Each log is always a prefix of its upstream's, there is never a cycle, and"
      + " in the end every standby has the leader's log")
  void promisesHold(Mode mode) {
    assertThat(Sweep.problems(new TreeSubject(mode), 1, SEEDS)).isEmpty();
  }
}
