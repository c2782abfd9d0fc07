package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.replica.chaos.CutOff;
import dev.understudy.zoo.replica.chaos.ReadsSubject;
import dev.understudy.zoo.replica.chaos.Sweep;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReadsChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  @ParameterizedTest
  @EnumSource(
      value = Mode.class,
      names = {"QUORUM", "ASYNC"})
  @Tag("thorough")
  @DisplayName("V1 to V3 Under all faults readers find what they have seen, no answer is older"
      + " than it says, and only committed values are returned")
  void promisesHold(Mode mode) {
    assertThat(Sweep.problems(new ReadsSubject(mode), 1, SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @Tag("thorough")
  @EnumSource(
      value = Mode.class,
      names = {"QUORUM", "ASYNC"})
  @DisplayName("V1 to V3 also hold in rare situations: at a replica that is isolated or hears"
      + " late, and has a slow clock")
  void promisesHoldCutOff(Mode mode) {
    ReadsSubject subject = new ReadsSubject(mode);
    for (long seed = 1; seed <= SEEDS; seed++) { // twins are found within some forty
      assertThat(ChaosRun.of(subject, CutOff.draw(subject, seed), Keep.NOTHING).violation())
          .as("seed " + seed)
          .isEmpty();
    }
  }
}
