package dev.understudy.detection;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Require;
import dev.understudy.detection.HealthMessage.Alive;
import dev.understudy.detection.HealthMessage.Check;
import java.time.Duration;

/**
 * An observer: checks the health of one process again and again, and says what it believes.
 *
 * <p>It answers two questions, which call for different actions. Is the process <em>alive</em>? If not,
 * restart or replace it. Is it <em>ready</em>? If not, send it no requests and wait. A process that is
 * restarted because it is not ready never becomes ready.
 */
public final class HealthChecker extends Node {
  /**
   * What the observer believes at this moment.
   *
   * @param isSuspected the process may have failed
   * @param isReady the process is not suspected, and said last that it can serve requests
   */
  public record Opinion(boolean isSuspected, boolean isReady) {}

  private final String process;
  private final Duration interval;
  private final Duration patience;

  // Volatile: a restarted observer starts its observation again.
  private final FailureDetector detector;
  private boolean saidReady;
  private boolean wasSuspected;

  /**
   * Creates an observer.
   *
   * @param process the node to watch
   * @param interval the time from one check to the next
   * @param patience how long an answer may take; a later one does not count
   * @param detector a new one, for this observer alone
   */
  public HealthChecker(
      String process, Duration interval, Duration patience, FailureDetector detector) {
    this.process = process;
    this.interval = Require.positive("interval", interval);
    this.patience = Require.positive("patience", patience);
    this.detector = Require.given("detector", detector);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(HealthMessage.class).answers(Check.class, Alive.class);
  }

  @Override
  protected void onStart() {
    detector.heartbeat(now()); // a process that never answers has to become suspicious too
    check();
  }

  private void check() {
    tellChange();
    ask(process, new Check(), patience, Alive.class, this::onAnswer);
    setTimer("check", interval, this::check);
  }

  private void onAnswer(Outcome<Alive> answer) {
    tellChange(); // records a suspicion that this answer withdraws
    if (answer instanceof Outcome.Ok<Alive> alive) {
      detector.heartbeat(now());
      saidReady = alive.value().isReady();
    }
    tellChange();
  }

  /** Records in the trace when a suspicion begins and when it is withdrawn. */
  private void tellChange() {
    boolean isSuspected = detector.isSuspected(now());
    if (isSuspected != wasSuspected) {
      trace(isSuspected ? "suspects " + process : process + " is alive: suspicion withdrawn");
      wasSuspected = isSuspected;
    }
  }

  @Override
  public Opinion state() {
    boolean isSuspected = detector.isSuspected(now());
    return new Opinion(isSuspected, saidReady && !isSuspected);
  }
}
