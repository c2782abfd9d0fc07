package dev.understudy.cluster.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Puts off callbacks until a change of the cluster is complete. A caller that hears of a crash may
 * restart the node at once, so it must not hear of it halfway, or under a lock.
 */
public final class AfterChange {
  private static final ThreadLocal<List<Runnable>> DUE = new ThreadLocal<>();

  private AfterChange() {}

  /** Makes a change. Unless it is a part of another, then runs what was put off. */
  public static <T> T of(Supplier<T> change) {
    if (DUE.get() != null) {
      return change.get();
    }
    List<Runnable> due = new ArrayList<>();
    DUE.set(due);
    try {
      return change.get();
    } finally {
      DUE.remove();
      due.forEach(Runnable::run);
    }
  }

  /** Runs an action after the change that this thread is making, or now if it makes none. */
  static void run(Runnable action) {
    if (DUE.get() == null) {
      action.run();
    } else {
      DUE.get().add(action);
    }
  }
}
