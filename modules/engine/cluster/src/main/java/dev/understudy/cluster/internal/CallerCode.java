package dev.understudy.cluster.internal;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Marks the callbacks, listeners and readers of a node's callers. They may run on the node's context,
 * but unlike its own code they outlive it.
 */
public final class CallerCode {
  /** It has a context, because the code may run a simulation, whose tasks are not marked. */
  private record Mark(Context context, boolean hearsOfEnd) {}

  private static final ThreadLocal<Mark> MARK = new ThreadLocal<>();

  private CallerCode() {}

  /** Runs code of a caller, and returns its result. */
  public static <T> T get(Supplier<T> code) {
    return marked(hearsOfEnd(), code);
  }

  /** Runs code of a caller. */
  public static void run(Runnable code) {
    marked(hearsOfEnd(), withoutResult(code));
  }

  /** Runs the code that tells a caller of a node's end. */
  public static void tellOfEnd(Runnable code) {
    marked(true, withoutResult(code));
  }

  /** True within code of a caller. */
  public static boolean isRunning() {
    Mark mark = MARK.get();
    return mark != null && Objects.equals(mark.context(), Vertx.currentContext());
  }

  /** True within {@link #tellOfEnd}. */
  public static boolean hearsOfEnd() {
    return isRunning() && MARK.get().hearsOfEnd();
  }

  private static <T> T marked(boolean hearsOfEnd, Supplier<T> code) {
    Mark outer = MARK.get();
    MARK.set(new Mark(Vertx.currentContext(), hearsOfEnd));
    try {
      return code.get();
    } finally {
      MARK.set(outer);
    }
  }

  private static Supplier<Void> withoutResult(Runnable code) {
    return () -> {
      code.run();
      return null;
    };
  }
}
