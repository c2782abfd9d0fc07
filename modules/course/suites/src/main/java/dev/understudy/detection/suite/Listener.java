package dev.understudy.detection.suite;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.HealthMessage;
import dev.understudy.detection.HealthMessage.Alive;
import dev.understudy.detection.HealthMessage.Check;
import io.vertx.core.Future;

/** Tells a detector of each heartbeat. */
final class Listener extends Node {
  /** Whether the process was suspected when somebody asked last. */
  record State(boolean isSuspected) {}

  private final FailureDetector detector;
  private boolean isSuspected;

  Listener(FailureDetector detector) {
    this.detector = detector;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(HealthMessage.class)
        .on(Alive.class, (process, heartbeat) -> detector.heartbeat(now()))
        .answers(Check.class);
  }

  /** Whether the process is suspected now. */
  Future<Boolean> ask() {
    return begin(promise -> {
      if (detector.isSuspected(now()) != isSuspected) {
        isSuspected = !isSuspected;
        trace(isSuspected ? "suspects athens" : "suspicion withdrawn");
      }
      promise.complete(isSuspected);
    });
  }

  @Override
  public State state() {
    return new State(isSuspected);
  }
}
