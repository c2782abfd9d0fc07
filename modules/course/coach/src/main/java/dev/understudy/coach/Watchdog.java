package dev.understudy.coach;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Watches the thread of a suite, and tells a call that does not return from work that is only slow.
 * It counts the time in which that thread computes or blocks: waiting for a free core costs no points.
 */
final class Watchdog {
  private static final Duration MAX_CALL = Duration.ofSeconds(4);
  private static final Duration TICK = Duration.ofMillis(200);
  private static final int MAX_TICKS_ASLEEP = 10;
  private static final int WAITS_PER_LIMIT = 4; // a learner's test may have a timeout of its own
  private static final String ASLEEP = "your code sleeps or waits, but no time passes and no"
      + " message arrives until it returns. Continue in a timer (setTimer) or a callback instead";
  private static final String SLOW = "it makes progress, but too slowly. Look for work that grows"
      + " with each event, such as copying, sending or saving all data again, and for"
      + " nodes that answer each other without end";
  private static final String COMPUTING = "your code was computing at this line, in one long call"
      + " or in many short ones. Look for work that it need not repeat";
  private static final String AFTER_FAILURE = "an earlier test has failed, and the same mistake may"
      + " keep this one busy. Correct that first";

  /** It stays the same for as long as one call of the learner's code lasts. */
  private record Call(long progress, List<StackTraceElement> callers) {}

  private final Thread judged;
  private final Order order;
  private final Search search;
  private final Testimony testimony;
  private int ticksInCall;

  Watchdog(Thread judged, Order order, Search search, Testimony testimony) {
    this.judged = judged;
    this.order = order;
    this.search = search;
    this.testimony = testimony;
  }

  /** Waits until the thread must be stopped, and says why. */
  String awaitLimit() throws InterruptedException {
    Duration limit = Duration.ofMillis(order.limitMillis());
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long beforeNanos = threads.getThreadCpuTime(judged.threadId());
    Optional<RunName> run = Optional.empty();
    Call call = call();
    long callNanos = 0;
    int ticksAsleep = 0;
    for (long usedNanos = 0; usedNanos < limit.toNanos(); ) {
      Thread.sleep(TICK.toMillis());
      Optional<Aside> aside = search.aside;
      if (aside.isPresent()) {
        Duration maxWaiting = limit.dividedBy(WAITS_PER_LIMIT);
        usedNanos += aside.orElseThrow().look(search.progress.get(), TICK, MAX_CALL, maxWaiting);
        continue;
      }
      if (order.limitsEachRun() && !run.equals(search.running())) {
        run = search.running();
        usedNanos = 0;
      }
      long nanos = threads.getThreadCpuTime(judged.threadId()) - beforeNanos;
      beforeNanos += nanos;
      Thread.State state = judged.getState();
      usedNanos += state == Thread.State.RUNNABLE && nanos > 0 ? nanos : TICK.toNanos();
      Call earlier = call;
      call = call();
      boolean isInCall = !call.callers().isEmpty();
      ticksInCall = isInCall && call.equals(earlier) ? ticksInCall + 1 : 0;
      callNanos = ticksInCall > 0 ? callNanos + nanos : 0;
      if (callNanos >= MAX_CALL.toNanos()) {
        return "one call of your code has computed for " + MAX_CALL.toSeconds()
            + " s, and has not returned: look for an infinite loop";
      }
      boolean waits = state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
      ticksAsleep += isInCall && waits ? 1 : 0;
      if (ticksAsleep > MAX_TICKS_ASLEEP && order.stopsAtFirst()) { // grading gives it all its time
        return ASLEEP;
      }
    }
    boolean isComputing = callNanos > 0 && call.progress() == search.progress.get();
    return "it still ran after " + limit.toSeconds() + " s: "
        + (ticksAsleep > MAX_TICKS_ASLEEP ? ASLEEP : advice(isComputing));
  }

  private String advice(boolean isComputing) {
    // Groups are skipped only after a test has ended an earlier JVM.
    if (testimony.hasFailure() || !order.skippedGroups().isEmpty()) {
      return AFTER_FAILURE;
    }
    return isComputing ? COMPUTING : SLOW;
  }

  /** The run that is to blame. Many short sleeps or slow runs add up, and a replay of one would pass. */
  Optional<RunName> culprit() {
    return search.running().filter(run -> ticksInCall >= MAX_TICKS_ASLEEP);
  }

  private Call call() {
    StackTraceElement[] frames = judged.getStackTrace();
    int outermost = frames.length - 1;
    while (outermost >= 0 && !Failures.isLearners(frames[outermost], order.className())) {
      outermost--;
    }
    List<StackTraceElement> callers =
        Arrays.asList(frames).subList(outermost < 0 ? frames.length : outermost + 1, frames.length);
    return new Call(search.progress.get(), callers);
  }
}
