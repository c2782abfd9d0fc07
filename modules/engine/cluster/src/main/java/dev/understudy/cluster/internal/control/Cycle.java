package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.world.ClusterWorld;
import java.time.Duration;

/** A fault that begins immediately, and then ends and returns until it is stopped. */
final class Cycle {
  private final ClusterWorld world;
  private final Faults faults;
  private final Fault fault;
  private final Duration there;
  private final Duration away;
  private long number; // of the fault while it is there
  private boolean over;

  Cycle(ClusterWorld world, Faults faults, Fault fault, Duration there, Duration away) {
    this.world = world;
    this.faults = faults;
    this.fault = fault;
    this.there = there;
    this.away = away;
  }

  void come() {
    if (!over) {
      number = faults.start(fault);
      world.after(there, () -> world.atomically(this::go));
    }
  }

  private void go() {
    if (!over) {
      faults.end(number);
      world.after(away, () -> world.atomically(this::come));
    }
  }

  void stop() {
    over = true;
    faults.end(number);
  }
}
