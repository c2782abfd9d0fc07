package dev.understudy.projects.backups;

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

/** Judges a store with backups by what its client and its vault see. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class BackedUpStoreSuite {
  /** A new instance of the store, for each of its starts. */
  protected abstract Node store();

  private void play(int level, int runs, int scenes, int gapMinutes) {
    Trial.along(new Level(level, scenes, gapMinutes, this::store), runs);
  }

  @Test
  @Order(1)
  @Tag("level1")
  @DisplayName("Level 1: crashes")
  void crashes() {
    play(1, 4, 8, 20);
  }

  @Test
  @Order(2)
  @Tag("level2")
  @DisplayName("Level 2: the disk is lost")
  void lostDisk() {
    play(2, 3, 6, 50);
  }

  @Test
  @Order(3)
  @Tag("level3")
  @DisplayName("Level 3: any minute of the last day")
  void anyMinute() {
    play(3, 3, 4, 120);
  }

  @Test
  @Order(4)
  @Tag("level4")
  @DisplayName("Level 4: the budget")
  void budget() {
    play(4, 2, 4, 720);
  }

  @Test
  @Order(5)
  @Tag("level5")
  @DisplayName("Level 5: lost and late requests")
  void mishaps() {
    play(5, 2, 16, 20);
  }

  @Test
  @Order(6)
  @Tag("level6")
  @DisplayName("Level 6: a crash during a restore or a pruning")
  void interruptions() {
    play(6, 2, 16, 20);
  }

  @Test
  @Order(7)
  @Tag("level7")
  @DisplayName("Level 7: a rotten object")
  void rot() {
    play(7, 8, 3, 50);
  }

  @Test
  @Order(8)
  @Tag("level8")
  @DisplayName("Level 8: a bad delete, noticed after six hours")
  void badDelete() {
    play(8, 2, 3, 120);
  }

  @Test
  @Order(9)
  @Tag("level9")
  @DisplayName("Level 9: a month")
  void month() {
    play(9, 1, 20, 1600);
  }

  @Test
  @Order(10)
  @Tag(Exercise.FINALE)
  @DisplayName("The scorecard")
  void scorecard(TestReporter reporter) {
    reporter.publishEntry(Finale.scorecard(this::store));
  }

  @Test
  @Order(11)
  @Tag(Exercise.FINALE)
  @DisplayName("On real event loops, with a crash")
  void forReal(TestReporter reporter) {
    reporter.publishEntry(Finale.forReal(this::store));
  }
}
