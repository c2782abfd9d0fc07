package dev.understudy.sockets;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A call that blocks its thread. A shutdown hook waits in virtual time. Other code first runs the
 * work that its node has handed to pools, because no other thread will.
 */
final class Waiting {
  private Waiting() {}

  static Object on(Layer layer, Call call) throws Throwable {
    Object awaited = call.arguments()[0];
    boolean isForTime = call.name().matches("sleep|park.*");
    if (!isForTime) {
      layer.runPooledWork();
    }
    if (layer.processes.isInHook() && !call.name().startsWith("park")) {
      layer.processes.waitInHook(() -> !isForTime && isReady(awaited), takeTimeout(call));
    } else if (layer.isInPooledWork() && call.name().equals("sleep")) {
      layer.onSleepOfPooledWork();
      takeTimeout(call);
    } else if (isForTime) {
      Ambient.await((call.name().equals("sleep") ? "Thread." : "LockSupport.") + call.name());
    } else if (layer.isInPooledWork() && !isReady(awaited)) {
      throw Ambient.noted(new UnsupportedOperationException("the work of an executor waits in "
          + awaited.getClass().getName() + "." + call.name() + ", but it is a task of its node, and"
          + " nothing else runs meanwhile: continue in a callback"));
    }
    return call.proceed();
  }

  private static boolean isReady(Object awaited) {
    return !((awaited instanceof Future<?> future && !future.isDone())
        || (awaited instanceof io.vertx.core.Future<?> ofVertx && !ofVertx.isComplete())
        || (awaited instanceof CountDownLatch latch && latch.getCount() > 0)
        || (awaited instanceof Semaphore semaphore && semaphore.availablePermits() < 1)
        || (awaited instanceof BlockingQueue<?> queue && queue.isEmpty()));
  }

  /** The timeout in nanoseconds. The call keeps none, so that it reports its outcome at once. */
  private static long takeTimeout(Call call) {
    Object[] arguments = call.arguments();
    TimeUnit unit = (TimeUnit) Arrays.stream(arguments)
        .filter(TimeUnit.class::isInstance)
        .findAny()
        .orElse(TimeUnit.MILLISECONDS);
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof Long amount) {
        arguments[i] = 0L;
        return unit.toNanos(amount);
      } else if (arguments[i] instanceof Duration span) {
        arguments[i] = Duration.ZERO;
        return TimeUnit.NANOSECONDS.convert(span);
      }
    }
    return Long.MAX_VALUE;
  }
}
