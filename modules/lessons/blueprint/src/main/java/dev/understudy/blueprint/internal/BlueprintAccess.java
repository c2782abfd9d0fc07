package dev.understudy.blueprint.internal;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.replication.Mode;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Tells other modules what a {@link Blueprint} has no public method for. */
public final class BlueprintAccess {
  private static final AtomicReference<Function<Blueprint, Mode>> MODE = new AtomicReference<>();

  private BlueprintAccess() {}

  /** {@link Blueprint} calls this once, before the first design exists. */
  public static void provide(Function<Blueprint, Mode> mode) {
    MODE.compareAndSet(null, mode);
  }

  /** The mode of replication, which is ASYNC in a design without a leader. */
  public static Mode modeOf(Blueprint blueprint) {
    return MODE.get().apply(blueprint);
  }
}
