package dev.understudy.projects.basket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.coach.Trial;
import dev.understudy.projects.basket.BasketMessage.Look;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CourseBasketChaosTest {
  @Test
  void theSetOfTheLessonSurvivesAllFaults() {
    Trial.along(new Level(6, CourseBasket::new), 6);
  }

  @Test
  void sendingTheWholeSetBreaksTheBudgetForBandwidth() {
    assertThat(broken(CourseBasket::new, run -> {
          run.customers.shop(Shop.REGIONS, 20, Customers.MAX_PER_SECOND, 20);
          run.customers.checkBandwidth(0, 20);
        }))
        .startsWith("BA6");
  }

  @Test
  void aJournalWithoutSnapshotsBreaksTheBudgetForTheDisk() {
    assertThat(broken(CourseBasket::new, run -> run.customers.shop(Shop.REGIONS, 1_000, 20, 2)))
        .startsWith("BA7");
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
      new Level(1, basket).play(cluster, List.of(move), line -> {});
    }
  }
}
