package dev.understudy.blueprint;

import dev.understudy.replication.ReplicaNotes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets a semi-synchronous leader go on alone while no follower keeps up, if its design asks for that. */
final class Fallback {
  private final Optional<Duration> timeout;
  private final Consumer<String> trace;

  // Volatile, and new in each epoch that this member leads.
  private long epoch;
  private long awaited; // the end of the log when a follower last kept up ...
  private Duration since = Duration.ZERO; // ... and the time of that
  private boolean isAlone;

  Fallback(Optional<Duration> timeout, Consumer<String> trace) {
    this.timeout = timeout;
    this.trace = trace;
  }

  /** The last entry to acknowledge, from the last one on the leader's disk and on a follower's too. */
  long committed(long ledEpoch, long own, long replicated, Duration now) {
    if (ledEpoch != epoch) {
      epoch = ledEpoch;
      isAlone = false;
      awaited = 0;
    }
    if (replicated >= awaited) {
      if (isAlone) {
        trace.accept(ReplicaNotes.waitsAgain());
      }
      isAlone = false;
      awaited = own;
      since = now;
    } else if (!isAlone && timeout.isPresent() && now.minus(since).compareTo(timeout.get()) >= 0) {
      isAlone = true;
      trace.accept(ReplicaNotes.goesOnAlone(1, timeout.get()));
    }
    return isAlone ? own : replicated;
  }
}
