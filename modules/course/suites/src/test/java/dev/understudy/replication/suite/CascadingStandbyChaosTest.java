package dev.understudy.replication.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.cluster.Node;
import dev.understudy.replica.LogBounds;
import dev.understudy.replication.standby.Standby;
import dev.understudy.zoo.replica.standby.FollowsAnybody;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The chaos of the exercise on cascading, apart from the tests that come before it in its suite. */
class CascadingStandbyChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 40);

  /** The suite itself plays those before. */
  private static final long FIRST_SEED = 16;

  private static CascadingStandbySubject of(Function<String[], Node> standby) {
    return new CascadingStandbySubject(new StandbyCascadingTest() {
      @Override
      protected Node standby(String... upstreams) {
        return standby.apply(upstreams);
      }
    });
  }

  @Test
  @Tag("thorough")
  @DisplayName("Our standby keeps its promises, and every kind of fault really began")
  void promisesHold() {
    Batch batch = Batch.of(of(Standby::new), FIRST_SEED, SEEDS);
    assertThat(batch.problems()).isEmpty();
    assertThat(batch.faults().keySet())
        .containsExactlyInAnyOrderElementsOf(
            batch.subject().budget().kinds().stream().map(Class::getSimpleName).toList());
  }

  @Test
  @DisplayName("R7 The same chaos catches a standby that follows anybody")
  void followsAnybody() {
    CascadingStandbySubject twin = of(upstreams -> new FollowsAnybody(upstreams) {
      @Override
      protected LogBounds logBounds() {
        return LogBounds.DEFAULT; // snapshots are not part of the exercise
      }
    });
    assertThat(FirstViolation.of(twin).words()).startsWith(Tree.NO_CYCLE);
  }
}
