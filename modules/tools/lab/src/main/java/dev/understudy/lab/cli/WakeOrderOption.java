package dev.understudy.lab.cli;

import dev.understudy.sim.WakeOrder;
import picocli.CommandLine.Option;

/** The option {@code --wake-order} of a command that appears in replay lines, as a mixin. */
public final class WakeOrderOption {
  @Option(
      names = "--wake-order",
      paramLabel = "ORDER",
      description = "what a node runs first after a pause: seeded or messages-first; unless given,"
          + " messages-first for the run of one --seed, and otherwise seeded")
  private String word;

  /**
   * The order to play. A replay line that names none is from a release that had only one order.
   *
   * @param isReplay whether the other options are those of a replay line
   */
  public WakeOrder value(boolean isReplay, Console console) {
    if (word != null) {
      return EnumNames.named("wake order", word, WakeOrder.values());
    } else if (!isReplay || System.getProperty(WakeOrder.PROPERTY) != null) {
      return WakeOrder.byDefault();
    }
    console.tell("lab: a single seed is played with --wake-order messages-first; add"
        + " --wake-order seeded for the run that it has among many");
    return WakeOrder.MESSAGES_FIRST;
  }
}
