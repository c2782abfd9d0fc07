package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.checker.DrillRun;
import dev.understudy.experiments.replica.ReplicationDrill;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.Victim;
import dev.understudy.zoo.replica.AcknowledgesAlone;
import dev.understudy.zoo.replica.CutsToCommitted;
import dev.understudy.zoo.replica.PromotesStalest;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The drill reports the promise that a replica or an operator with one rule removed breaks. */
@Tag("thorough")
class ReplicationDrillBrokenTwinTest {
  private static final int MAX_SEEDS = 300;
  private static final long FIRST_SEED = 170; // any would do: near a find the wait is short

  @Test
  void acknowledgesAlone() {
    assertReports("R1", Failure.PARTITION, AcknowledgesAlone::new, Operator::new);
  }

  @Test
  void cutsToCommitted() {
    assertReports("R1", Failure.CRASH, CutsToCommitted::new, Operator::new);
  }

  @Test
  void promotesStalest() {
    assertReports(
        "R1|linearizable", Failure.CRASH, () -> new Replica(Mode.QUORUM), PromotesStalest::new);
  }

  private static void assertReports(
      String promise, Failure failure, Supplier<Replica> replica, Supplier<Operator> operator) {
    var drill = new ReplicationDrill(Mode.QUORUM, failure, Victim.LEADER, replica, operator);
    DrillRun run = LongStream.range(FIRST_SEED, FIRST_SEED + MAX_SEEDS)
        .mapToObj(seed -> drill.play(seed).run())
        .filter(one -> !one.violations().isEmpty())
        .findFirst()
        .orElseThrow(() -> new AssertionError("not caught by " + MAX_SEEDS + " seeds"));
    assertThat(run.violations().get(0)).startsWith("seed " + run.seed() + ": ");
    assertThat(run.violations().toString()).containsPattern(promise);
  }
}
