package dev.understudy.projects.basket;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.projects.basket.Shop.Wish;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The basket in real time, on event loops of this process, with a crash. */
final class OpeningDay {
  private static final Duration TIMEOUT = Duration.ofSeconds(30); // the machine may be busy

  private final Cluster cluster;
  private final Shop shop;
  private final StringBuilder story = new StringBuilder("In real time, on three event loops:");

  private OpeningDay(Cluster cluster, Supplier<Node> basket) {
    this.cluster = cluster;
    shop = new Shop(cluster, basket, TIMEOUT);
  }

  /** Plays it, and returns what happened. */
  static String of(Supplier<Node> basket) {
    try (Cluster cluster = Cluster.local()) {
      return new OpeningDay(cluster, basket).play();
    }
  }

  private String play() {
    ask(Wish.add("europe", "tea"));
    ask(Wish.add("europe", "milk"));
    say("europe has added tea and milk");
    awaitItems(List.of("milk", "tea"));
    cluster.crash("europe");
    say("europe crashes");
    ask(Wish.remove("asia", "tea"));
    ask(Wish.add("america", "rice"));
    say("asia has removed tea, and america has added rice");
    cluster.restart("europe");
    say("europe runs again");
    awaitItems(List.of("milk", "rice"));
    return story.toString();
  }

  private void awaitItems(List<String> items) {
    for (String region : Shop.REGIONS) {
      cluster.runUntil(
          region + " lists " + items,
          () -> ask(Wish.look(region)).items().stream()
              .distinct()
              .sorted()
              .toList()
              .equals(items),
          TIMEOUT);
    }
    say("all three regions list " + String.join(" and ", items));
  }

  private Call ask(Wish wish) {
    Call call = shop.ask(List.of(wish)).get(0);
    if (call.answer() == null) {
      throw new IllegalStateException(
          wish.region() + " did not answer " + call.request() + " in real time",
          cluster.failure(wish.region()).orElse(null));
    }
    return call;
  }

  private void say(String line) {
    story.append(String.format(Locale.ROOT, "\n%,8d ms  %s", cluster.now().toMillis(), line));
  }
}
