package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.fault.Fault.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** The points at which a member crashes or pauses, in all its incarnations. */
public final class Failpoints {
  /** Ends the turn in which the node has crashed, so that no further line of it runs. */
  static final class Reached extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Reached(Point point) {
      super("crashed " + point, null, false, false);
    }
  }

  /** A point that was set and may have been reached. */
  public static final class Armed {
    private final Point point;
    private final LongSupplier fault;
    private int left;
    private long number;

    private Armed(Point point, int nth, LongSupplier fault) {
      this.point = point;
      this.fault = fault;
      left = nth;
    }

    /** The number of the fault that began here, or 0. */
    public long fault() {
      return number;
    }
  }

  private final List<Armed> armed = new ArrayList<>();

  /**
   * Begins {@code fault}, which returns its number, when the node reaches this point for the {@code
   * nth} time from now.
   */
  public Armed arm(Point point, int nth, LongSupplier fault) {
    Armed arming = new Armed(point, nth, fault);
    armed.add(arming);
    return arming;
  }

  public void disarm(Armed waiting) {
    armed.remove(waiting);
  }

  /** Called when the node reaches this point; returns whether a fault begins here. */
  boolean reach(Point point) {
    return !armed.isEmpty() && count(point);
  }

  private boolean count(Point point) {
    List<Armed> due = new ArrayList<>();
    for (Armed waiting : armed) {
      if (waiting.point == point && --waiting.left == 0) {
        due.add(waiting);
      }
    }
    armed.removeAll(due);
    due.forEach(each -> each.number = each.fault.getAsLong());
    return !due.isEmpty();
  }
}
