package dev.understudy.sockets.internal.search;

import dev.understudy.sim.WakeOrder;
import dev.understudy.sim.internal.ReplaySeed;
import dev.understudy.sockets.internal.traffic.Event;
import dev.understudy.sockets.internal.traffic.NodeStep;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The option that plays one run again, such as {@code 8-seeded_v2_KILL.0.0.3561.1254}.
 *
 * @param outages null if the seed draws them
 */
record ReplayLine(long seed, Rules rules, List<Outage> outages) {
  static final String PROPERTY = "understudy.seed";

  private static final String TYPED = "v2_";

  /**
   * How the run of a line is played.
   *
   * @param isTyped false for a line of release 1.2, which has no mark after its seed
   */
  record Rules(WakeOrder order, boolean isTyped) {
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final int UNMARKED_WORDS = 8;

    /** Those of a new search. */
    static Rules current() {
      return new Rules(WakeOrder.byDefault(), true);
    }

    /** What an {@link Outage} has the hash of. */
    List<String> kindOf(NodeStep step, List<String> nodes) {
      return isTyped ? step.kind(nodes) : unmarkedKindOf(step);
    }

    /** This is a stored format: such a line has the hash of these words, and knows no chunks. */
    private static List<String> unmarkedKindOf(NodeStep step) {
      return BETWEEN_WORDS
          .splitAsStream(step.node() + " " + step.words())
          .filter(word -> word.equals(step.node()) || word.chars().noneMatch(Character::isDigit))
          .limit(step.event() instanceof Event.Chunk ? 0 : UNMARKED_WORDS)
          .toList();
    }
  }

  /** Reads the option of a search with this many targets. */
  static ReplayLine parse(String code, int targets) {
    String[] parts = code.split("_", 2);
    try {
      ReplaySeed seed = ReplaySeed.parse(parts[0]);
      if (parts.length == 1) { // a number alone is played as the search played it
        WakeOrder order = seed.order() == WakeOrder.SEEDED ? seed.order() : WakeOrder.byDefault();
        return new ReplayLine(seed.number(), new Rules(order, true), null);
      }
      Rules rules = new Rules(seed.order(), parts[1].startsWith(TYPED));
      List<Outage> outages = Stream.of(parts[1].split("_", -1))
          .skip(rules.isTyped() ? 1 : 0)
          .filter(it -> !it.isEmpty())
          .map(Outage::parse)
          .toList();
      outages.forEach(outage -> Objects.checkIndex(outage.target(), targets));
      return new ReplayLine(seed.number(), rules, outages);
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw new IllegalArgumentException(
          "-D" + PROPERTY + " is '" + code + "': give a whole number, or"
              + " what a report of this search prints after 'replay:'",
          malformed);
    }
  }

  @Override
  public String toString() {
    return new ReplaySeed(seed, rules.order()) + "_" + (rules.isTyped() ? TYPED : "")
        + String.join("_", outages.stream().map(Outage::code).toList());
  }
}
