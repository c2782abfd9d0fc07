package dev.understudy.sim;

import io.netty.util.concurrent.GlobalEventExecutor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.BlockingQueue;

/**
 * Refuses {@code Future.timeout} on a future without a context. Vert.x would wait for it on a real
 * thread that the whole JVM shares, so in a simulated world the timeout would never come.
 */
final class RealTimers {
  private static final ThreadLocal<TurnedLoop> RUNNING = new ThreadLocal<>();

  static {
    GlobalEventExecutor shared = GlobalEventExecutor.INSTANCE;
    try {
      Field queue = GlobalEventExecutor.class.getDeclaredField("taskQueue");
      queue.setAccessible(true);
      queue.set(shared, guarded((BlockingQueue<?>) queue.get(shared)));
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException(
          "this version of Netty stores its timers in another way", changed);
    }
  }

  private RealTimers() {}

  /** Sets the loop whose task this thread now runs in virtual time; null for none. */
  static void running(TurnedLoop loop) {
    RUNNING.set(loop);
  }

  /** The loop whose task this thread runs, or null. */
  static TurnedLoop running() {
    return RUNNING.get();
  }

  /**
   * The same queue, but verticles in virtual time cannot add tasks to it. It has to be the same,
   * because the real thread may already be waiting on it: with a new queue it would miss all later
   * tasks, and no Vert.x of this JVM could be closed.
   */
  static BlockingQueue<?> guarded(BlockingQueue<?> queue) {
    InvocationHandler guard = (guarded, method, arguments) -> {
      if (method.getName().equals("add") && running() != null) {
        throw Refusal.realTimer();
      }
      try {
        return method.invoke(queue, arguments);
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    };
    Class<?>[] types = {BlockingQueue.class};
    return (BlockingQueue<?>)
        Proxy.newProxyInstance(RealTimers.class.getClassLoader(), types, guard);
  }
}
