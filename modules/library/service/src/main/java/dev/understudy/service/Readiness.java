package dev.understudy.service;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Position;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether a member has joined and caught up: the cluster answers a read, and the member
 * votes and has applied what that read saw. The member's own belief is not enough, because one that
 * is cut off does not know what it misses. Use it on one event loop.
 */
final class Readiness {
  static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final long POLL_MILLIS = 20;

  private final Vertx vertx;
  private final Supplier<Future<Position>> reads;
  private final Supplier<Future<Optional<LogStatus>>> log;
  private Future<Position> read = Future.succeededFuture(); // shared, so that none pile up

  Readiness(
      Vertx vertx, Supplier<Future<Position>> reads, Supplier<Future<Optional<LogStatus>>> log) {
    this.vertx = vertx;
    this.reads = reads;
    this.log = log;
  }

  /** Reads through the cluster, and returns the position in the log that the read saw. */
  static Future<Position> read(Client client) {
    return client
        .get("ready")
        .compose(outcome ->
            outcome.isOk() ? client.position() : Future.failedFuture(outcome.toString()));
  }

  /** Succeeds if the member is ready, and otherwise fails with the reason. */
  Future<Void> check() {
    Check check = new Check();
    long timer = vertx.setTimer(PATIENCE.toMillis(), late -> check.result.tryFail(check.obstacle));
    if (read.isComplete()) {
      read = reads.get();
    }
    read.onSuccess(position -> check.await(position.index()));
    return check.result.future().onComplete(done -> vertx.cancelTimer(timer));
  }

  private final class Check {
    private final Promise<Void> result = Promise.promise();
    private volatile String obstacle = "it reaches no leader with a majority";

    /** A follower learns of a commit with the leader's next message, so this looks again. */
    void await(long index) {
      log.get().onFailure(result::tryFail).onSuccess(status -> {
        Optional<String> found = status.flatMap(known -> obstacle(known, index));
        if (found.isEmpty()) {
          result.tryComplete();
        } else if (!result.future().isComplete()) {
          obstacle = found.get();
          vertx.setTimer(POLL_MILLIS, again -> await(index));
        }
      });
    }
  }

  private static Optional<String> obstacle(LogStatus status, long index) {
    if (!status.votes()) {
      return Optional.of("it is still joining, and does not vote");
    }
    if (status.appliedIndex() < index) {
      return Optional.of("it has applied " + status.appliedIndex() + " of " + index + " entries");
    }
    return status.hasLeader() ? Optional.empty() : Optional.of("it hears nothing from the leader");
  }
}
