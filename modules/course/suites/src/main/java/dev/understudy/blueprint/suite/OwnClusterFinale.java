package dev.understudy.blueprint.suite;

import dev.understudy.blueprint.CommitRule;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Trial;
import dev.understudy.suites.internal.ChosenParts;
import dev.understudy.suites.internal.LiveCart;
import dev.understudy.suites.internal.LiveShop;
import dev.understudy.suites.internal.LiveStory;
import java.util.List;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/** Runs both designs of an {@link OwnCluster} on event loops. It has no points. */
@Tag(Exercise.FINALE)
@TestMethodOrder(OrderAnnotation.class)
public abstract class OwnClusterFinale {
  /** A new object of the learner's class. */
  protected abstract OwnCluster yours();

  /** The same with these functions in place of its own. */
  protected abstract OwnCluster yoursWith(CommitRule rule, BinaryOperator<String> merge);

  /**
   * Comes first, because here a failure costs no waiting, and the judge finds an endless loop. Three
   * faults alone would not show every wrong design, nor that the parts are those that the story names.
   */
  @Test
  @Order(1)
  @DisplayName("the rehearsal in virtual time")
  void rehearsal(TestReporter reporter) {
    OwnCluster replaced = yoursWith((own, followers) -> 0, (one, other) -> CartStories.MARK);
    ShopStories shop = new ShopStories(yours(), chosen());
    CartStories cart = new CartStories(yours());
    List<Trial.Story> stories = List.of(
        shop::failsOver,
        new ShopStories(replaced, chosen())::obeysTheRule,
        shop::waitsForCopies,
        shop::asksAMajority,
        shop::refusesLateCheckpoints,
        shop::stepsDownAlone,
        shop::usesItsParts,
        cart::keepsAllItems,
        new CartStories(replaced)::obeysTheMerge);
    stories.forEach(story -> Trial.withSeeds(1, story));
    liveStories().forEach(story -> story.rehearse(reporter));
  }

  @Test
  @Order(2)
  @DisplayName("the run on event loops")
  void onEventLoops(TestReporter reporter) {
    liveStories().forEach(story -> story.playOnEventLoops(reporter));
  }

  private List<LiveStory> liveStories() {
    return List.of(
        LiveShop.story(new ShopStories(yours(), chosen()).design(), chosen().owners()),
        LiveCart.story(new CartStories(yours()).design()));
  }

  private ChosenParts chosen() {
    return new ChosenParts(getClass().getClassLoader());
  }
}
