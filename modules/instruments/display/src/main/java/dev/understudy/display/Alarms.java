package dev.understudy.display;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Require;
import dev.understudy.display.internal.live.AlarmRow;
import dev.understudy.display.internal.live.AlarmRow.State;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Asks the alarms of a live picture. In real time each has a thread of its own, so that one that
 * blocks is named, and hides no other.
 */
final class Alarms {
  static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final State NO_ANSWER = State.unchecked("it does not answer");

  private final class Alarm {
    final String name;
    final Supplier<State> condition;
    CompletableFuture<Void> answer = CompletableFuture.completedFuture(null); // the latest one
    Duration askedAt = Duration.ZERO;

    Alarm(String name, Supplier<State> condition) {
      this.name = name;
      this.condition = condition;
    }

    void ask() {
      State state;
      try {
        state = condition.get();
      } catch (RuntimeException | Error thrown) { // or it would look silent
        String reason = thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
        state = State.unchecked(reason.lines().findFirst().orElse(""));
      }
      if (!isClosed) {
        observer.onAlarm(name, state);
      }
    }

    /** Asks on another thread, after the question that is still open. */
    void askLater() {
      askedAt = cluster.now();
      answer = answer.thenRunAsync(this::ask, threads);
    }

    /** An answer that comes just now is overruled only until the next one. */
    void blameIfLate() {
      if (!answer.isDone()) {
        observer.onAlarm(name, NO_ANSWER);
      }
    }
  }

  private final Cluster cluster;
  private final Observer observer;
  private final ExecutorService threads;
  private final Map<String, Alarm> byName = new LinkedHashMap<>(); // guarded by this
  private volatile boolean isClosed;
  private Duration nextPoll = Duration.ZERO; // in virtual time

  Alarms(Cluster cluster, Observer observer, ThreadFactory factory) {
    this.cluster = cluster;
    this.observer = observer;
    threads = Executors.newCachedThreadPool(factory);
  }

  synchronized void add(String name, Supplier<State> condition) {
    if (isClosed) {
      throw new IllegalStateException(
          "the alarm '" + name + "' has nothing to watch: add it before the cluster is closed");
    }
    if (byName.putIfAbsent(Require.given("name", name), new Alarm(name, condition)) != null) {
      throw new IllegalArgumentException(
          "this picture has an alarm '" + name + "' already: give another name");
    }
    observer.onAlarm(name, AlarmRow.SILENT);
    if (byName.size() == 1 && cluster.isSimulated()) {
      cluster.afterEachTurn(this::askIfDue);
    }
  }

  /** In real time, asks each alarm that has answered. It waits for none. */
  synchronized void poll() {
    for (Alarm alarm : isClosed ? List.<Alarm>of() : byName.values()) {
      if (alarm.answer.isDone()) {
        alarm.askLater();
      } else if (cluster.now().minus(alarm.askedAt).compareTo(TIMEOUT) > 0) {
        alarm.blameIfLate();
      }
    }
  }

  /** Asks once more, because a condition may have come true just now. */
  synchronized void close() {
    if (cluster.isSimulated()) {
      List.copyOf(byName.values()).forEach(Alarm::ask);
    } else if (observer.mayWait()) {
      byName.values().forEach(Alarm::askLater);
      CompletableFuture.allOf(
              byName.values().stream().map(it -> it.answer).toArray(CompletableFuture<?>[]::new))
          .completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
      byName.values().forEach(Alarm::blameIfLate);
    }
    isClosed = true;
    threads.shutdownNow();
  }

  private synchronized void askIfDue() {
    if (cluster.now().compareTo(nextPoll) >= 0) {
      nextPoll = cluster.now().plus(POLL_INTERVAL);
      List.copyOf(byName.values()).forEach(Alarm::ask);
    }
  }
}
