package shop;

import dev.understudy.raft.StateMachine;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The shop's state. Every instance has a copy, and applies the same commands in the same order. So
 * {@link #apply} uses only the state and the command, and throws before it changes anything.
 */
public final class Orders implements StateMachine<Orders.Command, Integer, Orders.Books> {
  /** The comment of each command names its result. */
  public sealed interface Command {}

  /** Adds to the stock, once for each id: how many of this toy there are now. */
  public record Deliver(String id, String toy, int count) implements Command {}

  /** Sells one toy, once for each id: the order's number. */
  public record Place(String id, String toy) implements Command {}

  /** The number of this order; null if there is none. */
  public record Find(String id) implements Command {}

  /** How many of this toy are left. */
  public record Left(String toy) implements Command {}

  /** How many orders there are. */
  public record Count() implements Command {}

  public record Order(int number, String toy) {}

  /** All that a snapshot must have. */
  public record Books(Map<String, Integer> stock, Map<String, Order> orders, Set<String> deliveries) {}

  // Begin empty. After a restart, members apply the old commands to whatever stands here.
  private Map<String, Integer> stock = new TreeMap<>();
  private Map<String, Order> orders = new TreeMap<>();
  private Set<String> deliveries = new TreeSet<>(); // their ids

  @Override
  public Integer apply(Command command) {
    return switch (command) {
      case Deliver(String id, String toy, int count) -> deliver(id, toy, count);
      case Place(String id, String toy) -> place(id, toy);
      case Find(String id) -> orders.containsKey(id) ? orders.get(id).number() : null;
      case Left(String toy) -> stock.getOrDefault(toy, 0);
      case Count _ -> orders.size();
    };
  }

  private int deliver(String id, String toy, int count) {
    int present = stock.getOrDefault(toy, 0);
    if (deliveries.contains(id)) {
      return present;
    }
    if (count > Integer.MAX_VALUE - present) {
      throw new IllegalArgumentException("there is no room for " + count + " more");
    }
    deliveries.add(id);
    return stock.merge(toy, count, Integer::sum);
  }

  private int place(String id, String toy) {
    Order earlier = orders.get(id);
    if (earlier != null) { // a retry, which must succeed even if the toy has sold out since
      if (!earlier.toy().equals(toy)) {
        throw new IllegalArgumentException("the order " + id + " is for a " + earlier.toy());
      }
      return earlier.number();
    }
    if (stock.getOrDefault(toy, 0) == 0) {
      throw new IllegalStateException("there is no " + toy + " left");
    }
    stock.merge(toy, -1, Integer::sum);
    Order order = new Order(orders.size() + 1, toy);
    orders.put(id, order);
    return order.number();
  }

  @Override
  public boolean isReadOnly(Command command) {
    return command instanceof Find || command instanceof Left || command instanceof Count;
  }

  @Override
  public Books snapshot() {
    return new Books(stock, orders, deliveries);
  }

  @Override
  public void restore(Books books) {
    stock = new TreeMap<>(books.stock());
    orders = new TreeMap<>(books.orders());
    deliveries = new TreeSet<>(books.deliveries());
  }
}
