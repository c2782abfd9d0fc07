package dev.understudy.raft;

import static dev.understudy.raft.Shelves.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.raft.Shelves.First;
import dev.understudy.raft.Shelves.Second;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReleaseChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  @Test
  @Tag("thorough")
  @DisplayName(
      "In a rolling release with crashes nobody stops, and exactly what succeeded is applied")
  void rolling() {
    long refused = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (Shelves shop = new Shelves(seed, 6, First::new)) {
        refused += play(shop, new Random(seed));
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
      }
    }
    assertThat(refused).isGreaterThan(SEEDS);
  }

  private static long play(Shelves shop, Random random) {
    RaftClient<First.Add, Integer> old = RaftClient.of(First.class, shop.cluster.client("bob"));
    RaftClient<Second.Order, Integer> young =
        RaftClient.of(Second.class, shop.cluster.client("carol"));
    List<Future<Integer>> adds = new ArrayList<>();
    List<Future<Integer>> loans = new ArrayList<>();
    shop.cluster.duplicate(0.1);
    for (int step = 0; step < 24; step++) {
      if (step == 18) {
        assertThat(loans).noneMatch(Future::succeeded);
      }
      String member = VOTERS.get(random.nextInt(3));
      if (step > 0 && step % 6 == 0) {
        shop.restart(VOTERS.get(step / 6 - 1), Second::new);
      } else if (random.nextBoolean()) {
        VOTERS.stream().filter(name -> !shop.cluster.isRunning(name)).forEach(shop::restart);
        shop.cluster.crash(member);
      }
      adds.add(old.submit(new First.Add(1)));
      boolean isKnown = VOTERS.stream()
          .allMatch(name -> shop.nodes.get(name).releases.committed().known().size() > 1);
      adds.add(isKnown ? young.submit(new Second.Add(1, null)) : old.submit(new First.Add(1)));
      loans.add(young.submit(new Second.Lend()));
      shop.pass(random.nextInt(10, 300));
    }
    VOTERS.stream().filter(name -> !shop.cluster.isRunning(name)).forEach(shop::restart);
    adds.forEach(shop::ended);
    loans.forEach(shop::ended);
    assertThat(adds.stream().map(Future::result))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.rangeClosed(1, 48).boxed().toList());
    assertThat(loans.stream().map(Future::cause).filter(Objects::nonNull))
        .allMatch(cause -> cause.getMessage().contains("cannot read"));
    assertThat(shop.states()).hasSize(1);
    long refused = loans.stream().filter(Future::failed).count();
    assertThat(shop.order(new Second.Lend()).result()).isEqualTo(Math.toIntExact(24 - refused + 1));
    return refused;
  }
}
