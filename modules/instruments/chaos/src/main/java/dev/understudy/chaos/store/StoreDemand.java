package dev.understudy.chaos.store;

import dev.understudy.chaos.Storyline;

/** What a search can demand of a store in addition to the promises of {@link StoreLevel}. */
public enum StoreDemand {
  /**
   * Every client is served within 10 s while the serving node can send to the other nodes but hears
   * none of them. Its heartbeats still arrive, so it usually has to step down by itself, as with
   * Raft's CheckQuorum. This applies from {@link StoreLevel#PARTITIONS} on.
   */
  SERVICE_WITH_DEAF_LEADER;

  /**
   * The same runs with this demand.
   *
   * @param runs a storyline of a level up to {@link StoreLevel#FIVE_NODES}
   */
  public Storyline<?> addTo(Storyline<?> runs) {
    if (runs instanceof Rounds rounds) {
      return rounds.withDeafLeader();
    }
    throw new IllegalArgumentException("cannot add " + this
        + " to these runs: give the storyline of a StoreLevel up to FIVE_NODES");
  }
}
