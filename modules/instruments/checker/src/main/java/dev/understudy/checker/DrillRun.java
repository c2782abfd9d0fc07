package dev.understudy.checker;

import dev.understudy.checker.internal.Objection;
import dev.understudy.checker.internal.Objections;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The cost of one failure, as clients saw it. {@link Drill} measures it.
 *
 * @param seed the seed of the run
 * @param acknowledged the number of acknowledged writes, before and after the failure
 * @param lostKeys the keys of acknowledged writes that the auditor did not find, by name
 * @param setAside the number of records that nodes deleted and set aside for their operator; they
 *     may include lost writes as well as some that were never acknowledged
 * @param rpo the time from the earliest lost acknowledgement to the failure, or to the latest lost
 *     one if that is later; zero if nothing was lost, or only one write after the failure
 * @param rto the longest time without service after the failure, as {@link Drill} defines it; empty
 *     if the cluster did not recover
 * @param simulated how long the run took in virtual time
 * @param violations broken promises, in words; a loss that the mode allows is not one
 */
public record DrillRun(
    long seed,
    int acknowledged,
    List<String> lostKeys,
    long setAside,
    Duration rpo,
    Optional<Duration> rto,
    Duration simulated,
    List<String> violations) {
  public DrillRun {
    lostKeys = List.copyOf(lostKeys);
    violations = Objections.of(violations);
  }

  /** The number of acknowledged writes that the auditor did not find. */
  public int lost() {
    return lostKeys.size();
  }

  /**
   * True if writes were acknowledged again, and the auditor could read the key of every
   * acknowledged write.
   */
  public boolean isRecovered() {
    return rto.isPresent();
  }

  /** A copy with one more broken promise, to whose text the seed is added. */
  public DrillRun violating(String violation) {
    return Objections.addTo(this, Objection.broken(violation));
  }
}
