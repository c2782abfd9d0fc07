package dev.understudy.cluster.internal.world;

import io.vertx.core.Context;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The callbacks of callers that the event loops are running at this moment. A future is complete
 * before its callbacks have run, so a wait that finds it complete could miss their exception.
 */
final class LocalCallbacks {
  private static final Duration MAX_WAIT = Duration.ofSeconds(3); // one may wait for the waiter

  /** A loop holds its lock while it runs callbacks. */
  private final Map<Thread, Lock> loops = new ConcurrentHashMap<>();

  /** Completes a caller's promise, which runs its callbacks. */
  <T> T run(Supplier<T> completion) {
    if (!Context.isOnEventLoopThread()) {
      return completion.get();
    }
    Lock running = loops.computeIfAbsent(Thread.currentThread(), loop -> new ReentrantLock(true));
    running.lock();
    try {
      return completion.get();
    } finally {
      running.unlock();
    }
  }

  /** Waits until the callbacks that are running now have returned. */
  void awaitRunning() {
    try {
      for (Lock running : loops.values()) {
        if (running.tryLock(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
          running.unlock();
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt(); // for the next wait, because this one has its result
    }
  }
}
