package dev.understudy.blueprint;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;

/** Interrupts the start of a member. */
final class Crashes {
  private Crashes() {}

  /** Restarts a member that is down. True if it has crashed after this many saves, and is down again. */
  static boolean whileStarting(Cluster cluster, String member, int saves) {
    long fault = cluster.begin(new Fault.Failpoint(member, Fault.Point.AFTER_SAVE, saves));
    cluster.restart(member);
    if (cluster.isRunning(member)) {
      cluster.end(fault);
      return false;
    }
    return true;
  }
}
