package dev.understudy.notebook.internal.shell;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import jdk.jshell.execution.DirectExecutionControl;

/**
 * Runs the code of cells for JShell. Unlike the JDK's local control it waits only for the code
 * itself, and not for threads that the code has started: an event loop outlives the cell that
 * created it.
 */
public final class CellControl extends DirectExecutionControl {
  /** How long code that handles interrupts may take to end. */
  private static final Duration POLITE = Duration.ofMillis(100);
  /**
   * How long code with stop checks in its loops may take to end, on a busy machine too. After this, only a library call
   * that ignores interrupts can still be running.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** The reasons why a cell was stopped. */
  public enum Cut {
    NO,
    INTERRUPTED,
    TIMED_OUT
  }

  private final CellLoader classes;
  private final ThreadGroup group = new ThreadGroup("cells");
  private CellThread thread;
  private Object lastValue;
  private Runnable beforeSnippet = () -> {};
  private long deadlineNanos;
  private volatile CompletableFuture<Cut> cut = CompletableFuture.completedFuture(Cut.NO);
  private boolean isStillRunning;

  public CellControl(CellLoader classes) {
    super(classes);
    this.classes = classes;
  }

  /** Begins a cell. All code until {@link #endCell()} belongs to it, and shares this time limit. */
  public void beginCell(Duration limit) {
    deadlineNanos = System.nanoTime() + limit.toNanos();
    isStillRunning = false;
    cut = new CompletableFuture<>();
  }

  /** Ends a cell, and returns why it was stopped, if it was. */
  public Cut endCell() {
    cut.complete(Cut.NO);
    return cut.join();
  }

  /** True if the cell was stopped, so that no more of its code may run. */
  public boolean isCut() {
    return cut.isDone();
  }

  /** True if the code could not be stopped and is still running in an abandoned thread. */
  public boolean isStillRunning() {
    return isStillRunning;
  }

  /** Stops the running cell; does nothing between cells. Any thread may call this. */
  public void interruptCell() {
    cut.complete(Cut.INTERRUPTED);
  }

  /** The value of the last snippet: the object itself, not its text. */
  Object lastValue() {
    return lastValue;
  }

  /** The variables that have lost their values since the last call. */
  List<String> takeLostValues() {
    return classes.takeLostValues();
  }

  /** True for the thread that runs cells, false for threads that cells have started. */
  public boolean isWaitingForCells(Thread candidate) {
    return candidate == thread;
  }

  /** The group of all threads that cells have started. */
  public ThreadGroup group() {
    return group;
  }

  /**
   * Runs code on the cell's thread, within the cell's time limit.
   *
   * @throws StoppedException if the cell was stopped
   * @throws InvocationTargetException with the exception of the code as its cause
   */
  public Object call(Callable<?> code) throws Exception {
    if (isCut()) {
      throw new StoppedException();
    }
    if (thread == null) {
      thread = new CellThread(group, classes);
    }
    CompletableFuture<Object> done = thread.submit(code);
    try {
      CompletableFuture.anyOf(done, cut)
          .get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException late) {
      cut.complete(Cut.TIMED_OUT);
    } catch (ExecutionException failed) {
      throw new InvocationTargetException(failed.getCause());
    }
    if (isCut()) {
      StoppedException stopped = new StoppedException();
      stopped.setStackTrace(thread.getStackTrace()); // shows where the code was
      stop(done);
      throw stopped;
    }
    return done.join();
  }

  private void stop(CompletableFuture<Object> running) throws InterruptedException {
    thread.interrupt();
    if (!ends(running, POLITE)) {
      thread.cut();
      thread.interrupt(); // again, because code that had not started missed the first one
      if (!ends(running, PATIENCE)) {
        isStillRunning = true;
        thread.retire();
        thread = null;
      }
    }
  }

  private static boolean ends(CompletableFuture<Object> running, Duration within)
      throws InterruptedException {
    try {
      running.get(within.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException cutOff) {
      return true;
    } catch (TimeoutException late) {
      return false;
    }
  }

  /** Sets what runs on JShell's thread when a snippet is compiled and about to run. */
  public void beforeSnippet(Runnable action) {
    beforeSnippet = action;
  }

  @Override
  protected String invoke(Method snippet) throws Exception {
    lastValue = null;
    beforeSnippet.run();
    try {
      lastValue = call(() -> invokeDirectly(snippet));
    } catch (InvocationTargetException failure) {
      if (failure.getCause() instanceof InvocationTargetException thrownByCell) {
        throw thrownByCell;
      }
      throw failure;
    }
    return ""; // never the value's own toString: it may be slow, and it would run outside the
    // cell's thread
  }

  private static Object invokeDirectly(Method snippet) throws ReflectiveOperationException {
    return snippet.invoke(null);
  }

  @Override
  public void stop() {
    interruptCell();
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.retire();
    }
  }
}
