package dev.understudy.recovery;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Require;
import dev.understudy.recovery.RecoveryMessage.Alive;
import dev.understudy.recovery.RecoveryMessage.Heartbeat;
import dev.understudy.recovery.RecoveryMessage.TakeOver;
import java.time.Duration;

/**
 * Regularly asks a database whether it is running. After too many missing answers in a row it
 * suspects a failure, and tells another machine, once, to take over.
 */
public final class Monitor extends Node {
  private final String database;
  private final String spare;
  private final Duration interval;
  private final int misses;
  private int missed; // volatile: a restarted monitor begins at 0
  private boolean hasSuspected;

  /** The number of answers that are missing in a row, and whether it has suspected a failure. */
  public record State(int missed, boolean hasSuspected) {}

  /** Watches a database, and tells {@code spare} to {@link TakeOver} when it suspects a failure. */
  public Monitor(String database, String spare, Duration interval, int misses) {
    this.database = database;
    this.spare = spare;
    this.interval = Require.positive("interval", interval);
    this.misses = Require.atLeast("misses", misses, 1);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(Alive.class).answers(Alive.class);
  }

  @Override
  protected void onStart() {
    ask(database, new Heartbeat(), interval, Alive.class, this::onAnswer);
    setTimer("heartbeat", interval, this::onStart);
  }

  @Override
  public State state() {
    return new State(missed, hasSuspected);
  }

  private void onAnswer(Outcome<Alive> outcome) {
    missed = outcome.isOk() ? 0 : missed + 1;
    if (missed >= misses && !hasSuspected) {
      hasSuspected = true;
      cancelTimer("heartbeat");
      trace(Step.DETECT.remark());
      send(spare, new TakeOver());
    }
  }
}
