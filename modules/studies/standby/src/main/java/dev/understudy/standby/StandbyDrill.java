package dev.understudy.standby;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Trace;

/**
 * The same failure with each kind of standby. While clients write, the leader's machine is
 * destroyed with its disk. A monitor notices, the standby takes over, the clients find it, and an
 * auditor reads every key.
 *
 * <p>Simulated in full: the missing heartbeats, the replication, the promotion by an operator, and
 * the backups, which contain the bytes that a replica had committed and are restored on another
 * machine. Declared: the values of the {@link Setting}.
 *
 * <p>A run breaks a promise if
 *
 * <ul>
 *   <li>no standby takes over,
 *   <li>the phases do not add up to the RTO that clients saw,
 *   <li>the lost writes are not exactly the acknowledged ones after the last entry that the new
 *       leader has of the lost log (R3),
 *   <li>a hot standby loses any write (R1),
 *   <li>a cold standby loses a write that was acknowledged before the last backup began.
 * </ul>
 */
public final class StandbyDrill {
  private final StandbyKind kind;
  private final Setting setting;

  /** Creates a drill with a standby of this kind. */
  public StandbyDrill(StandbyKind kind, Setting setting) {
    this.kind = kind;
    this.setting = setting;
  }

  /** Runs the drill once. The same seed gives the same run. */
  public StandbyRun run(long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      return in(cluster);
    }
  }

  /** The trace of the run with this seed. */
  public Trace trace(long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      in(cluster);
      return cluster.trace();
    }
  }

  /** Runs the drill in a new simulated cluster, which has the trace afterwards. */
  StandbyRun in(Cluster cluster) {
    return Judge.run(new StandbyStage(cluster, kind, setting));
  }
}
