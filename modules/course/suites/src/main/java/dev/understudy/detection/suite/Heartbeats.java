package dev.understudy.detection.suite;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.detection.FailureDetector;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Gives a detector heartbeats at exact times, without a network. All numbers are milliseconds. */
final class Heartbeats {
  /** Allows for a detector that rounds to whole milliseconds. */
  private static final long TOLERANCE = 10;

  private final FailureDetector detector;
  private final StringBuilder story;
  private Duration last;

  /** Begins with one heartbeat at the time {@code first}. */
  Heartbeats(FailureDetectorSuite suite, long expected, long pause, long first) {
    detector = suite.detector(Duration.ofMillis(expected), Duration.ofMillis(pause));
    story = new StringBuilder(
        "expected interval %d ms, acceptable pause %d ms, first heartbeat at %d ms"
            .formatted(expected, pause, first));
    last = Duration.ofMillis(first);
    detector.heartbeat(last);
  }

  /** Adds a heartbeat after each of these intervals. */
  Heartbeats after(long... intervals) {
    story.append(", then intervals of ").append(Arrays.toString(intervals)).append(" ms");
    Arrays.stream(intervals).forEach(this::beat);
    return this;
  }

  /** Adds heartbeats with equal intervals. */
  Heartbeats regular(int count, long interval) {
    story.append(", then %d intervals of %d ms".formatted(count, interval));
    for (int i = 0; i < count; i++) {
      beat(interval);
    }
    return this;
  }

  /** Expects that the suspicion begins after this silence, and lasts. */
  void expectSuspicionFrom(long limit, String rule) {
    long month = Duration.ofDays(30).toMillis();
    for (long silence : new long[] {0, limit / 2, limit - TOLERANCE, limit + TOLERANCE, month}) {
      boolean isSuspected = detector.isSuspected(last.plusMillis(silence));
      unless(
          isSuspected == (silence > limit),
          rule,
          () -> "%s: phi is 8 after a silence of %d ms, but after %d ms the process is %s; %s"
              .formatted(
                  story, limit, silence, isSuspected ? "suspected" : "not suspected", onset()));
    }
  }

  private String onset() {
    return LongStream.rangeClosed(0, 100_000)
        .filter(silence -> detector.isSuspected(last.plusMillis(silence)))
        .mapToObj(silence -> "your detector first suspects it after " + silence + " ms")
        .findFirst()
        .orElse("your detector does not suspect it within 100 s");
  }

  private void beat(long interval) {
    last = last.plusMillis(interval);
    detector.heartbeat(last);
  }
}
