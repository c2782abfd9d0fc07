package dev.understudy.sim;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The tasks of one loop, in the order in which they will run.
 *
 * <p>What arrives while the loop is paused or busy stays unread, like bytes in a socket. When the
 * loop wakes, the {@link WakeOrder} merges it with the overdue timers. Arrivals keep their order,
 * timers keep theirs, and what was queued before stays first. Arrivals that end up behind the last
 * timer also wait for the tasks that it causes, because a real loop empties its queue before it
 * reads again.
 */
final class RunQueue {
  /** Tasks that keep causing new ones must not hold back the arrivals indefinitely. */
  private static final int MAX_FOLLOW_UPS = 64;

  private enum TimersRun {
    BEFORE,
    AMONG,
    AFTER
  }

  private final World world;
  private final RandomStream random;
  private final Consumer<Queue<Runnable>> fetchDueTimers;

  // They run in this order.
  private final Queue<Runnable> ready = new ArrayDeque<>();
  private final Queue<Runnable> overtaken = new ArrayDeque<>();
  private final Queue<Runnable> unread = new ArrayDeque<>();

  /** How many more tasks may run ahead of the overtaken arrivals. */
  private int headStart;

  /** Kept up to date, because the world asks every loop before each task. */
  private boolean isEmpty = true;

  RunQueue(World world, RandomStream random, Consumer<Queue<Runnable>> fetchDueTimers) {
    this.world = world;
    this.random = random;
    this.fetchDueTimers = fetchDueTimers;
  }

  /** Adds a task that the loop's running task has caused. */
  void addFollowUp(Runnable task) {
    ready.add(task);
    isEmpty = false;
  }

  /** Adds a task that comes from outside the loop. */
  void addArrival(Runnable task, boolean isStalled) {
    boolean waits = isStalled || !overtaken.isEmpty() || !unread.isEmpty();
    (waits ? unread : ready).add(task);
    isEmpty = false;
  }

  boolean isEmpty() {
    return isEmpty;
  }

  /** Removes the next task or due timer; null if there is none. */
  Runnable poll() {
    Runnable next = next();
    isEmpty = ready.isEmpty() && overtaken.isEmpty() && unread.isEmpty();
    return next;
  }

  private Runnable next() {
    if (!overtaken.isEmpty() && !ready.isEmpty() && --headStart > 0) {
      return ready.remove();
    }
    move(overtaken.size(), overtaken, ready);
    if (unread.isEmpty()) {
      fetchDueTimers.accept(ready);
    } else {
      wake();
    }
    return ready.poll();
  }

  /** Removes and returns all tasks. */
  List<Runnable> drain() {
    List<Runnable> all =
        Stream.of(ready, overtaken, unread).flatMap(Queue::stream).toList();
    Stream.of(ready, overtaken, unread).forEach(Queue::clear);
    isEmpty = true;
    return all;
  }

  private void wake() {
    Queue<Runnable> timers = new ArrayDeque<>();
    fetchDueTimers.accept(timers);
    TimersRun place = timers.isEmpty() || world.wakeOrder == WakeOrder.MESSAGES_FIRST
        ? TimersRun.AFTER
        : random.pick(List.of(TimersRun.values()));
    if (place == TimersRun.AFTER) {
      move(unread.size(), unread, ready);
    }
    for (Runnable timer : timers) {
      if (place == TimersRun.AMONG) {
        move(random.nextInt(unread.size() + 1), unread, ready);
      }
      world.hasTimerOvertaken |= !unread.isEmpty();
      ready.add(timer);
    }
    move(unread.size(), unread, overtaken);
    headStart = ready.size() + MAX_FOLLOW_UPS;
  }

  private static void move(int count, Queue<Runnable> from, Queue<Runnable> to) {
    for (int i = 0; i < count; i++) {
      to.add(from.remove());
    }
  }
}
