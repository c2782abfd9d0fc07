package dev.understudy.sockets.internal.process;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;

/** Whether a call that waits would return at once. */
enum Readiness {
  READY,
  NOT_YET,

  /** Only the call itself can find out, because another thread must meet or wake its caller. */
  UNKNOWN;

  static Readiness of(Call call) {
    Object awaited = call.receiver();
    if (List.of("wait", "park", "transfer", "exchange").contains(call.name())
        || awaited instanceof Condition
        || awaited instanceof SynchronousQueue) {
      return UNKNOWN;
    }
    return isReady(awaited, call) ? READY : NOT_YET;
  }

  /** True for a future such as a stand-in, which may compute its result only when it is asked. */
  static boolean mayBeLazy(Object awaited) {
    return awaited instanceof Future
        && !(awaited instanceof CompletableFuture
            || awaited instanceof FutureTask
            || awaited instanceof ForkJoinTask
            || awaited instanceof io.netty.util.concurrent.Future);
  }

  private static boolean isReady(Object awaited, Call call) {
    if (call.isOnLock()) {
      return isFree(awaited, call.name());
    } else if (awaited instanceof Semaphore semaphore) {
      int permits = call.type().parameterList().indexOf(int.class);
      return semaphore.availablePermits() >= (permits < 0 ? 1 : (int) call.arguments()[permits]);
    } else if (awaited instanceof BlockingQueue<?> queue) {
      return call.name().matches("(put|offer).*")
          ? queue.remainingCapacity() > 0
          : !queue.isEmpty()
              && !(queue instanceof DelayQueue<?> due
                  && due.peek().getDelay(TimeUnit.NANOSECONDS) > 0);
    }
    return !((awaited instanceof Future<?> future && !future.isDone())
        || (awaited instanceof io.vertx.core.Future<?> ofVertx && !ofVertx.isComplete())
        || (awaited instanceof CountDownLatch latch && latch.getCount() > 0)
        || (awaited instanceof CyclicBarrier all && all.getNumberWaiting() < all.getParties() - 1)
        || (awaited instanceof Phaser phaser && phaser.getUnarrivedParties() > 1)
        || (awaited instanceof Thread thread && thread.isAlive()));
  }

  /** A lock from outside the JDK counts as free: the agent sees the waits in its own code. */
  private static boolean isFree(Object awaited, String method) {
    if (awaited instanceof StampedLock lock) {
      return !lock.isWriteLocked() && (!lock.isReadLocked() || method.matches("(read|tryRead).*"));
    } else if (awaited instanceof ReentrantLock lock) {
      return !lock.isLocked() || lock.isHeldByCurrentThread();
    } else if (awaited instanceof Lock lock && lock.getClass().getClassLoader() == null) {
      if (!lock.tryLock()) {
        return false;
      }
      lock.unlock();
    }
    return true;
  }
}
