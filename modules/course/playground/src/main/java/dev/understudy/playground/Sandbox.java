package dev.understudy.playground;

import dev.understudy.notebook.TimeLimit;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Runs code that may throw or never end, and puts what went wrong into words. It does not restrict the code. */
final class Sandbox implements AutoCloseable {
  private final TimeLimit thread = new TimeLimit();
  private final Duration limit;

  Sandbox(Duration limit) {
    this.limit = limit;
  }

  /** Returns the code's result, or throws an {@link IllegalArgumentException} with a message for the page. */
  <T> T call(Callable<T> code) {
    try {
      return thread.call(limit, code);
    } catch (TimeoutException late) {
      throw new IllegalArgumentException(
          "The run was " + late.getMessage() + Verdict.place(late)
              + ". Look for an endless loop or a blocking call. On a slow machine, raise --timeout.",
          late);
    } catch (ExecutionException failed) {
      Throwable cause = failed.getCause();
      throw new IllegalArgumentException(
          cause instanceof IllegalArgumentException
              ? cause.getMessage() + Verdict.place(cause)
              : Verdict.of(cause, Duration.ZERO).words(),
          failed);
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
