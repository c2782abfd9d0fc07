package dev.understudy.projects.basket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.internal.Evidence;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Topic;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.coach.Trial;
import dev.understudy.projects.basket.BasketMessage.Add;
import dev.understudy.projects.basket.BasketMessage.Done;
import dev.understudy.projects.basket.BasketMessage.Items;
import dev.understudy.projects.basket.BasketMessage.Look;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CourseBasketChaosTest {
  @Test
  void theSetOfTheLessonSurvivesAllFaults() {
    Trial.along(new Level(6, CourseBasket::new), 8);
  }

  @Test
  void sendingTheWholeSetBreaksTheBudgetForBandwidth() {
    assertThat(broken(CourseBasket::new, run -> {
          run.customers.shop(Shop.REGIONS, 20, Customers.MAX_PER_SECOND, 20);
          run.customers.rest(1);
        }))
        .startsWith("BA6");
  }

  @Test
  void theSetOfTheLessonKeepsTheBudgetForTheDisk() {
    Consumer<Run> churn = run -> run.customers.shop(Shop.REGIONS, 1_000, 20, 2);
    assertThat(catchThrowable(() -> play(CourseBasket::new, churn))).isNull();
  }

  @Test
  void twoShoppersOfARegionUseTheSameNumbers() {
    record Seen(String shopper, long request) {}
    List<Seen> seen = new ArrayList<>();
    Supplier<Node> listening = () -> new Node() {
      @Override
      protected Handlers handlers() {
        return Handlers.of().on(Add.class, (shopper, add) -> {
          seen.add(new Seen(shopper, add.request()));
          reply(new Done(add.request()));
        });
      }
    };
    play(listening, run -> run.change(Collections.nCopies(2, Shop.Wish.add("asia", "tea"))));

    assertThat(seen).containsExactlyInAnyOrder(new Seen("akira", 1), new Seen("asha", 1));
  }

  @Test
  void aFailureIsAboutTheAddThatVanishedAndTheLook() {
    Supplier<Node> forgetful = () -> new Node() {
      @Override
      protected Handlers handlers() {
        return Handlers.of()
            .on(Add.class, (shopper, add) -> reply(new Done(add.request())))
            .on(Look.class, (shopper, look) -> reply(new Items(look.request(), List.of())));
      }
    };
    var broken =
        StorylineRun.draw(new Level(1, forgetful), 1, 0).play(Keep.EVENTS).orElseThrow();
    String item = broken.text().replaceFirst("(?s).*does not list \"(\\w+)\".*", "$1");

    assertThat(((InvariantBroken) broken.thrown()).topics()).hasSize(3).contains(Topic.of(item));
    assertThat(new Evidence(broken.trace(), broken.thrown()).text())
        .containsSubsequence("item=" + item, "Done", "Look", "Items");
  }

  @Test
  void messagesThatMultiplyEndTheRun() {
    record Echo() {}
    Supplier<Node> echoing = () -> new Node() {
      @Override
      protected Handlers handlers() {
        return Handlers.of().on(Echo.class, (from, echo) -> onStart()).answers(Look.class);
      }

      @Override
      protected void onStart() {
        peers().forEach(peer -> send(peer, new Echo()));
      }
    };
    assertThatThrownBy(() -> play(echoing, run -> run.cluster.runFor(Duration.ofSeconds(5))))
        .hasMessageContaining("BA5");
  }

  private static String broken(Supplier<Node> basket, Consumer<Run> move) {
    return catchThrowable(() -> play(basket, move)).getMessage();
  }

  private static void play(Supplier<Node> basket, Consumer<Run> move) {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.keep(Keep.NOTHING);
      new Level(Level.BUDGETS, basket).play(cluster, List.of(move), line -> {});
    }
  }
}
