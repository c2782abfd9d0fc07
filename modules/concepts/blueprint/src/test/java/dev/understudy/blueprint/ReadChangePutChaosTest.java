package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Seen;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Searches with clients that read a cart, add an item and put the cart back, sometimes several times
 * after one read. The shoppers at a member share one client, and c, which crashes, has none.
 */
class ReadChangePutChaosTest {
  private static final Pattern ITEM = Pattern.compile("<[^>]+>");
  private static final List<ConflictStrategy> KEEPING = List.of(
      new ConflictStrategy.Siblings(),
      new ConflictStrategy.Merge((one, other) -> String.join("", itemsIn(one + other))));

  private static final class Shopper {
    private final String name;
    private final Client client;
    private final boolean takesContexts;
    private final SortedSet<String> acknowledged = new TreeSet<>();
    private Future<?> call = Future.succeededFuture();
    private SortedSet<String> cart; // null unless its last read was answered
    private Seen seen;
    private int puts;

    Shopper(String name, Client client, boolean takesContexts) {
      this.name = name;
      this.client = client;
      this.takesContexts = takesContexts;
    }

    void act(Random random) {
      if (!call.isComplete()) {
        return;
      }
      if (cart == null || random.nextInt(3) == 0) {
        cart = null;
        call = takesContexts ? client.read("cart").onSuccess(this::onRead) : get();
        return;
      }
      String item = "<" + name + " " + ++puts + ">";
      cart.add(item);
      String value = String.join("", cart);
      call = (takesContexts ? client.put(seen, value) : client.put("cart", value))
          .onSuccess(outcome -> {
            if (outcome.isOk()) {
              acknowledged.add(item);
            }
          });
    }

    private Future<?> get() {
      return client.get("cart").onSuccess(read -> cart = itemsIn(read.toString()));
    }

    private void onRead(Outcome<Seen> read) {
      if (read instanceof Outcome.Ok<Seen> ok) {
        seen = ok.value();
        cart = itemsIn(String.valueOf(seen.value()));
      }
    }
  }

  @Test
  @DisplayName("With siblings or a merge, no acknowledged item is lost")
  void keeps() {
    search(3);
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("Nor is one in 200 runs")
  void keepsInManyRuns() {
    search(200);
  }

  @Test
  @DisplayName("The search finds the loss if the member has no siblings")
  void loses() {
    assertThat(lostItems(ConflictStrategy.LastWriterWins.BY_HYBRID_CLOCK, 1, false))
        .isNotEmpty();
  }

  private static void search(int runs) {
    for (ConflictStrategy conflicts : KEEPING) {
      for (long seed = 1; seed <= runs; seed++) {
        assertThat(lostItems(conflicts, seed, true)).as("seed %d", seed).isEmpty();
        assertThat(lostItems(conflicts, seed, false)).as("seed %d, blind", seed).isEmpty();
      }
    }
  }

  private static SortedSet<String> lostItems(
      ConflictStrategy conflicts, long seed, boolean takesContexts) {
    try (Cluster cluster =
        Blueprint.activeActive(conflicts).start(Cluster.simulated(seed), "a", "b", "c")) {
      List<Shopper> shoppers = new ArrayList<>();
      for (String member : List.of("a", "b")) {
        Client client = cluster.join("at-" + member, new Client(member));
        for (int i = 0; i < 3; i++) {
          shoppers.add(new Shopper(member + i, client, takesContexts));
        }
      }
      play(cluster, shoppers, new Random(seed));

      Map<String, SortedMap<String, String>> data =
          cluster.read(ActiveReplica.class, ActiveReplica::data);
      assertThat(data.values())
          .as("seed %d converges", seed)
          .hasSize(3)
          .containsOnly(data.get("a"));
      SortedSet<String> items = new TreeSet<>();
      shoppers.forEach(shopper -> items.addAll(shopper.acknowledged));
      assertThat(items).as("acknowledged with seed %d", seed).hasSizeGreaterThan(10);
      items.removeAll(itemsIn(data.get("a").get("cart")));
      return items;
    }
  }

  private static void play(Cluster cluster, List<Shopper> shoppers, Random random) {
    cluster.network().latency(Duration.ofMillis(1), Duration.ofMillis(40));
    cluster.lose(0.1);
    cluster.duplicate(0.2);
    cluster.reorder(true);
    for (int step = 0; step < 250; step++) {
      shoppers.get(random.nextInt(shoppers.size())).act(random);
      if (step % 25 == 24) {
        switch (random.nextInt(5)) {
          case 0 -> cluster.partition("a", "b c");
          case 1 -> cluster.partition("a", "b");
          case 2 -> cluster.pause("a", Duration.ofMillis(400));
          case 3 -> cluster.reboot("c", Duration.ofMillis(400));
          default -> cluster.heal();
        }
      }
      cluster.runFor(Duration.ofMillis(20));
    }
    cluster.lose(0);
    cluster.heal();
    cluster.runUntil(() -> shoppers.stream().allMatch(it -> it.call.isComplete()), Client.DEADLINE);
    cluster.runFor(Duration.ofSeconds(2));
  }

  private static SortedSet<String> itemsIn(String cart) {
    return new TreeSet<>(ITEM.matcher(cart).results().map(MatchResult::group).toList());
  }
}
