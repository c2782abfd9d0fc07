package dev.understudy.sim.internal;

import dev.understudy.sim.WakeOrder;
import dev.understudy.sim.World;

/**
 * The seed in a replay line, with its wake order: {@code 17-seeded}. A number alone stands for {@link
 * WakeOrder#MESSAGES_FIRST}, the order of the releases whose lines named none.
 */
public record ReplaySeed(long number, WakeOrder order) {
  private static final String SEEDED = "-" + WakeOrder.SEEDED.word();

  /** What repeats the run of this world: a number alone, if that is enough. */
  public static ReplaySeed of(World world) {
    return new ReplaySeed(
        world.seed(), world.hasTimerOvertaken() ? WakeOrder.SEEDED : WakeOrder.MESSAGES_FIRST);
  }

  /**
   * Reads what {@link #toString} wrote. For a number alone, {@link WakeOrder#PROPERTY} wins.
   *
   * @throws NumberFormatException for any other text
   */
  public static ReplaySeed parse(String text) {
    if (text.endsWith(SEEDED)) {
      String number = text.substring(0, text.length() - SEEDED.length());
      return new ReplaySeed(Long.parseLong(number), WakeOrder.SEEDED);
    }
    boolean isChosen = System.getProperty(WakeOrder.PROPERTY) != null;
    return new ReplaySeed(
        Long.parseLong(text), isChosen ? WakeOrder.byDefault() : WakeOrder.MESSAGES_FIRST);
  }

  /** A new world with this seed and order. */
  public World newWorld() {
    return World.fromSeed(number).wakeOrder(order);
  }

  @Override
  public String toString() {
    return number + (order == WakeOrder.SEEDED ? SEEDED : "");
  }
}
