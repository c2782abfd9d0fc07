package dev.understudy.notebook.internal.shell;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The thread that runs all cells, one after the other, so that thread-locals keep their values from
 * cell to cell. If its code cannot be stopped, the thread is abandoned and replaced with a new one.
 */
public final class CellThread extends Thread {
  private final BlockingQueue<Runnable> work = new LinkedBlockingQueue<>();
  private volatile boolean isCut;
  private volatile boolean isRetired;

  CellThread(ThreadGroup group, ClassLoader classes) {
    super(group, null, "cell");
    setContextClassLoader(classes);
    start();
  }

  /** Runs code on this thread, and completes the future with its result. */
  CompletableFuture<Object> submit(Callable<?> code) {
    CompletableFuture<Object> done = new CompletableFuture<>();
    // Here and not on the thread itself, because a cut that comes before the code starts must
    // count.
    isCut = false;
    work.add(() -> {
      interrupted(); // clears an interrupt that was meant for the previous code
      try {
        done.complete(code.call());
      } catch (Throwable failure) {
        done.completeExceptionally(failure);
      }
    });
    return done;
  }

  /** True if the running code must end at its next check. */
  public boolean isCut() {
    return isCut;
  }

  /** Ends the running code at its next check. */
  void cut() {
    isCut = true;
  }

  /** Ends the thread when its running code returns, if it ever does. */
  void retire() {
    isRetired = true;
    cut();
    interrupt();
  }

  @Override
  public void run() {
    while (!isRetired) {
      try {
        work.take().run();
      } catch (InterruptedException betweenTwoCells) {
        // by retire(), which also changes the condition of the loop
      }
    }
  }
}
