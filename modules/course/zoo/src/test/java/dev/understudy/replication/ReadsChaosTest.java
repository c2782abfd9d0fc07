package dev.understudy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Swarm;
import dev.understudy.chaos.Violation;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.replication.chaos.CutOff;
import dev.understudy.replication.chaos.ReadsSubject;
import dev.understudy.replication.chaos.Sweep;
import dev.understudy.replication.zoo.CountsFromTheAnswer;
import dev.understudy.replication.zoo.ForgetsWhatWasSeen;
import dev.understudy.replication.zoo.NeedsNoMajority;
import dev.understudy.replication.zoo.ShowsUncommitted;
import dev.understudy.replication.zoo.TrustsItsClock;
import dev.understudy.replication.zoo.TrustsWallClocks;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReadsChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  @ParameterizedTest
  @EnumSource(
      value = Mode.class,
      names = {"QUORUM", "ASYNC"})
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

  @Test
  @DisplayName("M1 The same seed gives the same trace")
  void deterministic() {
    assertThat(trace()).isEqualTo(trace());
  }

  private static Trace trace() {
    ReadsSubject subject = new ReadsSubject(Mode.QUORUM);
    return ChaosRun.of(subject, Swarm.draw(subject, 5), Keep.HASH).trace();
  }

  /** Each with a seed near one that catches it, which keeps the search short. */
  enum Twin {
    SHOWS_UNCOMMITTED(ShowsUncommitted::new, "V3", 28),
    FORGETS_WHAT_WAS_SEEN(ForgetsWhatWasSeen::new, "V1", 4),
    COUNTS_FROM_THE_ANSWER(CountsFromTheAnswer::new, "V2", 5),
    NEEDS_NO_MAJORITY(NeedsNoMajority::new, "V2", 104),
    TRUSTS_ITS_CLOCK(TrustsItsClock::new, "V2", 5),
    TRUSTS_WALL_CLOCKS(TrustsWallClocks::new, "V2", 4);

    private final ReadsSubject subject;
    private final String invariant;
    private final long firstSeed;

    Twin(Supplier<Replica> replica, String invariant, long firstSeed) {
      subject = new ReadsSubject("reads-twin", Mode.QUORUM, replica);
      this.invariant = invariant;
      this.firstSeed = firstSeed;
    }
  }

  @ParameterizedTest
  @EnumSource(Twin.class)
  @DisplayName("The same chaos catches a replica with one rule of reading removed")
  void caught(Twin twin) {
    Violation violation =
        Sweep.firstViolation(twin.subject, seed -> CutOff.draw(twin.subject, seed), twin.firstSeed);
    assertThat(violation.invariant()).isEqualTo(twin.invariant);
  }
}
