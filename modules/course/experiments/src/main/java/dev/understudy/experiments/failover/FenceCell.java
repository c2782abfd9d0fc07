package dev.understudy.experiments.failover;

import dev.understudy.failover.drill.FailoverRun;
import dev.understudy.failover.drill.Fencing;

/**
 * A cell of the table: what one fence does against one fault.
 *
 * @param runs the number of failovers
 * @param damaged the number of failovers in which the old leader overwrote data of its successor
 * @param unavailable the number of failovers in which clients were not served when the fault ended
 */
public record FenceCell(Fencing fence, FenceFault fault, int runs, int damaged, int unavailable) {
  /** The possible outcomes, from good to bad. */
  public enum Outcome {
    /** Every failover ended with service and intact data. */
    WORKS,
    /** In some runs clients were not served until the fault had ended. No data was damaged. */
    UNAVAILABLE,
    /** In some runs data was damaged. */
    DAMAGED
  }

  /** Adds a failover with this seed. */
  FenceCell play(long seed) {
    FailoverRun.Result result = fault.play(seed, fence);
    return new FenceCell(
        fence,
        fault,
        runs + 1,
        damaged + (result.isDamaged() ? 1 : 0),
        unavailable + (result.recovery() == null ? 1 : 0));
  }

  /** The worst outcome of all runs. */
  public Outcome outcome() {
    return damaged > 0 ? Outcome.DAMAGED : unavailable > 0 ? Outcome.UNAVAILABLE : Outcome.WORKS;
  }

  /** The outcome and the number of runs with it: "DAMAGED 20/20". */
  @Override
  public String toString() {
    return switch (outcome()) {
      case DAMAGED -> "DAMAGED " + damaged + "/" + runs;
      case UNAVAILABLE -> "unavailable " + unavailable + "/" + runs;
      case WORKS -> "works";
    };
  }
}
