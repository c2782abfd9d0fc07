package dev.understudy.replication.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Batch;
import dev.understudy.cluster.Node;
import dev.understudy.coach.Trial;
import dev.understudy.coach.TrialFailure;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.replica.FollowerAcksBeforeFlush;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The chaos of the exercise on log shipping, apart from the tests that come before it in its suite. */
class LogShippingChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  /** The suite itself plays those before. */
  private static final long FIRST_SEED = 21;

  private static LogShippingSubject of(Supplier<Node> replica) {
    return new LogShippingSubject(new ReplicaLogShippingTest() {
      @Override
      protected Node replica() {
        return replica.get();
      }
    });
  }

  @Test
  @DisplayName("Our replica keeps its promises, and every kind of fault really began")
  void promisesHold() {
    Batch batch = Batch.of(of(() -> new Replica(Mode.ASYNC)), FIRST_SEED, SEEDS);
    assertThat(batch.problems()).isEmpty();
    assertThat(batch.faults().keySet())
        .containsExactlyInAnyOrderElementsOf(
            batch.subject().budget().kinds().stream().map(Class::getSimpleName).toList());
  }

  @Test
  @DisplayName("R1 A leader that answers before its flush is told so in words and in few steps")
  void answersBeforeFlush() {
    LogShippingSubject twin = of(() -> new FollowerAcksBeforeFlush(Mode.ASYNC));
    assertThatThrownBy(() -> Trial.underChaos(20, twin))
        .isInstanceOf(TrialFailure.class)
        .hasMessageStartingWith("R")
        .hasMessageContaining("  subject  log-shipping, ")
        .hasMessageContaining("  shrunk   from ")
        .hasMessageContaining(" appends");
  }
}
