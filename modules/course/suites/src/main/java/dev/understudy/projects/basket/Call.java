package dev.understudy.projects.basket;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Topic;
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
record Call(
    int number,
    String shopper,
    String region,
    BasketMessage request,
    Duration at,
    BasketMessage answer) {
  Call ended(Duration now, BasketMessage with) {
    return new Call(number, shopper, region, request, now, with);
  }

  /** The answer to a look. */
  List<String> items() {
    return ((Items) answer).items();
  }

  /** These calls in their order, one in each line. Of a look, only one item is shown. */
  private static String table(String item, List<Call> calls) {
    return calls.stream()
        .distinct()
        .sorted(Comparator.comparingInt(Call::number))
        .map(call ->
            "\n%14s  %-30s %s".formatted(StorylineRun.time(call.at), call.name(), call.on(item)))
        .collect(Collectors.joining());
  }

  /** A broken promise that these calls show, with the table of one item. */
  static InvariantBroken broken(String promise, String found, String item, List<Call> calls) {
    return new InvariantBroken(promise, found + ":" + table(item, calls))
        .about(
            calls.stream()
                .map(it -> Topic.request(it.shopper, it.request.request()))
                .toList(),
            item);
  }

  private String name() {
    return shopper + " in " + region + ", request " + request.request() + ":";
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
