package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Subject;
import dev.understudy.zoo.replica.chaos.Sweep;
import dev.understudy.zoo.replica.chaos.TogetherSubject;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TogetherChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 25);

  /** Everything that each subject hopes for happens within 25 seeds from here. */
  private static final long FIRST_SEED = 125;

  private static List<Subject> subjects() {
    return TogetherSubject.all();
  }

  @ParameterizedTest
  @Tag("thorough")
  @MethodSource("subjects")
  @DisplayName("Lost disks, short logs, mode switches, standbys and readers break no promise"
      + " when they occur together, and they do")
  void promisesHold(Subject subject) {
    assertThat(Sweep.problems(subject, FIRST_SEED, SEEDS)).isEmpty();
  }
}
