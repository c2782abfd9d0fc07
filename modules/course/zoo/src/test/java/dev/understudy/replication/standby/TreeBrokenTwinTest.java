package dev.understudy.replication.standby;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Swarm;
import dev.understudy.chaos.Violation;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Replica;
import dev.understudy.replication.chaos.Sweep;
import dev.understudy.replication.standby.chaos.TreeSubject;
import dev.understudy.replication.standby.zoo.FeedsUncommitted;
import dev.understudy.replication.standby.zoo.FollowsAnybody;
import dev.understudy.replication.standby.zoo.ForgetsItsLabel;
import dev.understudy.replication.standby.zoo.NarrowReplica;
import dev.understudy.replication.standby.zoo.NarrowStandby;
import dev.understudy.replication.standby.zoo.SkipsAhead;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TreeBrokenTwinTest {
  /** Each with a seed near one that catches it, which keeps the search short. */
  enum Twin {
    FOLLOWS_ANYBODY(Mode.QUORUM, FollowsAnybody::new, "R7", 6),
    FORGETS_ITS_LABEL(Mode.QUORUM, ForgetsItsLabel::new, "R7", 17),
    SKIPS_AHEAD(Mode.QUORUM, SkipsAhead::new, "R4", 5),
    FEEDS_UNCOMMITTED(
        Mode.QUORUM,
        () -> new NarrowReplica(Mode.QUORUM, new FeedsUncommitted()),
        NarrowStandby::new,
        "R4",
        43);

    private final TreeSubject subject;
    private final String invariant;
    private final long firstSeed;

    Twin(Mode mode, Function<String[], Standby> standbys, String invariant, long firstSeed) {
      this(mode, () -> new NarrowReplica(mode), standbys, invariant, firstSeed);
    }

    Twin(
        Mode mode,
        Supplier<Replica> members,
        Function<String[], Standby> standbys,
        String invariant,
        long firstSeed) {
      subject = new TreeSubject("tree-twin", mode, members, standbys);
      this.invariant = invariant;
      this.firstSeed = firstSeed;
    }
  }

  @ParameterizedTest
  @EnumSource(Twin.class)
  @DisplayName("The same chaos catches a standby or a member with one rule removed")
  void caught(Twin twin) {
    Violation violation =
        Sweep.firstViolation(twin.subject, seed -> Swarm.draw(twin.subject, seed), twin.firstSeed);
    assertThat(violation.invariant()).isEqualTo(twin.invariant);
  }
}
