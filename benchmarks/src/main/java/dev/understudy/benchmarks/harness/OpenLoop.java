package dev.understudy.benchmarks.harness;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/**
 * Sends writes at a fixed rate, and times each from the moment at which it was due. A stall then
 * counts for every write that it delays; a closed loop would count it once (coordinated omission).
 */
public final class OpenLoop {
  private static final int MAX_IN_FLIGHT = 1024; // further writes wait here, and their time runs

  private final Consumer<Consumer<Throwable>> system;
  private final int perSecond;
  private final LongSupplier nanos;
  private final LongConsumer sleep;
  private final Semaphore room = new Semaphore(MAX_IN_FLIGHT);
  private final Histogram latencyNanos = new SynchronizedHistogram(TimeUnit.MINUTES.toNanos(1), 3);
  private volatile Throwable failure;
  private long beganNanos;
  private long sent;

  /** {@code system} is like {@link Replicated#write}; {@code sleep} may return early. */
  public OpenLoop(
      Consumer<Consumer<Throwable>> system, int perSecond, LongSupplier nanos, LongConsumer sleep) {
    this.system = system;
    this.perSecond = perSecond;
    this.nanos = nanos;
    this.sleep = sleep;
  }

  /** Waits until the next write is due, and sends it without waiting for its answer. */
  public void send() throws InterruptedException {
    if (sent == 0) {
      beganNanos = nanos.getAsLong();
    }
    long due = beganNanos + sent++ * 1_000_000_000 / perSecond;
    for (long now = nanos.getAsLong(); now < due; now = nanos.getAsLong()) {
      sleep.accept(due - now);
    }
    await(1);
    system.accept(failed -> {
      latencyNanos.recordValue(nanos.getAsLong() - due);
      if (failed != null) {
        failure = failed;
      }
      room.release();
    });
  }

  /** Waits for all answers, and returns their latencies in nanoseconds. */
  public Histogram finish() throws InterruptedException {
    await(MAX_IN_FLIGHT);
    return latencyNanos;
  }

  private void await(int answers) throws InterruptedException {
    if (!room.tryAcquire(answers, 30, TimeUnit.SECONDS) || failure != null) {
      throw new IllegalStateException("a write failed, or had no answer within 30 s", failure);
    }
  }
}
