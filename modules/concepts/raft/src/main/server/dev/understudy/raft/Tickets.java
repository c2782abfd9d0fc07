package dev.understudy.raft;

import java.util.LinkedHashMap;
import java.util.Map;

/** A state machine as a user would write it. Every lost or repeated command shows in its numbers. */
final class Tickets implements StateMachine<Tickets.Order, Tickets.Ticket, Map<String, Long>> {
  sealed interface Order {}

  /** Takes the next ticket. */
  record Take(String customer) implements Order {}

  /** Looks at the last ticket. */
  record Peek() implements Order {}

  /** A ticket, and how many its customer has now. */
  record Ticket(long number, long held) {}

  static final Encoding<Order, Ticket> ENCODING = Encoding.of(Tickets.class);

  private Map<String, Long> held = new LinkedHashMap<>();

  @Override
  public Ticket apply(Order order) {
    long own = switch (order) {
      case Take(String customer) -> held.merge(customer, 1L, Long::sum);
      case Peek() -> 0;
    };
    return new Ticket(held.values().stream().mapToLong(Long::longValue).sum(), own);
  }

  @Override
  public boolean isReadOnly(Order order) {
    return order instanceof Peek;
  }

  @Override
  public Map<String, Long> snapshot() {
    return held;
  }

  @Override
  public void restore(Map<String, Long> state) {
    held = state;
  }
}
