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
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The three regions with two shoppers in each, in virtual or in real time. */
final class Shop {
  static final List<String> REGIONS = List.of("america", "europe", "asia");

  /** Long enough for a message between regions, and a sync. */
  static final Duration ONE_MESSAGE = Duration.ofMillis(125);

  private static final Duration TO_SHOPPER = Duration.ofMillis(1);
  private static final List<String> SHOPPERS =
      List.of("alice", "amos", "emil", "eva", "akira", "asha");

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
  private final Map<String, List<Shopper>> shoppers = new LinkedHashMap<>(); // by region
  private int callsSoFar;

  Shop(Cluster cluster, Supplier<Node> basket, Duration timeout) {
    this.cluster = cluster;
    this.timeout = timeout;
    cluster.network().latency(Duration.ofMillis(20), Duration.ofMillis(100));
    cluster.start(basket, REGIONS.toArray(String[]::new));
    for (String name : SHOPPERS) {
      String region = REGIONS.get(SHOPPERS.indexOf(name) / 2);
      cluster.network().latency(name, region, TO_SHOPPER, TO_SHOPPER);
      cluster.network().latency(region, name, TO_SHOPPER, TO_SHOPPER);
      shoppers
          .computeIfAbsent(region, any -> new ArrayList<>())
          .add(cluster.join(name, new Shopper(region)));
    }
  }

  /** Sends the requests together, and waits until each has its answer or its region is down. */
  List<Call> ask(List<Wish> wishes) {
    List<Call> sent = new ArrayList<>();
    Map<Future<BasketMessage>, String> answers = new LinkedHashMap<>();
    Map<String, Shopper> turns = new LinkedHashMap<>();
    for (Wish wish : wishes) {
      // Only the requests of one shopper arrive in a known order, and only adds need none.
      if (!turns.containsKey(wish.region()) || wishes.stream().allMatch(Wish::adds)) {
        List<Shopper> both = shoppers.get(wish.region());
        turns.put(
            wish.region(), Collections.min(both, Comparator.comparingLong(Shopper::requests)));
      }
      Shopper shopper = turns.get(wish.region());
      BasketMessage request = wish.numbered(shopper.nextNumber());
      sent.add(new Call(++callsSoFar, shopper.self(), wish.region(), request, null, null));
      answers.put(shopper.request(request), wish.region());
    }
    cluster.waitFor(
        () -> answers.entrySet().stream()
            .allMatch(open -> open.getKey().isComplete() || !cluster.isRunning(open.getValue())),
        timeout);
    if (!answers.keySet().stream().allMatch(Future::isComplete)) {
      cluster.runFor(TO_SHOPPER.multipliedBy(2)); // an answer may have left before the crash
    }
    List<Call> calls = new ArrayList<>();
    answers
        .keySet()
        .forEach(answer -> calls.add(sent.get(calls.size()).ended(cluster.now(), answer.result())));
    return calls;
  }
}
