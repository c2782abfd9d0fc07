package dev.understudy.experiments.failover;

import static dev.understudy.experiments.failover.FenceCell.Outcome.DAMAGED;
import static dev.understudy.experiments.failover.FenceCell.Outcome.UNAVAILABLE;
import static dev.understudy.experiments.failover.FenceCell.Outcome.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.experiments.failover.FenceCell.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FenceTableChaosTest {
  /** A row for each fence and a column for each fault, in their order. */
  private static final List<List<Outcome>> EXPECTED = List.of(
      List.of(WORKS, DAMAGED, DAMAGED, DAMAGED, DAMAGED, DAMAGED),
      List.of(WORKS, WORKS, WORKS, WORKS, UNAVAILABLE, DAMAGED),
      List.of(WORKS, WORKS, WORKS, DAMAGED, UNAVAILABLE, DAMAGED),
      List.of(WORKS, WORKS, WORKS, DAMAGED, UNAVAILABLE, DAMAGED),
      List.of(WORKS, WORKS, WORKS, DAMAGED, UNAVAILABLE, DAMAGED));

  @Test
  @Tag("thorough")
  @DisplayName(
      "Only a storage that checks epochs stops a late write; no fence works if down or wrong")
  void outcomes() {
    FenceTable table = FenceTable.empty().play(1).play(2);
    Stream<Outcome> outcomes = table.cells().stream().map(FenceCell::outcome);
    assertThat(outcomes)
        .as(table.table().text())
        .containsExactlyElementsOf(EXPECTED.stream().flatMap(List::stream).toList());
  }
}
