package dev.understudy.lab.drill;

import dev.understudy.lab.cli.EnumNames;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Victim;
import dev.understudy.sim.WakeOrder;

/**
 * The task of a drill.
 *
 * @param typedMode the mode as it was typed; {@code raft} has the same promise as {@link
 *     Mode#QUORUM}
 * @param takeover the options about the replacement of the leader, each preceded by a space
 */
record DrillTask(
    Mode mode,
    String typedMode,
    String takeover,
    String memberClass,
    Failure failure,
    Victim victim,
    WakeOrder wakeOrder) {
  /** The task in words, as the title of a report or a picture. */
  String title() {
    String happens = switch (failure) {
      case CRASH -> "crashes";
      case PAUSE -> "pauses";
      case PARTITION -> "is cut off";
    };
    boolean isReplaced = takeover.contains(Takeover.AUTOMATIC) && victim == Victim.LEADER;
    String failover = isReplaced ? ", an orchestrator replaces it" : "";
    return typedMode + " replication, " + (victim == Victim.LEADER ? "the leader " : "a follower ")
        + happens + failover;
  }

  /** The command that repeats the run with this seed. */
  String replay(long seed) {
    return "./lab drill --mode " + typedMode + takeover + " --failure " + EnumNames.word(failure)
        + " --victim " + EnumNames.word(victim) + " --seed " + seed
        + (wakeOrder == WakeOrder.SEEDED ? "" : " --wake-order " + wakeOrder.word());
  }
}
