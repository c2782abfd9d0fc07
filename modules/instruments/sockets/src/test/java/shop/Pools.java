package shop;

import io.netty.util.HashedWheelTimer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** What libraries do with executors and threads. */
@SuppressWarnings("FutureReturnValueIgnored")
public final class Pools {
  private static final class Worker extends Thread {}

  /** A singleton that sets a timer. Only one test uses it. */
  public static final class Sweeper {
    public static final ScheduledExecutorService POOL = Executors.newScheduledThreadPool(1);

    static {
      POOL.schedule(() -> 1, 1, TimeUnit.DAYS);
    }

    private Sweeper() {}
  }

  private Pools() {}

  /** Sets a timer of Netty. */
  public static Object wheel(HashedWheelTimer timer) {
    return timer.newTimeout(timeout -> {}, 1, TimeUnit.SECONDS);
  }

  /** Wakes a worker, as a pool with warm threads does. */
  public static Future<Void> wake() {
    LockSupport.unpark(new Worker());
    return Promise.<Void>promise().future();
  }

  /** Lets a pool wait for work that never comes. */
  public static Object consume() {
    return CompletableFuture.runAsync(new CompletableFuture<>()::join).join();
  }

  /** Polls in a pool, without an end. */
  public static Object poll() {
    return CompletableFuture.runAsync(() -> {
          try {
            while (true) {
              Thread.sleep(60_000);
            }
          } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
          }
        })
        .join();
  }

  /** The times of a timer that ticks every minute, on a pool that is shut down after 150 s. */
  public static List<Instant> ticks() {
    List<Instant> ticks = new ArrayList<>();
    ScheduledExecutorService pool = Executors.newSingleThreadScheduledExecutor();
    pool.scheduleAtFixedRate(() -> ticks.add(Instant.now()), 1, 1, TimeUnit.MINUTES);
    pool.schedule(pool::shutdownNow, 150, TimeUnit.SECONDS);
    pool.schedule(() -> ticks.add(Instant.MAX), 1, TimeUnit.HOURS);
    return ticks;
  }

  /** Sets a timer on a pool that is shut down. */
  public static Object tooLate() {
    ScheduledExecutorService pool = Executors.newSingleThreadScheduledExecutor();
    pool.shutdown();
    return pool.schedule(() -> 1, 1, TimeUnit.SECONDS);
  }

  /** Completes through an executor that has no thread. */
  public static Future<Void> throughStandIn(Vertx vertx) {
    Executor standIn = work -> vertx.runOnContext(now -> work.run());
    start();
    return Future.future(done -> new Pools().scheduleAsync(done::complete, standIn));
  }

  // These only have the names of calls that reach a thread.

  static void start() {}

  void scheduleAsync(Runnable work, Object executor) {
    ((Executor) executor).execute(work);
  }

  /** Starts a subclass of a thread, and ignores a refusal. The future never completes. */
  public static Future<Void> swallowing() {
    try {
      new Worker().start();
    } catch (UnsupportedOperationException swallowed) {
      // as some libraries do
    }
    return Promise.<Void>promise().future();
  }

  /** Waits as a rate limiter does. */
  public static long waitASecond() {
    long end = System.nanoTime() + 1_000_000_000;
    while (System.nanoTime() < end) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
    return end;
  }
}
