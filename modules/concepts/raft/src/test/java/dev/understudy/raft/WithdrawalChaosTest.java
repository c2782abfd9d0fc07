package dev.understudy.raft;

import static dev.understudy.raft.Shelves.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WithdrawalChaosTest {
  /**
   * Lists numbers. A multiple of 4 overflows the stack where it can be withdrawn, and works anywhere
   * else, so a member that fails to skip it ends with another list.
   */
  private static final class Numbers implements StateMachine<Integer, Integer, List<Integer>> {
    private final Set<Integer> tried = new TreeSet<>();
    private final BooleanSupplier isFirst;
    private final boolean isCopied;
    private List<Integer> numbers = new ArrayList<>();

    Numbers(boolean isCopied, BooleanSupplier isFirst) {
      this.isCopied = isCopied;
      this.isFirst = isFirst;
    }

    @Override
    public Integer apply(Integer number) {
      numbers.add(number);
      if (tried.add(number) && number % 4 == 0 && isFirst.getAsBoolean()) {
        throw new StackOverflowError();
      }
      return numbers.size() - 1;
    }

    @Override
    public List<Integer> snapshot() {
      return isCopied ? List.copyOf(numbers) : numbers;
    }

    @Override
    public boolean isSnapshotImmutable() {
      return isCopied;
    }

    @Override
    public void restore(List<Integer> state) {
      numbers = state;
    }
  }

  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  @ParameterizedTest(name = "snapshots on another thread: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("thorough")
  @DisplayName("With crashes and partitions, all members have exactly the commands that succeeded")
  void agreement(boolean isCopied) {
    long withdrawn = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (Shelves shop =
          new Shelves(seed, seed % 2 == 0 ? 6 : 40, () -> new Numbers(isCopied, () -> false))) {
        withdrawn += play(shop, isCopied, new Random(seed));
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
      }
    }
    assertThat(withdrawn)
        .as("most are withdrawn, and some stand")
        .isBetween(6L * SEEDS, 12L * SEEDS - 1);
  }

  private static long play(Shelves shop, boolean isCopied, Random random) {
    for (String name : VOTERS) {
      shop.restart(
          name,
          () -> new Numbers(isCopied, () -> {
            RaftServer server = shop.nodes.get(name);
            return server.isLeader() && server.hasCommittedInTerm();
          }));
    }
    shop.cluster.duplicate(0.1);
    List<Future<Integer>> calls = new ArrayList<>();
    for (int step = 0; step < 12; step++) {
      for (String client : List.of("bob", "carol", "dora", "emil")) {
        calls.add(RaftClient.of(Numbers.class, shop.cluster.client(client)).submit(calls.size()));
      }
      shop.pass(random.nextInt(1, 15));
      String member = VOTERS.get(random.nextInt(3));
      if (random.nextBoolean()) {
        shop.cluster.crash(member);
      } else {
        shop.cluster.isolate(member);
      }
      shop.pass(random.nextInt(10, 600));
      shop.cluster.heal();
      VOTERS.stream().filter(name -> !shop.cluster.isRunning(name)).forEach(shop::restart);
      shop.pass(random.nextInt(300));
    }
    calls.forEach(shop::ended);
    long refused = calls.stream().filter(Future::failed).count();
    Integer[] answered = new Integer[calls.size() - Math.toIntExact(refused)];
    for (int number = 0; number < calls.size(); number++) {
      if (calls.get(number).succeeded()) {
        answered[calls.get(number).result()] = number;
      } else {
        assertThat(calls.get(number).cause()).hasCauseInstanceOf(StackOverflowError.class);
      }
    }
    assertThat(shop.states()).containsExactly(List.of(answered).toString().replace(" ", ""));
    return refused;
  }
}
