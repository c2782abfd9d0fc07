package dev.understudy.sockets.internal.process;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;

/**
 * A wait that nothing in the world can end. A real thread still may, if the test allows blocking
 * code, and no call tells whether one will. So such a wait gets a limited real time. Any other is
 * refused at once, but for a lock: a thread outside the world may hold it for a moment.
 */
final class RealWaits {
  private static final int MAX_FUTILE_WAITS = 1000;
  private static final Duration FOR_A_KNOWN_THREAD = Duration.ofSeconds(30);
  private static final Duration FOR_A_POSSIBLE_THREAD = Duration.ofSeconds(2);

  /** How long each line has waited in vain. A search would otherwise do so in each run. */
  private static final Map<String, Duration> FUTILE_LINES = new ConcurrentHashMap<>();

  boolean knowsOfThreads;
  private final SimulatedJvm jvm;

  // Of the task or job that has waited last.
  private Object waiter;
  private long sleptNanos;
  private int futileWaits;

  RealWaits(SimulatedJvm jvm) {
    this.jvm = jvm;
  }

  /** Makes a call that may time out. Those of one task share the limit, and then take no time. */
  Object sleep(Call call) throws Throwable {
    noteWaiter();
    long leftNanos = limitNanos(call) - sleptNanos;
    long beginNanos = System.nanoTime();
    try {
      if (leftNanos <= 0) {
        onFutileWait();
      } else {
        return within(leftNanos, call);
      }
    } catch (Expired expired) {
      // the rest takes no time
    } finally {
      sleptNanos += System.nanoTime() - beginNanos;
    }
    // For these two, a timeout of 0 means none.
    boolean isEndless = call.name().matches("wait|join") && call.type().returnType() == void.class;
    return isEndless ? null : call.proceedAtOnce();
  }

  Object awaitOrRefuse(Call call) throws Throwable {
    long limitNanos = limitNanos(call);
    boolean isUnknown = Readiness.of(call) == Readiness.UNKNOWN;
    if (knowsOfThreads && call.timeoutNanos() < limitNanos) {
      jvm.onRealDelay(call.name(), true); // its timeout may be a true one
      return sleep(call);
    } else if (isUnknown && limitNanos > 0) {
      try {
        return within(limitNanos, call);
      } catch (Expired expired) {
        throw refusal(call);
      }
    }
    long endNanos = System.nanoTime() + Math.min(limitNanos, call.timeoutNanos());
    while (Readiness.of(call) != Readiness.READY) {
      if (System.nanoTime() - endNanos >= 0) {
        throw refusal(call);
      }
      LockSupport.parkNanos(100_000);
    }
    return call.proceed();
  }

  /** Ends a loop that would never return to the world, with an error, which such loops seldom catch. */
  void onFutileWait() {
    noteWaiter();
    if (++futileWaits >= MAX_FUTILE_WAITS) {
      throw SimulatedJvm.noted(new AssertionError(who() + " has slept " + MAX_FUTILE_WAITS
          + " times at "
          + futileLine(allowance())
          + ", but it is a task of its node, and nothing else runs until it ends:"
          + " repeat it with a timer"));
    }
  }

  private RuntimeException refusal(Call call) {
    onFutileWait();
    String type = call.name().equals("park")
        ? "LockSupport"
        : call.type().parameterType(0).getName();
    return SimulatedJvm.noted(new UnsupportedOperationException(who() + " waits in " + type + "."
        + call.name() + " at " + futileLine(allowance(call))
        + ", but it is a task of its node, and nothing else runs"
        + " meanwhile: continue in a callback"));
  }

  private String who() {
    return jvm.pools.isInPool() ? "the work of an executor" : "code";
  }

  private String futileLine(Duration spent) {
    String line = Call.line();
    FUTILE_LINES.merge(line, spent, (old, now) -> old.compareTo(now) > 0 ? old : now);
    return line;
  }

  private Duration allowance(Call call) {
    return call.isOnLock() && !knowsOfThreads ? FOR_A_POSSIBLE_THREAD : allowance();
  }

  private Duration allowance() {
    if (knowsOfThreads) {
      return FOR_A_KNOWN_THREAD;
    }
    boolean mayBlock = jvm.platform.allowsBlockingCode()
        || jvm.processes.isInHook()
        || Initializers.running().isPresent();
    return mayBlock && !jvm.pools.isInPool() ? FOR_A_POSSIBLE_THREAD : Duration.ZERO;
  }

  private long limitNanos(Call call) {
    if (jvm.pools.isInPool() && call.name().equals("sleep")) {
      return 0;
    }
    Duration allowance = allowance(call);
    Duration spent = FUTILE_LINES.getOrDefault(Call.line(), Duration.ZERO);
    return spent.compareTo(allowance) < 0 ? allowance.toNanos() : 0;
  }

  private void noteWaiter() {
    Object now =
        jvm.pools.isInBlockingCode() ? jvm.pools.job() : jvm.platform.world().tasks();
    if (!now.equals(waiter)) {
      waiter = now;
      sleptNanos = 0;
      futileWaits = 0;
    }
  }

  /** Makes the call, and interrupts it when the time is up. */
  @SuppressWarnings("WaitNotInLoop") // the caller has the loop
  private static Object within(long nanos, Call call) throws Throwable {
    if (call.timeoutNanos() <= nanos) {
      return call.proceed();
    }
    CompletableFuture<Void> alarm = new CompletableFuture<>();
    CompletableFuture<Void> interrupt = alarm.thenRun(Thread.currentThread()::interrupt);
    var _ = alarm.completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS);
    Object result = null;
    Throwable thrown = null;
    try {
      if (call.name().equals("awaitUninterruptibly")) {
        ((Condition) call.receiver()).await();
      } else {
        result = call.proceed();
      }
    } catch (Throwable failure) {
      thrown = failure;
    }
    if (!alarm.cancel(false)) {
      interrupt.join();
      Thread.interrupted(); // it is not meant for the world
      throw new Expired();
    } else if (thrown != null) {
      throw thrown;
    }
    return result;
  }

  private static final class Expired extends Exception {
    private static final long serialVersionUID = 1;
  }
}
