package dev.understudy.fencing;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Require;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Written;
import dev.understudy.fencing.ValueMessage.Get;
import dev.understudy.fencing.ValueMessage.Put;
import dev.understudy.fencing.ValueMessage.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** The client behind a {@link FencedValue} or a {@link FenceClient}. It talks to one node. */
final class Caller extends Node {
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final String target;
  private final Future<Caller> started;

  // Volatile.
  private long stops; // names their timers

  /** Starts the client, without waiting. */
  Caller(Cluster cluster, String target) {
    this.target = Require.given("the name of the node", target);
    started = cluster.deploy(this);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().answers(Written.class, Refused.class, Value.class, Stopped.class);
  }

  Future<StorageMessage> put(long epoch, long version, String json) {
    return onceStarted(() ->
        ask(target, new Put(epoch, self(), version, json), ANSWER_TIMEOUT, StorageMessage.class));
  }

  Future<Value> get() {
    return onceStarted(() -> ask(target, new Get(), ANSWER_TIMEOUT, Value.class));
  }

  Future<Void> stop(Stop stop) {
    return onceStarted(() -> begin(done -> repeat(stop, "stop " + ++stops, now(), done)));
  }

  /** Each repetition stays open until the end, because a fence answers only the last that it has got. */
  private void repeat(Stop stop, String timer, Duration began, Promise<Void> done) {
    Duration left = began.plus(STOP_TIMEOUT).minus(now());
    if (!left.isPositive()) {
      done.fail(
          new TimeoutException(
              "'" + target + "' has not confirmed within "
                  + STOP_TIMEOUT.toSeconds() + " s that " + stop.leader()
                  + " is stopped. It may still act, so let no successor begin: ask again, or use another fence"));
      return;
    }
    setTimer(timer, RETRY_INTERVAL, () -> repeat(stop, timer, began, done));
    ask(target, stop, left.plus(RETRY_INTERVAL), Stopped.class, outcome -> {
      if (outcome instanceof Outcome.Ok<Stopped>) {
        cancelTimer(timer);
        done.tryComplete();
      }
    });
  }

  /** A call after the start goes straight to the node, so that its future belongs to its own caller. */
  private <T> Future<T> onceStarted(Supplier<Future<T>> call) {
    return started.succeeded() ? call.get() : started.compose(_ -> call.get());
  }
}
