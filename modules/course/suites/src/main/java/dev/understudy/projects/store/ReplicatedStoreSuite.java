package dev.understudy.projects.store;

import dev.understudy.chaos.store.StoreLevel;
import dev.understudy.cluster.Node;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Trial;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/** Judges a replicated key-value store of any design by what its clients see. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class ReplicatedStoreSuite {
  /** Creates a node of the store on trial. */
  protected abstract Node store();

  @Test
  @Order(1)
  @Tag("level1")
  @DisplayName("Level 1: one node keeps its word through crashes")
  void survivesCrashes() {
    play(StoreLevel.ONE_NODE);
  }

  @Test
  @Order(2)
  @Tag("level2")
  @DisplayName("Level 2: three nodes agree although messages are lost, repeated and late")
  void survivesTheNetwork() {
    play(StoreLevel.LOSSY_NETWORK);
  }

  @Test
  @Order(3)
  @Tag("level3")
  @DisplayName("Level 3: another node takes over")
  void failsOver() {
    play(StoreLevel.FAILOVER);
  }

  @Test
  @Order(4)
  @Tag("level4")
  @DisplayName("Level 4: no side of a partition gives a wrong answer")
  void survivesPartitions() {
    play(StoreLevel.PARTITIONS);
  }

  @Test
  @Order(5)
  @Tag("level5")
  @DisplayName("Level 5: pauses and wrong clocks cause no wrong answer")
  void survivesClocks() {
    play(StoreLevel.CLOCKS);
  }

  @Test
  @Order(6)
  @Tag("level6")
  @DisplayName("Level 6: five nodes survive all of that")
  void worksWithFiveNodes() {
    play(StoreLevel.FIVE_NODES);
  }

  @Test
  @Order(7)
  @Tag("level7")
  @DisplayName("Level 7: disks and messages stay small in a long run")
  void staysBounded() {
    play(StoreLevel.SNAPSHOTS);
  }

  @Test
  @Order(8)
  @Tag(Exercise.FINALE)
  @DisplayName("The scorecard")
  void scores(TestReporter reporter) {
    reporter.publishEntry(StoreScorecard.of(this::store));
  }

  @Test
  @Order(9)
  @Tag(Exercise.FINALE)
  @DisplayName("It survives a crash on real event loops")
  void runsForReal(TestReporter reporter) {
    reporter.publishEntry(LocalFailover.of(this::store));
  }

  private void play(StoreLevel level) {
    Trial.along(level.storyline(this::store), level.runs());
  }
}
