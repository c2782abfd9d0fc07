package dev.understudy.sim;

import java.util.Locale;

/**
 * What a node runs first when it wakes: the timers that became due during a pause or a busy period,
 * or the messages that arrived in it. A node is busy after {@link SimulatedNode#slow} and {@link
 * SimulatedNode#overload}. A run without these three faults is the same in both orders.
 *
 * <p>{@link World#wakeOrder} sets it for one world, and {@code -Dunderstudy.wakeOrder=messages-first}
 * for all worlds of a JVM.
 */
public enum WakeOrder {
  /**
   * The seed decides each time whether the timers run before, among or after the messages. A real
   * process that was stopped tends to run its timers first. This is the default.
   */
  SEEDED,

  /**
   * The messages always come first, as up to release 1.2. This hides the mistake of a node that acts
   * on a timer before it has read the news. A schedule, link or replay line that names no order has
   * this one.
   */
  MESSAGES_FIRST;

  /** The system property that sets the default. */
  public static final String PROPERTY = "understudy.wakeOrder";

  /**
   * The order of a new world: that of {@code -Dunderstudy.wakeOrder}, or else {@link #SEEDED}.
   *
   * @throws IllegalArgumentException if the property names no order
   */
  public static WakeOrder byDefault() {
    return parse("-D" + PROPERTY, System.getProperty(PROPERTY, SEEDED.word()));
  }

  /**
   * The order with this {@link #word}.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static WakeOrder of(String word) {
    return parse("the wake order", word);
  }

  /** Its name in properties, files and links: {@code seeded} or {@code messages-first}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static WakeOrder parse(String source, String word) {
    for (WakeOrder order : values()) {
      if (order.word().equals(word)) {
        return order;
      }
    }
    throw new IllegalArgumentException(
        source + " is '" + word + "': give " + SEEDED.word() + " or " + MESSAGES_FIRST.word());
  }
}
