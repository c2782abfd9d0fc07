package dev.understudy.replication.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.cluster.Node;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import dev.understudy.zoo.replica.AdmitsWhoIsBehind;
import dev.understudy.zoo.replica.FollowerAcksBeforeFlush;
import dev.understudy.zoo.replica.GoesOnSilently;
import dev.understudy.zoo.replica.NeverWaitsAgain;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The chaos of the exercise on semi-sync and sync, apart from the tests that come before it in its suite. */
class SemiSyncAndSyncChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  /** The suite itself plays those before. */
  private static final long FIRST_SEED = 21;

  enum Twin {
    GOES_ON_SILENTLY(Mode.SEMI_SYNC, GoesOnSilently::new, Acknowledged.SEMI_SYNC),
    NEVER_WAITS_AGAIN(Mode.SEMI_SYNC, NeverWaitsAgain::new, Acknowledged.TOGETHER),
    ADMITS_WHO_IS_BEHIND(Mode.SYNC, AdmitsWhoIsBehind::new, Acknowledged.SYNC),
    SPEAKS_BEFORE_FLUSH(Mode.SYNC, () -> new FollowerAcksBeforeFlush(Mode.SYNC), "R1");

    private final Mode mode;
    private final Supplier<Node> replica;
    private final String promise;

    Twin(Mode mode, Supplier<Node> replica, String promise) {
      this.mode = mode;
      this.replica = replica;
      this.promise = promise;
    }
  }

  private static SemiSyncAndSyncSubject of(BiFunction<Mode, SemiSync, Node> replica, Mode mode) {
    SemiSyncAndSyncSuite suite = new ReplicaSemiSyncAndSyncTest() {
      @Override
      protected Node replica(Mode asked, SemiSync semiSync) {
        return replica.apply(asked, semiSync);
      }
    };
    return new SemiSyncAndSyncSubject(suite, mode);
  }

  @ParameterizedTest
  @Tag("thorough")
  @EnumSource(names = {"SEMI_SYNC", "SYNC"})
  @DisplayName("Our replica keeps its promises, and every kind of fault really began")
  void promisesHold(Mode mode) {
    Batch batch = Batch.of(of(Replica::new, mode), FIRST_SEED, SEEDS);
    assertThat(batch.problems()).isEmpty();
    assertThat(batch.faults().keySet())
        .containsExactlyInAnyOrderElementsOf(
            batch.subject().budget().kinds().stream().map(Class::getSimpleName).toList());
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("The same chaos catches a replica with one rule removed, and names the rule")
  void caught(Twin twin) {
    SemiSyncAndSyncSubject subject = of((mode, semiSync) -> twin.replica.get(), twin.mode);
    assertThat(FirstViolation.of(subject).words()).startsWith(twin.promise);
  }
}
