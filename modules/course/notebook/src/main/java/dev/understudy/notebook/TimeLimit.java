package dev.understudy.notebook;

import dev.understudy.notebook.internal.shell.CellControl;
import dev.understudy.notebook.internal.shell.CellLoader;
import dev.understudy.notebook.internal.shell.CellWeaver;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import jdk.jshell.spi.ExecutionControl.StoppedException;

/** Runs a learner's code like a cell: on a thread of its own, and stopped if it does not end. */
public final class TimeLimit implements AutoCloseable {
  private final CellControl control =
      new CellControl(new CellLoader(TimeLimit.class.getClassLoader()));

  /** Rewrites a class file, so that its loops can be stopped and {@code System.exit} throws. */
  public static byte[] stoppable(byte[] classFile) {
    return CellWeaver.weave(classFile);
  }

  /**
   * Runs code and returns its result. Allows one call at a time.
   *
   * @throws TimeoutException if the code was stopped; its stack trace is that of the code
   * @throws ExecutionException with what the code threw as its cause
   */
  @SuppressWarnings("unchecked") // the control returns what the code returned
  public <T> T call(Duration limit, Callable<T> code) throws TimeoutException, ExecutionException {
    control.beginCell(limit);
    try {
      return (T) control.call(code);
    } catch (StoppedException stopped) {
      TimeoutException late = new TimeoutException("stopped after " + limit.toSeconds() + " s");
      late.setStackTrace(stopped.getStackTrace());
      throw late;
    } catch (InvocationTargetException thrown) {
      throw new ExecutionException(thrown.getCause());
    } catch (Exception interrupted) {
      Thread.currentThread().interrupt();
      throw new ExecutionException(interrupted);
    } finally {
      control.endCell();
    }
  }

  @Override
  public void close() {
    control.close();
  }
}
