package dev.understudy.detection.suite;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.detection.HealthMessage;
import dev.understudy.detection.HealthMessage.Alive;
import dev.understudy.detection.HealthMessage.Check;
import io.vertx.core.Future;
import java.time.Duration;

/** A process that sends heartbeats in any rhythm. */
final class Drummer extends Node {
  record State() {}

  private final String listener;

  Drummer(String listener) {
    this.listener = listener;
  }

  /** From now on it sends a heartbeat after each interval, which is drawn between these two. */
  Future<Void> drum(Duration shortest, Duration longest) {
    return begin(promise -> {
      trace("heartbeats every " + shortest.toMillis() + " to " + longest.toMillis() + " ms");
      beat(shortest.toMillis(), longest.toMillis());
      promise.complete();
    });
  }

  /** From now on it sends nothing. */
  Future<Void> fallSilent() {
    return begin(promise -> {
      trace("no more heartbeats");
      cancelTimer("beat");
      promise.complete();
    });
  }

  private void beat(long shortest, long longest) {
    send(listener, new Alive(true));
    setTimer(
        "beat",
        Duration.ofMillis(random().nextLong(shortest, longest + 1)),
        () -> beat(shortest, longest));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(HealthMessage.class).answers(Check.class, Alive.class);
  }

  @Override
  public State state() {
    return new State();
  }
}
