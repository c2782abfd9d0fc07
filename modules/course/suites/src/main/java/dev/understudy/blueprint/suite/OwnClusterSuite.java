package dev.understudy.blueprint.suite;

import dev.understudy.blueprint.BlueprintDrill.Failure;
import dev.understudy.blueprint.CommitRule;
import dev.understudy.blueprint.Guarantee;
import dev.understudy.blueprint.suite.OwnCluster.Prediction;
import dev.understudy.blueprint.suite.OwnCluster.Served;
import dev.understudy.chaos.Findings;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.coach.Trial;
import dev.understudy.coach.internal.Substitutes;
import dev.understudy.suites.internal.ChosenParts;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges an {@link OwnCluster}. The shop gets our parts, unless the judge has compiled the learner's
 * next to this suite. It never does that for points.
 */
@TestMethodOrder(OrderAnnotation.class)
public abstract class OwnClusterSuite {
  private static final List<Failure> FAILURES =
      List.of(Failure.CRASH, Failure.PARTITION, Failure.PAUSE);
  private static final Duration SHOP_FAULT = Duration.ofSeconds(4); // time for several elections
  private static final Duration CART_FAULT = Duration.ofSeconds(1);
  private static final int RUNS = 100; // of a search, from which each seed picks one

  /** A new object of the learner's class. */
  protected abstract OwnCluster yours();

  /** The same with these functions in place of its own. */
  protected abstract OwnCluster yoursWith(CommitRule rule, BinaryOperator<String> merge);

  @Test
  @Order(1)
  @Tag("rule")
  @DisplayName("With 3, 5 or 7 members, the rule commits what a majority has")
  void oddSizes() {
    checkRule(List.of(3, 5, 7));
  }

  @Test
  @Order(2)
  @Tag("rule")
  @DisplayName("Half of 2, 4 or 6 members are no majority, and the leader of a cluster of one is")
  void evenSizes() {
    checkRule(List.of(4, 2, 6, 1));
  }

  @Test
  @Order(3)
  @Tag("merge")
  @DisplayName("A merge has each item of both carts once")
  void items() {
    Trial.withSeeds(1, _ -> OwnFunctions.checkItems(yours()::merge));
  }

  @Test
  @Order(4)
  @Tag("merge")
  @DisplayName("The order of merges does not matter, nor does a repeated one")
  void laws() {
    Trial.withSeeds(1, _ -> OwnFunctions.checkLaws(yours()::merge));
  }

  @Test
  @Order(5)
  @Tag("shop")
  @DisplayName("The shop serves although two of five members have crashed")
  void failsOver() {
    Trial.withSeeds(1, cluster -> shop(designs()).failsOver(cluster));
  }

  @Test
  @Order(6)
  @Tag("shop")
  @DisplayName("The shop acknowledges an order when your rule says so, and not before")
  void obeysTheRule() {
    Trial.withSeeds(1, cluster -> shop(replaced()).obeysTheRule(cluster));
    Trial.withSeeds(1, cluster -> shop(designs()).waitsForCopies(cluster));
  }

  @Test
  @Order(7)
  @Tag("shop")
  @DisplayName("The shop keeps an order although the election chooses a member that lacks it")
  void asksAMajority() {
    Trial.withSeeds(1, cluster -> shop(designs()).asksAMajority(cluster));
  }

  @Test
  @Order(8)
  @Tag("shop")
  @DisplayName("The shop's storage refuses the late checkpoints of an old leader")
  void refusesLateCheckpoints() {
    Trial.withSeeds(1, cluster -> shop(designs()).refusesLateCheckpoints(cluster));
  }

  @Test
  @Order(9)
  @Tag("shop")
  @DisplayName("A leader of the shop that is cut off from everything steps down")
  void stepsDownAlone() {
    Trial.withSeeds(1, cluster -> shop(designs()).stepsDownAlone(cluster));
  }

  @Test
  @Order(10)
  @Tag("shop")
  @DisplayName("The shop runs the election that it is given, and the parts that its fences need")
  void usesItsParts() {
    Trial.withSeeds(1, cluster -> shop(designs()).usesItsParts(cluster));
  }

  @Test
  @Order(11)
  @Tag("shop")
  @DisplayName("The shop recovers from random faults, and its answers are linearizable")
  void survivesChaos() {
    Trial.withSeeds(1, cluster -> {
      int run = 1 + new Random(cluster.trace().seed()).nextInt(RUNS);
      Findings findings = Guarantee.LINEARIZABILITY.replay(shop(designs()).design(), run);
      if (findings.failures() > 0) {
        throw new AssertionError(findings.report());
      }
    });
  }

  @Test
  @Order(12)
  @Tag("cart")
  @DisplayName("The cart serves every side of a partition, and keeps what each has added")
  void keepsAllItems() {
    Trial.withSeeds(1, cluster -> new CartStories(designs()).keepsAllItems(cluster));
  }

  @Test
  @Order(13)
  @Tag("cart")
  @DisplayName("The cart resolves conflicts with your merge")
  void obeysTheMerge() {
    Trial.withSeeds(1, cluster -> new CartStories(replaced()).obeysTheMerge(cluster));
  }

  @Test
  @Order(14)
  @Tag("predictions")
  @DisplayName("The shop does what you predict in a crash, a partition and a pause")
  void predictsShop() {
    for (Failure failure : FAILURES) {
      Trial.withSeeds(1, cluster -> {
        Prediction predicted = given(yours().predictShop(failure), "predictShop", failure);
        DrillResult drill = DrillResult.of(shop(designs()).design(), failure, SHOP_FAULT, cluster);
        drill.compare(predicted, "shop", drill.isLinearizable());
      });
    }
  }

  @Test
  @Order(15)
  @Tag("predictions")
  @DisplayName("The cart does what you predict in a crash, a partition and a pause")
  void predictsCart() {
    for (Failure failure : FAILURES) {
      Trial.withSeeds(1, cluster -> {
        Prediction predicted = given(yours().predictCart(failure), "predictCart", failure);
        DrillResult drill =
            DrillResult.of(new CartStories(designs()).design(), failure, CART_FAULT, cluster);
        drill.compare(predicted, "cart", drill.served() == Served.BOTH);
      });
    }
  }

  private void checkRule(List<Integer> sizes) {
    Trial.withSeeds(
        1, _ -> sizes.forEach(size -> OwnFunctions.checkRule(yours()::committed, size)));
  }

  private ShopStories shop(OwnCluster designs) {
    return new ShopStories(designs, new ChosenParts(getClass().getClassLoader()));
  }

  /** The learner's class, with our function in place of one that has already cost its points. */
  private OwnCluster designs() {
    OwnCluster yours = yours();
    boolean isOurRule = Substitutes.isRequested(getClass(), "rule");
    boolean isOurMerge = Substitutes.isRequested(getClass(), "merge");
    if (!isOurRule && !isOurMerge) {
      return yours;
    }
    return yoursWith(
        isOurRule ? OwnFunctions::ourRule : yours::committed,
        isOurMerge ? OwnFunctions::ourMerge : yours::merge);
  }

  private OwnCluster replaced() {
    return yoursWith((own, followers) -> 0, (one, other) -> CartStories.MARK);
  }

  private static Prediction given(Prediction predicted, String method, Failure failure) {
    InvariantBroken.unless(
        predicted != null, "there is a prediction", method + "(" + failure + ") returns null");
    return predicted;
  }
}
