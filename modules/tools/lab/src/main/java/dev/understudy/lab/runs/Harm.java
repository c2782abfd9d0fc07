package dev.understudy.lab.runs;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What goes wrong on purpose in a scenario whose promise holds. */
enum Harm {
  LOSS(
      "LOSE ACKNOWLEDGED WRITES",
      "database-loses-disk five-backups five-backups-verified restore-in-five-steps async-failover"
          + " log-replica lost-and-told cascade-diverged cold-standby warm-standby lost-everything"
          + " lost-region cart-wall-clock shared-basket-last-writer-wins"),
  DAMAGE(
      "DAMAGE DATA",
      "pressed-twice quorum-deleted cart-item-returns fencing-late-write fencing-power-switch-lies"),
  STALE_READ(
      "RETURN STALE DATA",
      "quorum-half-written quorum-misses quorum-sloppy read-your-writes stale-leader"),
  TWO_LEADERS("have TWO LEADERS AT ONCE", "two-coordinators two-coordinators-terms"),
  OUTAGE(
      "STOP SERVING",
      "database-crashes alive-is-not-ready failover-behind-dns cart-shards sync-without-a-follower");

  private final String words;
  private final String scenarios;

  Harm(String words, String scenarios) {
    this.words = words;
    this.scenarios = scenarios;
  }

  /** The harm that the scenario of this name shows. */
  static Optional<Harm> of(String scenario) {
    return Stream.of(values())
        .filter(harm -> harm.scenarios().contains(scenario))
        .findFirst();
  }

  List<String> scenarios() {
    return List.of(scenarios.split(" "));
  }

  String words() {
    return words;
  }
}
