package dev.understudy.sockets.internal.search;

import dev.understudy.sim.WakeOrder;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The option that plays one run again, such as {@code 8-seeded_v2_KILL.0.0.3561.1254}.
 *
 * @param order with outages, messages first unless the option says {@code -seeded}
 * @param outages null if the seed draws them
 */
record ReplayLine(long seed, WakeOrder order, List<Outage> outages) {
  static final String PROPERTY = "understudy.seed";

  private static final String SEEDED = "-seeded";
  private static final String FORMAT = "_v2_";

  /** Reads the option of a search with this many targets. */
  static ReplayLine parse(String code, int targets) {
    String[] parts = code.split(FORMAT, 2);
    try {
      long seed = Long.parseLong(parts[0].replaceFirst(SEEDED + "$", ""));
      if (parts.length == 1) {
        return new ReplayLine(seed, WakeOrder.SEEDED, null);
      }
      WakeOrder order = parts[0].endsWith(SEEDED) ? WakeOrder.SEEDED : WakeOrder.MESSAGES_FIRST;
      List<Outage> outages = Stream.of(parts[1].split("_", -1))
          .filter(it -> !it.isEmpty())
          .map(Outage::parse)
          .toList();
      outages.forEach(outage -> Objects.checkIndex(outage.target(), targets));
      return new ReplayLine(seed, order, outages);
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw new IllegalArgumentException(
          "-D" + PROPERTY + " is '" + code + "': give a whole number, or"
              + " what a report of this search prints after 'replay:'",
          malformed);
    }
  }

  @Override
  public String toString() {
    return seed
        + (order == WakeOrder.SEEDED ? SEEDED : "")
        + FORMAT
        + String.join("_", outages.stream().map(Outage::code).toList());
  }
}
