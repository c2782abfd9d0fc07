package dev.understudy.cluster.internal.world;

import dev.understudy.sim.RandomStream;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.SyncDelay;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/** The disk under the journal of one simulated node, with its faults. */
public final class NodeDisk {
  private static final long FLUSH_MILLIS = 1;
  private static final List<UnsyncedLoss> LOSSES = List.of(UnsyncedLoss.values());

  private final SimulatedDisk disk;
  private final RandomStream random;
  private final RandomStream rot;
  private final List<Long> capacities = new ArrayList<>(); // of the faults that run
  private long extraMillis;
  private int failing;

  /**
   * Creates an empty disk.
   *
   * @param random decides how much unsynced data survives a crash
   * @param rot decides which bits flip
   * @param sync performs a sync that takes the given number of milliseconds
   */
  NodeDisk(RandomStream random, RandomStream rot, LongFunction<Future<Void>> sync) {
    this.random = random;
    this.rot = rot;
    SyncDelay delay = () -> sync.apply(FLUSH_MILLIS + extraMillis);
    disk = new SimulatedDisk(random, delay);
  }

  public SimulatedDisk disk() {
    return disk;
  }

  /**
   * Cuts the power. {@code unsynced} says what happens to unflushed data; null leaves it to chance.
   */
  void crash(UnsyncedLoss unsynced) {
    disk.unsyncedLoss(unsynced != null ? unsynced : random.pick(LOSSES));
    disk.crash();
  }

  /** Leaves room for only this many more bytes. The result ends it. */
  public Runnable fill(long bytesLeft) {
    long used = disk.used();
    Long capacity = bytesLeft > Long.MAX_VALUE - used ? Long.MAX_VALUE : used + bytesLeft;
    capacities.add(capacity);
    limit();
    return () -> {
      capacities.remove(capacity);
      limit();
    };
  }

  /** Makes every sync take this much longer. The result ends it. */
  public Runnable slowDown(long millis) {
    extraMillis += millis;
    return () -> extraMillis -= millis;
  }

  /** Fails the next sync. The result ends it, if it has not happened. */
  public Runnable failNextSync() {
    failing++;
    disk.failNextSync();
    return () -> {
      if (--failing == 0) {
        disk.spareNextSync();
      }
    };
  }

  /** True if no data on it is durable. */
  public boolean isEmpty() {
    return disk.durableBytes() == 0;
  }

  /** Flips one durable bit. */
  public void rot() {
    disk.rot(rot);
  }

  private void limit() {
    disk.full(capacities.stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE));
  }
}
