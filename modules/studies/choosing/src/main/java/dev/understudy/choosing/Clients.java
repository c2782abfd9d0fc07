package dev.understudy.choosing;

import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.failover.FailoverMessage.Route;
import dev.understudy.failover.FailoverMessage.Routed;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The clients on one side of an incident. They write new keys at a steady rate without waiting for
 * answers, so no retry policy is part of the figures.
 */
final class Clients extends Node {
  static final Duration INTERVAL = Duration.ofMillis(250);

  /**
   * A write that the primary of this epoch acknowledged.
   *
   * @param played the time of the acknowledgement, without the waits that the clock has skipped
   */
  record Write(String key, long epoch, Duration sent, Duration acknowledged, Duration played) {}

  record State(String primary, List<Write> acknowledged) {}

  private final Supplier<Duration> clock;

  // Volatile.
  private String primary;
  private final List<Duration> sent = new ArrayList<>(); // by sequence number, less one
  private final List<Write> acknowledged = new ArrayList<>();

  Clients(String primary, Supplier<Duration> clock) {
    this.primary = primary;
    this.clock = clock;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Done.class, (member, done) -> onDone(done))
        .on(Route.class, (orchestrator, route) -> onRoute(route))
        .answers(NotLeader.class, Busy.class);
  }

  @Override
  protected void onStart() {
    write();
  }

  /** Sends the next write now, and all later ones, to this member. */
  Future<Void> writeTo(String member) {
    return begin(promise -> {
      primary = member;
      write();
      promise.complete();
    });
  }

  private void onRoute(Route route) {
    primary = route.leader();
    reply(new Routed(route.epoch()));
    write();
  }

  private void write() {
    sent.add(clock.get());
    send(primary, new Request(self(), sent.size(), new Command.Put(key(sent.size()), "")));
    setTimer("write", INTERVAL, this::write);
  }

  private void onDone(Done done) {
    int sequence = (int) done.sequence();
    acknowledged.add(new Write(
        key(sequence), done.position().epoch(), sent.get(sequence - 1), clock.get(), now()));
  }

  private String key(int sequence) {
    return self() + sequence;
  }

  @Override
  public State state() {
    return new State(primary, List.copyOf(acknowledged));
  }
}
