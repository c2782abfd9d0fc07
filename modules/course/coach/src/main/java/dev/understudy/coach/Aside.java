package dev.understudy.coach;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A thread for a learner's tests on a broken subject. If one of them does not end, the {@link
 * Watchdog} abandons this thread and the suite goes on. Without a watchdog, as under a debugger, it
 * has all the time it wants.
 */
final class Aside extends Thread {
  /** The subject carries a right one along, so only half of the time is the learner's. */
  private static final int SLOWDOWN = 2;

  private final Runnable tests;
  private final String className;
  private final boolean isCharged;
  private final CompletableFuture<Optional<String>> end = new CompletableFuture<>();
  private volatile boolean isAbandoned;

  // Only the watchdog uses these.
  private long progress = -1;
  private long beforeNanos;
  private long computedNanos; // in the current test or try
  private long waitedNanos;

  /** Creates the thread. The time of one that is not charged does not count against the limit. */
  Aside(Runnable tests, String className, boolean isCharged) {
    super("tests");
    this.tests = tests;
    this.className = className;
    this.isCharged = isCharged;
    setDaemon(true);
  }

  /** True if nobody waits for the calling thread any more. */
  static boolean isAbandoned() {
    return currentThread() instanceof Aside aside && aside.isAbandoned;
  }

  /** Runs the tests, and returns why they did not end; empty if they did. */
  Optional<String> await() {
    Search search = Search.current();
    search.aside = Optional.of(this);
    try {
      start();
      return end.join();
    } finally {
      search.aside = Optional.empty();
    }
  }

  @Override
  public void run() {
    try {
      tests.run();
      end.complete(Optional.empty());
    } catch (OutOfMemoryError full) {
      end.complete(Optional.of("it used up the memory; look for an infinite loop"));
    } catch (Throwable broken) { // anything, or the suite would wait indefinitely
      end.completeExceptionally(broken);
    }
  }

  /**
   * Abandons this thread if one test or try has computed or waited for too long.
   *
   * @param tick the time since the watchdog's last look
   * @return the nanoseconds to charge, which never include those of an abandoned test
   */
  long look(long progressNow, Duration tick, Duration maxComputing, Duration maxWaiting) {
    long chargedNanos = 0;
    if (progress != progressNow) {
      progress = progressNow;
      chargedNanos = computedNanos + waitedNanos;
      computedNanos = 0;
      waitedNanos = 0;
    }
    long nanos =
        Math.max(beforeNanos, ManagementFactory.getThreadMXBean().getThreadCpuTime(threadId()));
    computedNanos += (nanos - beforeNanos) / SLOWDOWN;
    beforeNanos = nanos;
    waitedNanos += getState() == State.RUNNABLE ? 0 : tick.toNanos();
    if (computedNanos >= maxComputing.toNanos() || waitedNanos >= maxWaiting.toNanos()) {
      String place = Failures.place(getStackTrace(), className);
      isAbandoned = true;
      end.complete(Optional.of("it does not end, and so catches nothing; limit the loop or the wait"
          + (place.isEmpty() ? "" : " at " + place)));
      interrupt();
    }
    return isCharged ? chargedNanos : 0;
  }
}
