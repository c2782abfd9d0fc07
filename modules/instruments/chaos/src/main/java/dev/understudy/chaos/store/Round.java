package dev.understudy.chaos.store;

import java.util.List;

/**
 * One attack on a store. It names no node and no time, and all its faults end with it, so any list of
 * rounds can be played.
 *
 * @param seed decides the choices that the tactic leaves open
 * @param extras make it harder; shrinking removes those that a failure does not need
 */
record Round(Tactic tactic, long seed, List<Extra> extras) {
  /** A method of {@link Tactics}. */
  enum Tactic {
    STRIKE,
    CUT_POWER,
    DEPOSE,
    CHALLENGE,
    SEESAW,
    TEAR,
    DUEL,
    CHURN,
    HAUNT,
    ROTATE,
    SPLIT,
    OVERWRITE,
    ENDURE,
    /** Also makes old requests arrive again throughout its run. */
    ABANDON,
    /** No attack: it gives its whole run odd keys, values and names of clients. */
    ODD_TEXTS;

    /** False if it wins or loses by milliseconds, so that it needs fast links and disks. */
    boolean mayBeSlow() {
      return this == STRIKE || this == CUT_POWER || this == SEESAW || this == TEAR || this == SPLIT;
    }
  }

  enum Extra {
    /** Messages take up to 10 or 30 ms instead of 2, which widens every race between nodes. */
    SLOW_LINKS,
    /** A sync takes longer than a message, so that an early answer shows. */
    SLOW_DISKS,
    /** A fault before the main one. */
    PRELUDE,
    /** A fault during the recovery from the main one. */
    AFTERSHOCK
  }

  /** True if no write reaches the old leader, so that it has no reason to doubt its own data. */
  boolean sparesOldLeader() {
    return seed % 2 == 0;
  }

  boolean has(Extra extra) {
    return extras.contains(extra);
  }

  Round without(Extra extra) {
    return new Round(tactic, seed, extras.stream().filter(its -> its != extra).toList());
  }
}
