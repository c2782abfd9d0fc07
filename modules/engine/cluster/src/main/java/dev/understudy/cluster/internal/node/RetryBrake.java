package dev.understudy.cluster.internal.node;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;

/**
 * Delays some refusals of an ended node. If every refusal came at once, code that calls again after
 * each would overflow its stack or occupy its event loop. Any thread may use this class.
 */
final class RetryBrake {
  private static final Duration VIRTUAL_PAUSE = Duration.ofSeconds(1);
  private static final Duration REAL_PAUSE =
      Duration.ofMillis(100); // somebody may wait for the end
  private static final Duration REACTION = Duration.ofMillis(10); // from a refusal to its retry
  private static final int MAX_NESTED = 50; // callbacks, each of which has called again
  private static final int MAX_FRAMES = 256; // of futures, for each callback
  private static final int MAX_PER_SECOND = 1000; // from new tasks of Vert.x

  private long retryUntilNanos = -1; // a call up to then follows a refusal that was delayed
  private long second;
  private int inThisSecond;

  /** Returns true if it has taken over this refusal, and false if that may come at once. */
  boolean delays(Runnable refusal, NodeWorld world) {
    Stack stack = Stack.ofThisThread();
    if (world.hasTimeEnded() && stack.isLoop()) {
      return true; // its pause never ends
    } else if (!world.hasTimeEnded() && isRetry(stack, world.nowNanos())) {
      world.afterEvenIfClosed(world.isSimulated() ? VIRTUAL_PAUSE : REAL_PAUSE, () -> {
        expectRetry(world.nowNanos());
        refusal.run();
      });
      return true;
    } else if (stack.isLongChain()) {
      world.afterEvenIfClosed(Duration.ZERO, refusal); // it ends by itself, but needs a new stack
      return true;
    }
    return false;
  }

  /** True within many callbacks, each of which has made the call that has run the next. */
  static boolean isInLoop() {
    return Stack.ofThisThread().isLoop();
  }

  private synchronized void expectRetry(long nowNanos) {
    retryUntilNanos = nowNanos + REACTION.toNanos();
  }

  private synchronized boolean isRetry(Stack stack, long nowNanos) {
    if (stack.frames() > 0) {
      return stack.isLoop() || nowNanos <= retryUntilNanos;
    } else if (Vertx.currentContext() == null) {
      return false; // the thread is the caller's own
    }
    long now = Duration.ofNanos(nowNanos).toSeconds();
    inThisSecond = now == second ? inThisSecond + 1 : 1;
    second = now;
    return inThisSecond > MAX_PER_SECOND || nowNanos <= retryUntilNanos;
  }

  /** How many frames of a stack belong to futures, and how many callbacks these are running. */
  private record Stack(int frames, int callbacks) {
    static Stack ofThisThread() {
      List<String> classes = StackWalker.getInstance()
          .walk(all -> all.map(StackWalker.StackFrame::getClassName).toList());
      int frames = 0;
      int callbacks = 0;
      for (int i = 1; i < classes.size(); i++) {
        if (isOfFuture(classes.get(i))) {
          String called = classes.get(i - 1);
          frames++;
          if (!isOfFuture(called) && !called.startsWith(ObservedPromises.class.getName())) {
            callbacks++;
          }
        }
      }
      return new Stack(frames, callbacks);
    }

    private static boolean isOfFuture(String name) {
      return name.startsWith("io.vertx.core.impl.future.")
          || name.equals("io.vertx.core.Future")
          || name.startsWith("java.util.concurrent.CompletableFuture");
    }

    boolean isLoop() {
      return callbacks > MAX_NESTED;
    }

    /** True in a chain that was built in advance, whose callbacks return before the next runs. */
    boolean isLongChain() {
      return frames > MAX_FRAMES * callbacks;
    }
  }
}
