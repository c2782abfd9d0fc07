package dev.understudy.projects.basket;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.projects.basket.BasketMessage.Add;
import dev.understudy.projects.basket.BasketMessage.Items;
import dev.understudy.projects.basket.BasketMessage.Remove;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A request and what came of it.
 *
 * @param at when the shopper had the answer, or gave up
 * @param answer null if there was none
 */
record Call(String region, BasketMessage request, Duration at, BasketMessage answer) {
  int number() {
    return Math.toIntExact(request.request());
  }

  /** The answer to a look. */
  List<String> items() {
    return ((Items) answer).items();
  }

  /** These calls in their order, one in each line. Of a look, only one item is shown. */
  static String table(String item, List<Call> calls) {
    return calls.stream()
        .distinct()
        .sorted(Comparator.comparing(Call::number))
        .map(call -> String.format(
            Locale.ROOT, "\n%14s  %-8s %s", StorylineRun.time(call.at), call.region, call.on(item)))
        .collect(Collectors.joining());
  }

  private String on(String item) {
    String outcome = answer == null ? ": no answer" : ": done";
    if (request instanceof Add add) {
      return "add " + add.item() + outcome;
    } else if (request instanceof Remove remove) {
      return "remove " + remove.item() + outcome;
    }
    return answer == null
        ? "look" + outcome
        : "look: " + (items().contains(item) ? "" : "no ") + item;
  }
}
