package dev.understudy.stateless.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Batch;
import dev.understudy.cluster.Node;
import dev.understudy.coach.Trial;
import dev.understudy.coach.TrialFailure;
import dev.understudy.stateless.Database;
import dev.understudy.stateless.DatabaseRetrySafelyTest;
import dev.understudy.zoo.stateless.AcceptsOlder;
import dev.understudy.zoo.stateless.DatabaseAcksBeforeFlush;
import dev.understudy.zoo.stateless.ForgetsResult;
import dev.understudy.zoo.stateless.NoSessionTable;
import dev.understudy.zoo.stateless.TableNotSaved;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The chaos test of the exercise on retries, without the tests that precede it in its suite. */
class RetrySafelyChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  enum Twin {
    NO_SESSION_TABLE(NoSessionTable::new, "X1"),
    TABLE_NOT_SAVED(TableNotSaved::new, "X[12]"), // the last start may repair the content
    ACCEPTS_OLDER(AcceptsOlder::new, "X1"),
    FORGETS_RESULT(ForgetsResult::new, "X2"),
    ACKNOWLEDGES_BEFORE_FLUSH(DatabaseAcksBeforeFlush::new, "X3");

    private final Supplier<Database> database;
    private final String invariant;

    Twin(Supplier<Database> database, String invariant) {
      this.database = database;
      this.invariant = invariant;
    }
  }

  private static RetrySafelySubject of(Supplier<Database> database) {
    return new RetrySafelySubject(new DatabaseRetrySafelyTest() {
      @Override
      protected Node store() {
        return database.get();
      }
    });
  }

  @Test
  @DisplayName("Our database keeps its promises, and every kind of fault really began")
  void promisesHold() {
    Batch batch = Batch.of(of(Database::new), 1, SEEDS);
    assertThat(batch.problems()).isEmpty();
    assertThat(batch.faults()).containsKeys("Crash", "Failpoint", "Partition", "OneWay", "Loss");
  }

  @ParameterizedTest
  @EnumSource(Twin.class)
  @Tag("thorough")
  @DisplayName("The suite tells a database with one rule removed which one it is, with few steps")
  void caught(Twin twin) {
    assertThatThrownBy(() -> Trial.underChaos(300, of(twin.database)))
        .isInstanceOf(TrialFailure.class)
        .satisfies(
            failure -> assertThat(failure.getMessage().substring(0, 2)).matches(twin.invariant))
        .hasMessageContaining("  subject  retry-safely, 1 node")
        .hasMessageContaining("  shrunk   from ")
        .hasMessageContaining(" appends");
  }
}
