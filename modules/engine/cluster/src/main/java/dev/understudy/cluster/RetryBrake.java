package dev.understudy.cluster;

import dev.understudy.cluster.internal.CallerCode;
import io.vertx.core.Vertx;
import java.time.Duration;

/**
 * Recognizes code that calls an ended node again after each refusal. If every refusal came at once,
 * that loop would overflow its stack or occupy its event loop. Any thread may use this class.
 */
final class RetryBrake {
  /** How long each further refusal takes. */
  static final Duration PAUSE = Duration.ofSeconds(1);

  private static final int MAX_FRAMES = 128; // of futures; a retry adds between three and ten
  private static final int MAX_PER_SECOND = 1000; // from tasks of Vert.x

  private boolean hasSeenLoop;
  private long second;
  private int inThisSecond;

  /** Counts a call that is refused, and returns whether the refusal must wait. */
  synchronized boolean holdsBack(long nowNanos) {
    boolean isInTask = Vertx.currentContext() != null;
    long frames = framesOfFutures();
    if (isInTask && !CallerCode.hearsOfEnd()) {
      long now = Duration.ofNanos(nowNanos).toSeconds();
      inThisSecond = now == second ? inThisSecond + 1 : 1;
      second = now;
    }
    hasSeenLoop |= frames > MAX_FRAMES || inThisSecond > MAX_PER_SECOND;
    return hasSeenLoop && (isInTask || frames > 0);
  }

  /** True if this thread is within a long chain of callbacks, each of which has run the next. */
  static boolean isRecursing() {
    return framesOfFutures() > MAX_FRAMES;
  }

  private static long framesOfFutures() {
    return StackWalker.getInstance()
        .walk(frames -> frames
            .map(StackWalker.StackFrame::getClassName)
            .filter(name -> name.startsWith("io.vertx.core.impl.future.")
                || name.equals("java.util.concurrent.CompletableFuture"))
            .count());
  }
}
