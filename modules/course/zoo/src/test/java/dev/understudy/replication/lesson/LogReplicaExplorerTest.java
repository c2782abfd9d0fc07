package dev.understudy.replication.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.explorer.Bounds;
import dev.understudy.explorer.Report;
import dev.understudy.explorer.Report.Ending;
import dev.understudy.explorer.Search;
import dev.understudy.zoo.replica.PromotesStalest;
import dev.understudy.zoo.replication.chaos.LogReplicaStory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Everything that can happen to three replicas, one write and one promotion, within small bounds. */
class LogReplicaExplorerTest {
  private static final Bounds A_PROMOTION = new Bounds(60, 0, 0, 1, false);
  private static final Bounds A_CRASH = new Bounds(60, 0, 1, 0, false);

  @Test
  @DisplayName("In every order of events the latest leader has all acknowledged writes")
  void holds() {
    for (Bounds bounds : new Bounds[] {A_PROMOTION, A_CRASH}) {
      Report report = new Search(LogReplicaStory.quorum(), bounds).run();
      assertThat(report.counterexample()).as(report.claim()).isEmpty();
      assertThat(report.ending()).isEqualTo(Ending.EVERYTHING);
      assertThat(report.states()).isGreaterThan(100);
    }
  }

  @Test
  @DisplayName("Z10 An operator that promotes the stalest replica loses it without any fault")
  void promotesStalest() {
    Report report = new Search(LogReplicaStory.of(PromotesStalest::new), A_PROMOTION).run();
    assertThat(report.counterexample().orElseThrow().broken()).startsWith("R1 ");
  }
}
