package dev.understudy.projects.basket;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.projects.basket.BasketMessage.Add;
import dev.understudy.projects.basket.BasketMessage.Items;
import dev.understudy.projects.basket.BasketMessage.Remove;
import io.vertx.core.json.Json;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A request and what came of it.
 *
 * @param number its place among the calls of all shoppers
 * @param at when the shopper had the answer, or gave up
 * @param answer null if there was none
 */
record Call(int number, String region, BasketMessage request, Duration at, BasketMessage answer) {
  /** The answer to a look. */
  List<String> items() {
    return ((Items) answer).items();
  }

  /** These calls in their order, one in each line. Of a look, only one item is shown. */
  static String table(String item, List<Call> calls) {
    return calls.stream()
        .distinct()
        .sorted(Comparator.comparing(Call::number))
        .map(call -> "\n%14s  %-24s %s"
            .formatted(StorylineRun.time(call.at), name(call.region, call.request), call.on(item)))
        .collect(Collectors.joining());
  }

  /** How a table names the request that this message makes or answers. */
  static String name(String region, BasketMessage message) {
    return region + ", request " + message.request() + ":";
  }

  private String on(String item) {
    String outcome = answer == null ? ": no answer" : ": done";
    if (request instanceof Add add) {
      return "add " + Json.encode(add.item()) + outcome;
    } else if (request instanceof Remove remove) {
      return "remove " + Json.encode(remove.item()) + outcome;
    }
    return answer == null
        ? "look" + outcome
        : "look: " + (items().contains(item) ? "" : "no ") + Json.encode(item);
  }
}
