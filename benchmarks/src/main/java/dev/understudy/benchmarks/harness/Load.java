package dev.understudy.benchmarks.harness;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;

/**
 * Keeps a constant number of writes under way. It begins the next write when one is acknowledged,
 * on the leader's event loop, so that the load needs no additional hop. Threads wait only for the
 * start and the end.
 */
public final class Load {
  /** The number of writes per batch in memory; threads wait for whole batches. */
  public static final int BATCH = 2_500;

  /** The same with disks. */
  public static final int BATCH_ON_DISK = 100;

  private static final long PATIENCE_SECONDS = 30;

  private final Replicated system;
  private final int concurrency;
  private final int batch;
  private final Semaphore batches = new Semaphore(0);
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean stopping;

  // Touched on the leader's loop only, until it has ended.
  private final Histogram latencyNanos = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
  private final AtomicLong acknowledged = new AtomicLong(); // waiting threads watch it
  private int underWay;

  private long cpuNanosBefore;
  private double cpuMicrosPerWrite;

  /** Creates a load on a system that has no other clients, with this number of writes per batch. */
  public Load(Replicated system, int concurrency, int batch) {
    this.system = system;
    this.concurrency = concurrency;
    this.batch = batch;
  }

  /** Starts the load, and returns when the first batch is acknowledged. */
  public void start() throws InterruptedException, TimeoutException {
    cpuNanosBefore = cpuNanos();
    system.onLeader(() -> {
      underWay = concurrency;
      for (int i = 0; i < concurrency; i++) {
        write(System.nanoTime());
      }
    });
    awaitBatch();
  }

  /** Waits until another batch is acknowledged. A busy machine may take any time, unless it stalls. */
  public void awaitBatch() throws InterruptedException, TimeoutException {
    long before = acknowledged.get();
    while (!batches.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
      if (acknowledged.get() == before) {
        throw new TimeoutException("no write was acknowledged within " + PATIENCE_SECONDS + " s");
      }
      before = acknowledged.get();
    }
    if (ended.isCompletedExceptionally()) {
      ended.join();
    }
  }

  /** Stops the load, and waits until all writes under way are acknowledged. */
  public void stop() {
    stopping = true;
    ended.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    cpuMicrosPerWrite = (cpuNanos() - cpuNanosBefore) / 1e3 / acknowledged.get();
  }

  /** A percentile of the latency. Call this after the end. */
  public double micros(double percentile) {
    return latencyNanos.getValueAtPercentile(percentile) / 1e3;
  }

  /** The processor time of the whole JVM per write, from start to end, including its compiler. */
  public double cpuMicrosPerWrite() {
    return cpuMicrosPerWrite;
  }

  private void write(long nanos) {
    system.write(failure -> {
      if (failure == null) {
        acknowledged(nanos);
      } else {
        ended.completeExceptionally(new IllegalStateException("a write failed", failure));
        batches.release(); // wakes waiting threads
      }
    });
  }

  private void acknowledged(long beganNanos) {
    long now = System.nanoTime();
    latencyNanos.recordValue(now - beganNanos);
    if (acknowledged.incrementAndGet() % batch == 0) {
      batches.release();
    }
    if (!stopping) {
      write(now);
    } else if (--underWay == 0) {
      ended.complete(null);
    }
  }

  private static long cpuNanos() {
    var system = ManagementFactory.getOperatingSystemMXBean();
    return system instanceof com.sun.management.OperatingSystemMXBean process
        ? process.getProcessCpuTime()
        : 0;
  }
}
