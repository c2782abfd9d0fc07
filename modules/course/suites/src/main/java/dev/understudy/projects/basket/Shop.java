package dev.understudy.projects.basket;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.projects.basket.BasketMessage.Add;
import dev.understudy.projects.basket.BasketMessage.Look;
import dev.understudy.projects.basket.BasketMessage.Remove;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The three regions with a shopper in each, in virtual or in real time. */
final class Shop {
  static final List<String> REGIONS = List.of("america", "europe", "asia");

  /** Long enough for a message between regions, and a sync. */
  static final Duration ONE_MESSAGE = Duration.ofMillis(125);

  private static final Duration TO_SHOPPER = Duration.ofMillis(1);
  private static final List<String> SHOPPERS = List.of("alice", "emil", "akira");

  /** A request that is still to be made: a look if it has no item. */
  record Wish(String region, boolean adds, String item) {
    static Wish add(String region, String item) {
      return new Wish(region, true, item);
    }

    static Wish remove(String region, String item) {
      return new Wish(region, false, item);
    }

    static Wish look(String region) {
      return new Wish(region, false, null);
    }

    String words() {
      return item == null ? "list its items" : (adds ? "add " : "remove ") + Json.encode(item);
    }

    private BasketMessage numbered(long request) {
      if (item == null) {
        return new Look(request);
      }
      String copy = String.valueOf(item.toCharArray()); // as from a network: equal, not identical
      return adds ? new Add(request, copy) : new Remove(request, copy);
    }
  }

  private final Cluster cluster;
  private final Duration timeout;
  private final Map<String, Shopper> shoppers = new LinkedHashMap<>();
  private int callsSoFar;

  Shop(Cluster cluster, Supplier<Node> basket, Duration timeout) {
    this.cluster = cluster;
    this.timeout = timeout;
    cluster.network().latency(Duration.ofMillis(20), Duration.ofMillis(100));
    cluster.start(basket, REGIONS.toArray(String[]::new));
    for (String region : REGIONS) {
      String name = SHOPPERS.get(shoppers.size());
      cluster.network().latency(name, region, TO_SHOPPER, TO_SHOPPER);
      cluster.network().latency(region, name, TO_SHOPPER, TO_SHOPPER);
      shoppers.put(region, cluster.join(name, new Shopper(region)));
    }
  }

  /** Sends the requests together, and waits until each has its answer or its region is down. */
  List<Call> ask(List<Wish> wishes) {
    List<BasketMessage> sent = new ArrayList<>();
    Map<Future<BasketMessage>, String> answers = new LinkedHashMap<>();
    for (Wish wish : wishes) {
      BasketMessage request = wish.numbered(shoppers.get(wish.region()).nextNumber());
      sent.add(request);
      answers.put(shoppers.get(wish.region()).request(request), wish.region());
    }
    cluster.waitFor(
        () -> answers.entrySet().stream()
            .allMatch(open -> open.getKey().isComplete() || !cluster.isRunning(open.getValue())),
        timeout);
    if (!answers.keySet().stream().allMatch(Future::isComplete)) {
      cluster.runFor(TO_SHOPPER.multipliedBy(2)); // an answer may have left before the crash
    }
    List<Call> calls = new ArrayList<>();
    answers.forEach((answer, region) -> calls.add(
        new Call(++callsSoFar, region, sent.get(calls.size()), cluster.now(), answer.result())));
    return calls;
  }
}
