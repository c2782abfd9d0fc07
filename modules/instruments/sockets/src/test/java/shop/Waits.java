package shop;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiConsumer;

/** The places in which a process can run code, and the ways in which that code can wait. */
@SuppressWarnings({"FutureReturnValueIgnored", "WaitNotInLoop"})
public final class Waits {
  /** Code that may block. */
  public interface Code {
    void run() throws Exception;
  }

  private Waits() {}

  /** Each runs the work once. */
  public static Map<String, BiConsumer<Vertx, Runnable>> places() {
    var worker = new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER);
    return Map.of(
        "main", (vertx, work) -> work.run(),
        "handler", (vertx, work) -> vertx.setTimer(1, timer -> work.run()),
        "blocking", (vertx, work) -> vertx.executeBlocking(Executors.callable(work)),
        "worker",
            (vertx, work) -> vertx.deployVerticle(
                context -> Future.succeededFuture().onSuccess(now -> work.run()), worker),
        "pool", (vertx, work) -> Executors.newCachedThreadPool().submit(work),
        "scheduled",
            (vertx, work) -> Executors.newScheduledThreadPool(1).schedule(work, 1, SECONDS),
        "periodic",
            (vertx, work) ->
                Executors.newScheduledThreadPool(1).scheduleAtFixedRate(work, 1, 999, SECONDS),
        "delayed",
            (vertx, work) -> CompletableFuture.delayedExecutor(1, SECONDS).execute(work));
  }

  /** Nothing ends any of them. */
  public static List<Code> endless() {
    return List.of(
        () -> new CompletableFuture<>().join(),
        () -> new CompletableFuture<>().get(1, SECONDS),
        () -> Promise.promise().future().await(),
        () -> new CountDownLatch(1).await(),
        () -> new Semaphore(1).acquire(2),
        () -> new LinkedBlockingQueue<>().take(),
        () -> new ArrayBlockingQueue<>(1, false, List.of(1L)).put(2L),
        () -> new SynchronousQueue<>().take(),
        () -> new CyclicBarrier(2).await(),
        () -> new Phaser(2).arriveAndAwaitAdvance(),
        () -> Thread.currentThread().join(),
        () -> LockSupport.park(),
        Waits::onAMonitor,
        () -> {
          for (long end = System.nanoTime() + 1; System.nanoTime() < end; ) {
            Thread.sleep(100);
          }
        });
  }

  /** Each waits for a write lock while its read lock is held. */
  public static List<Code> forLocks() {
    var reentrant = new ReentrantReadWriteLock();
    var stamped = new StampedLock();
    return List.of(
        () -> List.of(reentrant.readLock(), reentrant.writeLock()).forEach(Lock::lock),
        () -> stamped.unlock(stamped.readLock() + stamped.writeLock()));
  }

  /** Each of four waits times out. */
  public static List<Boolean> timed() throws InterruptedException {
    var lock = new StampedLock();
    var _ = lock.readLock() + lock.readLock();
    return List.of(
        new Semaphore(0).tryAcquire(1, MILLISECONDS),
        new CountDownLatch(1).await(1, MILLISECONDS),
        new SynchronousQueue<>().offer(1, 1, MILLISECONDS),
        lock.asWriteLock().tryLock(1, MILLISECONDS));
  }

  /** Waits for a notification that never comes. */
  public static synchronized void onAMonitor() throws InterruptedException {
    Waits.class.wait();
  }

  /** None of these needs anything else to run. */
  public static List<Object> harmless() throws InterruptedException {
    return List.of(
        Future.succeededFuture(1).await(),
        new CountDownLatch(1).await(0, SECONDS),
        new LinkedBlockingQueue<>().poll(1, MILLISECONDS) == null);
  }

  /** Waits for a thread that answers only once the wait has begun. */
  public static String forARealThread() {
    Thread waiter = Thread.currentThread();
    CompletableFuture<String> answer = new CompletableFuture<>();
    Thread worker = new Thread(() -> {
      while (waiter.getState() == Thread.State.RUNNABLE) {
        Thread.onSpinWait();
      }
      answer.complete("bear");
    });
    worker.start();
    return answer.join();
  }

  /** Waits for a timer. */
  public static Object await(Vertx vertx) {
    return vertx.timer(1).await();
  }

  /** A pool with one thread and three jobs, which sleep 900, 600 and 300 ms. */
  public static ExecutorService threeJobs(List<Object> done) {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    for (int job : List.of(0, 1, 2)) {
      pool.submit(() -> {
        Thread.sleep(900 - 300L * job);
        return done.add(job);
      });
    }
    return pool;
  }

  /** Shuts a pool down, and waits for its jobs. */
  public static boolean drain(ExecutorService pool, long millis) throws InterruptedException {
    pool.shutdown();
    return pool.awaitTermination(millis, MILLISECONDS);
  }

  /** The number of jobs that are dropped. */
  public static int abort(ExecutorService pool) {
    return pool.shutdownNow().size();
  }

  /** Sets a timer, unless the pool is shut down. */
  public static void soon(ScheduledExecutorService pool, Runnable work) {
    if (!pool.isShutdown()) {
      pool.schedule(work, 1, MILLISECONDS);
    }
  }

  /** Waits for three permits. */
  public static boolean acquireThree(Semaphore permits) throws InterruptedException {
    return permits.tryAcquire(3, 9, SECONDS);
  }
}
