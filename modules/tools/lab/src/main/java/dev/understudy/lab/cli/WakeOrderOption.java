package dev.understudy.lab.cli;

import dev.understudy.sim.WakeOrder;
import picocli.CommandLine.Option;

/** The option {@code --wake-order}, as a mixin. */
public final class WakeOrderOption {
  @Option(
      names = "--wake-order",
      paramLabel = "ORDER",
      description =
          "what a node runs first after a pause: seeded or messages-first; seeded unless given")
  private String word = WakeOrder.SEEDED.word();

  public WakeOrder value() {
    return EnumNames.named("wake order", word, WakeOrder.values());
  }
}
