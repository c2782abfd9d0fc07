package dev.understudy.cluster.internal.live;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Carries the name of a power switch to the engine. The outlet between them is a user's function, such
 * as {@code cluster::crash}, which has no parameter for it. The name changes no run.
 */
public final class PowerOutlet {
  private static final ThreadLocal<String> SWITCH = new ThreadLocal<>();

  private PowerOutlet() {}

  /** Calls the outlet of this switch. A node that it ends before it returns is ended by STONITH. */
  public static <T> T call(String powerSwitch, Supplier<T> outlet) {
    String outer = SWITCH.get();
    SWITCH.set(powerSwitch);
    try {
      return outlet.get();
    } finally {
      SWITCH.set(outer);
    }
  }

  /**
   * Gives a change of the cluster the switch whose outlet has asked for it, or null. The listeners and
   * callbacks that hear of this change do not act for that switch.
   */
  public static <T> T serve(Function<String, T> change) {
    String powerSwitch = SWITCH.get();
    return call(null, () -> change.apply(powerSwitch));
  }
}
