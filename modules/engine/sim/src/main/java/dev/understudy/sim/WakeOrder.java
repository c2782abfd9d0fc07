package dev.understudy.sim;

import java.util.Locale;

/**
 * What a node runs first when it wakes: the timers that became due during a pause or a busy period,
 * or the messages that arrived in it. A node is busy after {@link SimulatedNode#slow} and {@link
 * SimulatedNode#overload}. A run without these three faults is the same in both orders.
 *
 * <p>{@link World#wakeOrder} sets it for a world.
 */
public enum WakeOrder {
  /**
   * The seed decides each time whether the timers run before, among or after the messages. A real
   * process that was stopped tends to run its timers first. This is the default.
   */
  SEEDED,

  /**
   * The messages always come first. This hides the mistake of a node that acts on a timer before it
   * has read the news.
   */
  MESSAGES_FIRST;

  /**
   * The order with this {@link #word}.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static WakeOrder of(String word) {
    for (WakeOrder order : values()) {
      if (order.word().equals(word)) {
        return order;
      }
    }
    throw new IllegalArgumentException(
        "the wake order is '" + word + "': give " + SEEDED.word() + " or " + MESSAGES_FIRST.word());
  }

  /** Its name in options, files and links: {@code seeded} or {@code messages-first}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
