package dev.understudy.sockets.internal.process;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * A call that blocks its thread. A shutdown hook waits in virtual time. All other code is a task of
 * its node, and nothing else in the world runs until it ends. So it first runs the work that its
 * node has handed to pools. If that does not end the wait, only {@link RealWaits} can.
 */
final class Waiting {
  private final SimulatedJvm jvm;

  Waiting(SimulatedJvm jvm) {
    this.jvm = jvm;
  }

  Object on(Call call) throws Throwable {
    Object awaited = call.receiver();
    if (call.isOnLock()) { // gives no job a turn: libraries take locks everywhere
      return Readiness.of(call) == Readiness.READY ? call.proceed() : inRealTime(call);
    } else if (call.name().equals("sleep")) {
      return sleep(call);
    } else if (call.name().equals("parkNanos") || call.name().equals("parkUntil")) {
      jvm.onRealDelay("LockSupport." + call.name(), false);
      return call.proceed();
    } else if (awaited instanceof io.vertx.core.Future<?> future
        && !future.isComplete()
        && jvm.isOnEventLoop()) {
      String ofVertx = "Cannot be called on a Vert.x event-loop thread";
      jvm.warnings.warn(
          "await at " + Call.line() + " fails with '" + ofVertx + "': continue in a callback");
      throw new IllegalStateException(ofVertx);
    } else if (JobPools.isPool(awaited) && call.name().matches("awaitTermination|close")) {
      return awaitEnd(jvm.pools.inPlaceOf(awaited), call);
    } else if (call.name().matches("(put|offer).*") && Readiness.of(call) == Readiness.READY) {
      return call.proceed(); // a producer gives no job a turn
    }
    jvm.pools.runQueued();
    Readiness readiness = Readiness.of(call);
    if (jvm.processes.isInHook()
        && readiness != Readiness.UNKNOWN
        && !(awaited instanceof Thread)) {
      if (readiness == Readiness.NOT_YET) {
        jvm.exits.onHookWaits();
      }
      jvm.processes.waitInHook(() -> Readiness.of(call) == Readiness.READY, call.timeoutNanos());
      return call.proceedAtOnce();
    }
    return readiness == Readiness.READY ? call.proceed() : inRealTime(call);
  }

  private Object inRealTime(Call call) throws Throwable {
    if (call.timeoutNanos() <= 0 || Readiness.mayBeLazy(call.receiver())) {
      return call.proceed();
    } else if (call.timeoutNanos() < Long.MAX_VALUE && mayTimeOut(call)) {
      jvm.onRealDelay(call.type().parameterType(0).getSimpleName() + "." + call.name(), true);
      return jvm.realWaits.sleep(call);
    }
    return jvm.realWaits.awaitOrRefuse(call);
  }

  /**
   * A timeout can be true, as at a full bulkhead. It is likely false for a future, and for a pool's
   * job that waits for a signal: the wait itself holds up the code that would end it.
   */
  private boolean mayTimeOut(Call call) {
    Object awaited = call.receiver();
    boolean isForSignal = awaited instanceof CountDownLatch
        || awaited instanceof Semaphore
        || call.name().startsWith("poll");
    return !(awaited instanceof Future
        || awaited instanceof io.vertx.core.Future
        || (isForSignal && jvm.pools.isInPool()));
  }

  private Object sleep(Call call) throws Throwable {
    if (jvm.processes.isInHook()) {
      jvm.processes.waitInHook(() -> false, call.timeoutNanos());
      return call.proceedAtOnce();
    } else if (jvm.pools.isInPool()) {
      jvm.pools.onSkippedSleep(call.timeoutNanos());
    } else {
      jvm.onRealDelay("Thread.sleep", true);
    }
    return jvm.realWaits.sleep(call);
  }

  private Object awaitEnd(JobPools.Pool pool, Call call) throws Throwable {
    long sinceNanos = jvm.platform.world().nowNanos();
    if (call.name().equals("close")) {
      pool.shutdown();
    }
    jvm.pools.runQueued();
    if (jvm.processes.isInHook()) {
      jvm.processes.waitInHook(pool::isIdle, call.timeoutNanos());
    }
    if (call.name().equals("close")) {
      return call.proceed();
    } else if (!pool.isShutdown() || !pool.isIdle()) {
      jvm.realWaits.onFutileWait();
      return false;
    }
    return !pool.outlasts(sinceNanos, call.timeoutNanos())
        && (((ExecutorService) call.receiver()).isTerminated()
            || (boolean) jvm.realWaits.sleep(call));
  }
}
