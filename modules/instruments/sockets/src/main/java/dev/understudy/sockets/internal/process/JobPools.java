package dev.understudy.sockets.internal.process;

import dev.understudy.sim.RandomStream;
import dev.understudy.sim.SocketLayer.Platform;
import dev.understudy.sockets.internal.traffic.Event;
import dev.understudy.sockets.internal.traffic.HttpLog;
import dev.understudy.sockets.internal.traffic.NodeStep;
import dev.understudy.sockets.internal.traffic.Warnings;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the work of pools as blocking code: each job in one piece, as a task of its node. */
final class JobPools {
  private static final long MAX_DELAY_NANOS = Duration.ofMillis(2).toNanos();

  /** A pool in a static field outlives the process that shut it down. For all others it is open. */
  private static final Set<Object> SHUT_DOWN_BY_A_PROCESS =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** A piece of blocking code. */
  private static final class Job {
    final Pool pool; // null for the workers of Vert.x
    final Runnable work;
    long sleptNanos; // which took no time

    Job(Pool pool, Runnable work) {
      this.pool = pool;
      this.work = work;
    }
  }

  private final Platform platform;
  private final HttpLog log;
  private final Warnings warnings;
  private final RandomStream delays;
  private final Map<EventLoop, Queue<Job>> queues = new LinkedHashMap<>();
  private final Map<EventLoop, IdentityHashMap<Object, Pool>> pools = new LinkedHashMap<>();
  private final Map<Thread, Job> running = new LinkedHashMap<>(); // a hook has its own thread

  JobPools(Platform platform, HttpLog log, Warnings warnings) {
    this.platform = platform;
    this.log = log;
    this.warnings = warnings;
    delays = platform.world().random("workers");
  }

  /** A delayed executor is none, because its delay cannot be read. */
  static boolean isPool(Object receiver) {
    return receiver instanceof ThreadPoolExecutor
        || receiver instanceof ForkJoinPool
        || (receiver instanceof Executor
            && receiver.getClass().getClassLoader() == null
            && !receiver.getClass().getSimpleName().equals("DelayedExecutor"));
  }

  /** What the running process has in place of this pool of the JDK. */
  Pool inPlaceOf(Object real) {
    return pools
        .computeIfAbsent(platform.caller(), first -> new IdentityHashMap<>())
        .computeIfAbsent(real, Pool::new);
  }

  void executeOfVertx(Runnable work, boolean isBlockingCode) {
    soon(platform.caller(), isBlockingCode ? () -> run(new Job(null, work)) : work);
  }

  /** Runs what the running process has handed to pools, now. */
  void runQueued() {
    while (runNext(queueOf(platform.caller()))) {
      // a job may add others
    }
  }

  /** Stands for the blocking code that this thread runs; null if it runs none. */
  Object job() {
    return running.get(Thread.currentThread());
  }

  boolean isInBlockingCode() {
    return job() != null;
  }

  /** True in a job of a pool of the JDK. */
  boolean isInPool() {
    return job() instanceof Job job && job.pool != null;
  }

  /** The running job would have slept this long. */
  void onSkippedSleep(long nanos) {
    running.get(Thread.currentThread()).sleptNanos += Math.min(nanos, TimeUnit.DAYS.toNanos(1));
  }

  private Queue<Job> queueOf(EventLoop process) {
    return queues.computeIfAbsent(process, first -> new ArrayDeque<>());
  }

  private void soon(EventLoop home, Runnable task) {
    platform.later(1 + delays.nextLong(MAX_DELAY_NANOS), () -> home.execute(task));
  }

  /** A pool is full only while its jobs wait, and whoever began those goes on with the queue. */
  private boolean runNext(Queue<Job> queue) {
    Optional<Job> next =
        queue.stream().filter(job -> job.pool.freeThreads() > 0).findFirst();
    next.ifPresent(job -> {
      queue.remove(job);
      job.pool.occupy(job);
    });
    return next.isPresent();
  }

  private void run(Job job) {
    Job outer = running.put(Thread.currentThread(), job);
    try {
      log.step(new NodeStep(log.caller(), NodeStep.Verb.RAN, null, new Event.Blocking()));
      job.work.run();
    } finally {
      running.put(Thread.currentThread(), outer);
    }
  }

  /** A pool of the JDK, as one life of a process sees it. */
  final class Pool implements Executor {
    private final Object real;
    private final EventLoop home = platform.caller();
    private boolean isShutdown;
    private int active;
    private long busyUntilNanos; // at least, if sleeps took time

    private Pool(Object real) {
      this.real = real;
    }

    @Override
    public void execute(Runnable work) {
      checkOpen();
      queueOf(home).add(new Job(this, work));
      soon(home, () -> runNext(queueOf(home)));
    }

    void checkOpen() {
      if (isShutdown()) {
        throw new RejectedExecutionException(this + " is shut down");
      }
    }

    boolean isShutdown() {
      return isShutdown
          || (real instanceof ExecutorService service
              && service.isShutdown()
              && !SHUT_DOWN_BY_A_PROCESS.contains(real));
    }

    boolean isIdle() {
      return active == 0 && queued().findAny().isEmpty();
    }

    /** Precedes the shutdown of the real pool, which the test may look at. */
    void shutdown() {
      if (!isShutdown() && !ForkJoinPool.commonPool().equals(real)) {
        isShutdown = true;
        SHUT_DOWN_BY_A_PROCESS.add(real);
      }
    }

    /** Drops and returns the jobs that would still wait for a thread. */
    List<Runnable> shutdownNow() {
      shutdown();
      if (!isIdle() || busyUntilNanos > platform.world().nowNanos()) {
        warnings.warn("shutdownNow at " + Call.line() + " would interrupt a job, but in a simulated"
            + " world each job runs to its end at once: test this stop on an ordinary Vertx");
      }
      List<Job> dropped = queued().skip(Math.max(0, freeThreads())).toList();
      queueOf(home).removeAll(dropped);
      return dropped.stream().map(job -> job.work).toList();
    }

    /** True, with a warning, if its jobs would outlast a wait that began at that time. */
    boolean outlasts(long sinceNanos, long timeoutNanos) {
      boolean isLate = busyUntilNanos - sinceNanos > timeoutNanos;
      if (isLate) {
        busyUntilNanos -= timeoutNanos; // so that a loop of such waits ends
        warnings.warn(
            "awaitTermination at " + Call.line() + " times out, but in a simulated world the"
                + " jobs have run to their end, which can hide lost work: wait longer than they sleep");
      }
      return isLate;
    }

    private void occupy(Job job) {
      long beginNanos = Math.max(platform.world().nowNanos(), threads() == 1 ? busyUntilNanos : 0);
      active++;
      try {
        run(job);
      } finally {
        active--;
        long endNanos = Math.max(platform.world().nowNanos(), beginNanos + job.sleptNanos);
        busyUntilNanos = Math.max(busyUntilNanos, endNanos);
      }
    }

    private Stream<Job> queued() {
      return queueOf(home).stream().filter(job -> job.pool.equals(this));
    }

    private int freeThreads() {
      return threads() - active;
    }

    /** The JDK hides its executors with a single thread in wrappers. */
    private int threads() {
      if (real instanceof ThreadPoolExecutor pool) {
        return pool.getMaximumPoolSize();
      }
      String type = real.getClass().getSimpleName();
      return type.matches(".+DelegatedExecutorService|DelegatedScheduled.*")
          ? 1
          : Integer.MAX_VALUE;
    }

    @Override
    public String toString() {
      return real.getClass().getName();
    }
  }
}
