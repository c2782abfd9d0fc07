package dev.understudy.experiments.failover;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.failover.drill.FailoverRun;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.failover.drill.LeaderFault;
import dev.understudy.replication.Mode;

/** What happens to the leader, or to the fence that has to stop it. */
public enum FenceFault {
  /** The leader crashes. */
  CRASH(LeaderFault.CRASH),
  /** The leader is paused for some seconds. */
  PAUSE(LeaderFault.PAUSE),
  /** The leader is cut off from everything but the shared storage and the power switch. */
  PARTITION(LeaderFault.PARTITION),
  /** The same, while a write of the leader is on its way to the storage for 3 s or more. */
  LATE_WRITE(LeaderFault.DELAYED_WRITE),
  /** The leader is cut off, and the fence is down. */
  FENCE_DOWN(LeaderFault.PARTITION_AND_FENCE_DOWN),
  /**
   * The leader is cut off, and an assumption of a fence is wrong: the storage forgets the epoch, the
   * power switch turns off another machine, and the leader's clock runs at half speed.
   */
  FENCE_WRONG(LeaderFault.PARTITION);

  private static final double HALF_SPEED = 0.5;

  private final LeaderFault trouble;

  FenceFault(LeaderFault trouble) {
    this.trouble = trouble;
  }

  /**
   * Plays one failover. With three replicas, a majority acknowledges. With two, the leader
   * acknowledges alone: a majority of two would need both, and the survivor could acknowledge
   * nothing.
   */
  FailoverRun.Result play(long seed, Fencing fencing) {
    Mode mode = fencing.members() == 2 ? Mode.ASYNC : Mode.QUORUM;
    boolean isWrong = this == FENCE_WRONG;
    try (FailoverRun run =
        isWrong ? withBrokenFence(seed, mode, fencing) : new FailoverRun(seed, mode, fencing)) {
      if (isWrong) {
        run.cluster().begin(new Fault.Drift("athens", HALF_SPEED));
      }
      return run.play(trouble);
    }
  }

  private static FailoverRun withBrokenFence(long seed, Mode mode, Fencing fencing) {
    return switch (fencing) {
      case EPOCH -> FailoverRun.withForgetfulStorage(seed, mode);
      case STONITH -> new FailoverRun(seed, mode, Fencing.STONITH_THAT_LIES);
      default -> new FailoverRun(seed, mode, fencing);
    };
  }
}
