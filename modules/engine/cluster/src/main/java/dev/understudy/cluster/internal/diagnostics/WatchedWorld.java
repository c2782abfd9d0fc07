package dev.understudy.cluster.internal.diagnostics;

import dev.understudy.cluster.Placement;
import dev.understudy.sim.World;
import java.util.List;
import java.util.Optional;

/** What the safeguards need to know about a world. */
public interface WatchedWorld {
  /** Nanoseconds since this world began. */
  long nowNanos();

  /** True in virtual time. There, a mistake fails the run even if a real system would survive it. */
  boolean isSimulated();

  /** Where the nodes run; empty if all are in this process. */
  default Optional<Placement> placement() {
    return Optional.empty();
  }

  /** The messages between two nodes; empty if this world does not know them. */
  default List<World.InFlight> inFlight() {
    return List.of();
  }
}
