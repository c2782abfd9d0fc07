package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.storage.UnsyncedLoss;
import java.util.EnumSet;
import java.util.Set;

/** Refuses the faults that real time cannot cause. */
final class LocalFaults {
  /** Faults of clocks, disks and points inside a node, which only a simulated world can cause. */
  private static final Set<FaultKind> SIMULATED_ONLY = EnumSet.of(
      FaultKind.CRASH_LOOP,
      FaultKind.FAILPOINT,
      FaultKind.OVERLOAD,
      FaultKind.DRIFT,
      FaultKind.DISK_FULL,
      FaultKind.SLOW_DISK,
      FaultKind.SYNC_FAILURE,
      FaultKind.BIT_ROT);

  private LocalFaults() {}

  static void check(Fault fault, boolean hasFolder) {
    boolean unknownLoss = fault instanceof Fault.Crash crash
        && crash.unsynced() != null
        && (crash.unsynced() != UnsyncedLoss.ALL || hasFolder);
    if (unknownLoss || SIMULATED_ONLY.contains(fault.kind())) {
      throw new IllegalArgumentException("a "
          + fault.kind().words()
          + " ("
          + fault.text()
          + ") needs virtual time and simulated disks: use Cluster.simulated(seed)");
    }
  }
}
