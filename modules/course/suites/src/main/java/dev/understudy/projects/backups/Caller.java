package dev.understudy.projects.backups;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.projects.backups.BackupMessage.Data;
import dev.understudy.projects.backups.BackupMessage.Written;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongFunction;

/** The client. Code outside the cluster tells it what to send, and waits for its answer. */
final class Caller extends Node {
  static final String STORE = "store";

  private final Runnable wake;

  // Shared with the thread that drives a cluster in real time.
  private volatile long id;
  private volatile Record answer;

  /** Creates a client that calls {@code wake} after each answer and alarm. */
  Caller(Runnable wake) {
    this.wake = wake;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Written.class, (store, written) -> onAnswer(written.id(), written))
        .on(Data.class, (store, data) -> onAnswer(data.id(), data));
  }

  private void onAnswer(long answered, Record message) {
    if (answered == id && answer == null) {
      answer = message;
      wake.run();
    }
  }

  /** Gives up the open request, and makes the next one, which is not sent yet. */
  <R extends Record> R next(LongFunction<R> request) {
    long next = id + 1;
    id = next;
    answer = null;
    return request.apply(next);
  }

  void submit(Record request) {
    begin(_ -> send(STORE, request));
  }

  /** The first answer to the open request, or null. */
  Record answer() {
    return answer;
  }

  void setAlarm(Duration delay) {
    begin(_ -> setTimer("alarm", delay, wake));
  }

  Instant date() {
    return wallClock();
  }
}
