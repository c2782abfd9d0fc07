package dev.understudy.fencing;

import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The orders that a fence will confirm together, when it has done its work. */
final class OpenOrders {
  record Order(String failover, Stop stop) {}

  private final Map<Order, Promise<Stopped>> answers = new LinkedHashMap<>();

  boolean contains(Order order) {
    return answers.containsKey(order);
  }

  /** Returns the answer. A repetition replaces the order, for which its sender no longer waits. */
  Future<Stopped> add(Order order) {
    Promise<Stopped> answer = Promise.promise();
    answers.put(order, answer);
    return answer.future();
  }

  /** Answers all orders, and returns them. */
  List<Order> confirm() {
    List<Order> orders = List.copyOf(answers.keySet());
    orders.forEach(
        order -> answers.remove(order).complete(new Stopped(order.stop().epoch())));
    return orders;
  }
}
