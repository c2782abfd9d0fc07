package dev.understudy.cluster.live;

import dev.understudy.cluster.internal.live.PowerOutlet;
import java.util.function.Supplier;

/** Lets a live picture tell the work of a power switch from any other crash. It changes no run. */
public final class StonithReport {
  private StonithReport() {}

  /** Calls an outlet. A node that it ends before it returns is shown as switched off by this switch. */
  public static <T> T during(String powerSwitch, Supplier<T> outlet) {
    return PowerOutlet.call(powerSwitch, outlet);
  }
}
