package dev.understudy.projects.basket;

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

/** Judges a basket in three regions by what its shoppers saw. The contract is the page of P3. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class BasketSuite {
  /** A new node, for each region and each start. */
  protected abstract Node newBasket();

  @Test
  @Order(1)
  @Tag("level1")
  @DisplayName("Level 1: three regions share a basket")
  void threeRegionsShareABasket() {
    Trial.along(new Level(1, this::newBasket), 6);
  }

  @Test
  @Order(2)
  @Tag("level2")
  @DisplayName("Level 2: a region forgets nothing in a crash")
  void aRegionForgetsNothingInACrash() {
    Trial.along(new Level(2, this::newBasket), 21);
  }

  @Test
  @Order(3)
  @Tag("level3")
  @DisplayName("Level 3: messages may be lost, late and repeated")
  void messagesMayBeLostLateAndRepeated() {
    Trial.along(new Level(3, this::newBasket), 15);
  }

  @Test
  @Order(4)
  @Tag("level4")
  @DisplayName("Level 4: an add wins over a remove that could not know it")
  void anAddWinsOverARemoveThatCouldNotKnowIt() {
    Trial.along(new Level(4, this::newBasket), 16);
  }

  @Test
  @Order(5)
  @Tag("level5")
  @DisplayName("Level 5: wrong clocks change nothing")
  void wrongClocksChangeNothing() {
    Trial.along(new Level(5, this::newBasket), 8);
  }

  @Test
  @Order(6)
  @Tag("level6")
  @DisplayName("Level 6: a region may return after a day, or empty")
  void aRegionMayReturnAfterADayOrEmpty() {
    Trial.along(new Level(6, this::newBasket), 32);
  }

  @Test
  @Order(7)
  @Tag("level7")
  @DisplayName("Level 7: the regions send only news, and forget what was removed")
  void theRegionsSendOnlyNewsAndForgetWhatWasRemoved() {
    Trial.along(new Level(Level.BUDGETS, this::newBasket), 2);
  }

  @Test
  @Order(8)
  @Tag(Exercise.FINALE)
  @DisplayName("The scorecard")
  void theScorecard(TestReporter reporter) {
    reporter.publishEntry(Scorecard.of(this::newBasket));
  }

  @Test
  @Order(9)
  @Tag(Exercise.FINALE)
  @DisplayName("The basket survives a crash in real time")
  void theBasketSurvivesACrashInRealTime(TestReporter reporter) {
    reporter.publishEntry(OpeningDay.of(this::newBasket));
  }
}
