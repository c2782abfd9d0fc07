package dev.understudy.standby;

import dev.understudy.checker.DrillReport.Distribution;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Trace;
import java.time.Duration;

/**
 * Two regions: a leader and two in-sync members at home, an asynchronous standby abroad over a WAN
 * with 40 to 80 ms in each direction, and backups in a third place. There are three disasters, each
 * greater than the previous one, and each handled by another of them. The promises of {@link
 * StandbyDrill} hold for each.
 */
public final class RegionDrill {
  private final Disaster disaster;
  private final Setting setting;

  /** Creates a drill of this disaster, with {@link Setting#REGIONAL}. */
  public RegionDrill(Disaster disaster) {
    this(disaster, Setting.REGIONAL);
  }

  /** Creates a drill of this disaster with these settings. */
  public RegionDrill(Disaster disaster, Setting setting) {
    this.disaster = disaster;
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
    return Judge.run(new RegionStage(cluster, disaster, setting, false));
  }

  /**
   * The duration of writes in normal operation, in milliseconds.
   *
   * @param isAbroadInSync whether the node abroad is an in-sync member, so that each write waits
   *     for it
   */
  public static Distribution writes(boolean isAbroadInSync, long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      return writes(cluster, isAbroadInSync);
    }
  }

  static Distribution writes(Cluster cluster, boolean isAbroadInSync) {
    new RegionStage(cluster, Disaster.DISK, Setting.REGIONAL, isAbroadInSync)
        .playWithoutFailure(Duration.ofSeconds(10));
    return new Distribution(new Reading(cluster.trace()).writeMillis());
  }
}
