package dev.understudy.lab.cli;

import dev.understudy.launch.internal.LogLine;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Ends everything that is under way when the user interrupts this process or the system asks it to
 * terminate. The process then exits with {@link Exit#INTERRUPTED}, whatever the signal was.
 */
public final class Interruption {
  private final Deque<Runnable> undone = new ArrayDeque<>();
  private final CountDownLatch begun = new CountDownLatch(1);
  private final Console console;
  private boolean armed = true;

  /** Creates one that only {@link #interrupt()} triggers. */
  public Interruption(Console console) {
    this.console = console;
  }

  /** Creates one that signals to this process trigger. */
  public static Interruption ofThisProcess(Console console) {
    Interruption interruption = new Interruption(console);
    Runtime.getRuntime().addShutdownHook(new Thread(interruption::onShutdown, "interruption"));
    return interruption;
  }

  /** Something under way that an interruption has to end. */
  public interface Duty {
    /**
     * Reports that it has ended by itself. This has no effect during an interruption, which may be
     * the reason for the end.
     */
    void done();
  }

  /**
   * Registers an action that ends something when an interruption comes. The last registered one
   * runs first.
   */
  public synchronized Duty duty(Runnable end) {
    undone.push(end);
    return () -> {
      synchronized (this) {
        if (begun.getCount() > 0) {
          undone.remove(end);
        }
      }
    };
  }

  /** Switches interruptions off, because the program is ending by itself. */
  public synchronized void disarm() {
    armed = false;
  }

  /** Ends everything that is registered. */
  public void interrupt() {
    begun.countDown();
    for (Runnable end = next(); end != null; end = next()) {
      try {
        end.run();
      } catch (RuntimeException failure) {
        console.tell(LogLine.complaint(failure.getMessage())); // the others must still be ended
      }
    }
  }

  /**
   * Stops the caller if an interruption is under way. Waits a moment first: a child process also
   * receives Ctrl-C, and its failure may be the first sign of it.
   *
   * @throws InterruptedException if so
   */
  public void check() throws InterruptedException {
    if (begun.await(300, TimeUnit.MILLISECONDS)) {
      throw new InterruptedException("interrupted by the user");
    }
  }

  private synchronized Runnable next() {
    return undone.poll();
  }

  private synchronized boolean isArmed() {
    return armed;
  }

  private void onShutdown() {
    if (isArmed()) {
      interrupt();
      Runtime.getRuntime().halt(Exit.INTERRUPTED);
    }
  }
}
