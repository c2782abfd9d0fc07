package dev.understudy.replication.suite;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.chaos.Violation;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.util.stream.LongStream;

/** Plays seeds until a broken twin breaks a promise. */
final class FirstViolation {
  private static final int MAX_SEEDS = 300;

  private FirstViolation() {}

  static Violation of(Subject twin) {
    return LongStream.rangeClosed(1, MAX_SEEDS)
        .mapToObj(seed -> ChaosRun.of(twin, Swarm.draw(twin, seed), Keep.NOTHING))
        .flatMap(run -> run.violation().stream())
        .findFirst()
        .orElseThrow(
            () -> new AssertionError("no promise is broken with the seeds from 1 to " + MAX_SEEDS));
  }
}
