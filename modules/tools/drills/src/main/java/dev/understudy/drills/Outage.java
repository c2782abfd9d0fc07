package dev.understudy.drills;

import dev.understudy.drills.Subject.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Measures a failure as clients see it. Each client writes one value after the other. It has
 * recovered when a write that began after the failure is acknowledged; a late answer to an earlier
 * write does not count.
 */
final class Outage {
  private static final int WRITERS = 4;
  private static final int WRITES_BEFORE = 50; // by each client, so that there is load
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Subject subject;
  private final Duration patience;
  private final CountDownLatch loaded = new CountDownLatch(WRITERS * WRITES_BEFORE);
  private final CountDownLatch recovered = new CountDownLatch(WRITERS);
  private final Queue<Long> served = new ConcurrentLinkedQueue<>(); // when, in nanoseconds
  private final List<Thread> threads = new ArrayList<>();
  private volatile long failedAt = Long.MAX_VALUE;
  private volatile boolean isOver;
  private String victim;

  Outage(Subject subject) {
    this(subject, PATIENCE);
  }

  /** Creates an outage that is given up if clients are still waiting after this time. */
  Outage(Subject subject, Duration patience) {
    this.subject = subject;
    this.patience = patience;
    for (int i = 0; i < WRITERS; i++) {
      Writer writer = subject.writer(i);
      Thread thread = new Thread(() -> write(writer), "writer " + i);
      thread.setDaemon(true);
      threads.add(thread);
    }
  }

  /**
   * Causes a failure of the leader under load, and returns the longest time in which no client was
   * served. It watches until every client has recovered.
   */
  Duration after(Function<String, Runnable> failure) {
    threads.forEach(Thread::start);
    long at;
    try {
      await(loaded, PATIENCE, "clients cannot write");
      victim = subject.leader();
      Runnable failing = failure.apply(victim);
      at = System.nanoTime();
      failing.run();
      failedAt = System.nanoTime();
      subject.replaceLeader();
      await(recovered, patience, "clients get no answer after the failure");
    } finally {
      isOver = true;
    }
    threads.forEach(Outage::join);
    return longestGap(at, List.copyOf(served));
  }

  /** The longest time from the failure or an acknowledgement to the next one, all in nanoseconds. */
  static Duration longestGap(long failedAt, List<Long> served) {
    long last = failedAt;
    long longest = 0;
    for (long next : served.stream().sorted().toList()) {
      longest = Math.max(longest, next - last);
      last = next;
    }
    return Duration.ofNanos(longest);
  }

  /** The leader that failed. */
  String victim() {
    return victim;
  }

  private void write(Writer writer) {
    boolean isRecovered = false;
    for (long number = 1; !isOver; number++) {
      long began = System.nanoTime();
      if (writer.write(number)) {
        loaded.countDown();
        if (began > failedAt && !isOver) {
          served.add(System.nanoTime());
        }
        if (!isRecovered && began > failedAt) {
          isRecovered = true;
          recovered.countDown();
        }
      }
    }
  }

  /**
   * Polls until there is a result.
   *
   * @throws IllegalStateException after two minutes
   */
  static <T> T awaitSome(String otherwise, Supplier<Optional<T>> look) {
    long began = System.nanoTime();
    Optional<T> found = look.get();
    while (found.isEmpty()) {
      if (System.nanoTime() - began > PATIENCE.toNanos()) {
        throw new IllegalStateException(otherwise);
      }
      LockSupport.parkNanos(LOOK_AGAIN_NANOS);
      found = look.get();
    }
    return found.get();
  }

  /** Clients got no answer in time. */
  static final class InVainException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private InVainException(String message) {
      super(message);
    }
  }

  private static void await(CountDownLatch event, Duration patience, String otherwise) {
    try {
      if (!event.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new InVainException(otherwise + " for " + patience.toSeconds() + " s");
      }
    } catch (InterruptedException hurry) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", hurry);
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException hurry) {
      Thread.currentThread().interrupt();
    }
  }
}
