package dev.understudy.zoo.detection.chaos;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.detection.FailureDetector;
import java.time.Duration;

/** Passes everything on to a detector, and checks what it answers. */
public final class Judged implements FailureDetector {
  private final FailureDetector detector;
  private final Duration allowed;

  private Duration last; // null before the first heartbeat
  private boolean wasSuspected; // since the last heartbeat

  /**
   * Judges a detector.
   *
   * @param allowed a silence that is never suspicious
   */
  public Judged(FailureDetector detector, Duration allowed) {
    this.detector = detector;
    this.allowed = allowed;
  }

  @Override
  public void heartbeat(Duration now) {
    detector.heartbeat(now);
    last = now;
    wasSuspected = false;
    unless(
        !detector.isSuspected(now),
        "F4 the next heartbeat withdraws a suspicion",
        "a heartbeat has just arrived, and the process is suspected");
  }

  @Override
  public boolean isSuspected(Duration now) {
    boolean isSuspected = detector.isSuspected(now);
    unless(
        !isSuspected || last != null,
        "F3 an allowed silence is not suspicious",
        "the process is suspected before its first heartbeat");
    unless(
        !isSuspected || now.minus(last).compareTo(allowed) > 0,
        "F3 an allowed silence is not suspicious",
        () -> "the last heartbeat came " + now.minus(last).toMillis() + " ms ago, "
            + allowed.toMillis() + " ms are allowed, and the process is suspected");
    unless(
        isSuspected || !wasSuspected,
        "F2 a suspicion lasts until the next heartbeat",
        "no heartbeat has arrived, and the process is not suspected any more");
    wasSuspected = isSuspected;
    return isSuspected;
  }
}
