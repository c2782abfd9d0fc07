package dev.understudy.zoo.crdt;

import dev.understudy.crdt.DotContext;
import dev.understudy.crdt.TombstoneNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Z21.1: drops a tombstone after a fixed time, in which every replica should have seen it.
 * Databases with a grace period do the same, and fail if a node is away for longer.
 */
public final class DropsAfterTime extends TombstoneNode {
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final Map<DotContext, Duration> since = new LinkedHashMap<>();

  @Override
  protected boolean isStable(DotContext removals) {
    return now().minus(since.computeIfAbsent(removals, first -> now())).compareTo(GRACE) >= 0;
  }
}
