package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.internal.diagnostics.Safeguards;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The named timers of one node. Setting a timer again replaces it. A cancelled timer never fires,
 * even if it became due while the node was waiting for its disk.
 */
public final class Timers {
  private record Timer(long id, long dueNanos, Runnable action) {}

  private final Supplier<Vertx> vertx;
  private final LongSupplier nanos;
  private final Consumer<Runnable> events;
  private final Safeguards safeguards;
  private final Map<String, Timer> byName = new TreeMap<>();

  /**
   * Creates timers that follow the node's clock {@code nanos}. When a timer fires, its action goes
   * to {@code events} and runs in the node's next turn.
   */
  Timers(
      Supplier<Vertx> vertx, LongSupplier nanos, Consumer<Runnable> events, Safeguards safeguards) {
    this.vertx = vertx;
    this.nanos = nanos;
    this.events = events;
    this.safeguards = safeguards;
  }

  void set(String name, Duration delay, Runnable action) {
    cancel(name);
    safeguards.timer(name, false, byName.size());
    long millis = Math.max(1, (delay.toNanos() + 999_999) / 1_000_000); // never early
    long id = vertx.get().setTimer(millis, fired -> events.accept(() -> fire(name, fired)));
    byName.put(name, new Timer(id, nanos.getAsLong() + millis * 1_000_000, action));
  }

  void cancel(String name) {
    Timer timer = byName.remove(name);
    if (timer != null) {
      vertx.get().cancelTimer(timer.id());
    }
  }

  /** Makes a timer due now, if it is set. */
  public void expire(String name) {
    Timer timer = byName.get(name);
    if (timer != null) {
      vertx.get().cancelTimer(timer.id());
      byName.put(name, new Timer(timer.id(), nanos.getAsLong(), timer.action()));
      events.accept(() -> fire(name, timer.id()));
    }
  }

  /** When each is due by the node's clock, in nanoseconds, by name. */
  public SortedMap<String, Long> due() {
    SortedMap<String, Long> due = new TreeMap<>();
    byName.forEach((name, timer) -> due.put(name, timer.dueNanos()));
    return due;
  }

  private void fire(String name, long id) {
    Timer timer = byName.get(name);
    if (timer != null && timer.id() == id) {
      byName.remove(name);
      safeguards.timer(name, true, byName.size());
      timer.action().run();
    }
  }
}
