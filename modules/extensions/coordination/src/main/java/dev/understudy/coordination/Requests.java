package dev.understudy.coordination;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * A client that sends one request after the other, and repeats each until it is answered. It finds
 * the leader, and numbers its requests, so that the servers execute each of them only once. {@link
 * Session} interprets the answers.
 */
abstract class Requests extends Node {
  static final Duration MOMENT = Duration.ofMillis(50);

  /** The number of starts of this node, from which it derives unused request numbers. */
  record Life(long number) {}

  /** A request, and the promise of its answer. */
  record Call(Command command, String wish, Promise<Done> promise) {}

  // Volatile.
  private final ArrayDeque<Call> calls = new ArrayDeque<>(); // the first one is under way
  private long sequence; // of the current or last request
  private Duration askedAt = Duration.ZERO; // when it was first sent
  private int target; // the index of the server in use

  /**
   * Called when the first request was executed. The subclass then calls {@link #finish} or {@link
   * #askFirst}.
   */
  abstract void onDone(Call call, Done done);

  /** Called when the first request was refused. */
  abstract void onRejected(String reason);

  @Override
  protected Handlers handlers() {
    return Handlers.of(ClientMessage.class)
        .on(Done.class, (server, done) -> {
          if (isCurrent(done.sequence())) {
            onDone(calls.peek(), done);
          }
        })
        .on(Rejected.class, (server, rejected) -> {
          if (isCurrent(rejected.sequence())) {
            onRejected(rejected.reason());
          }
        })
        .on(NotLeader.class, this::onNotLeader)
        .answers(Busy.class, Request.class);
  }

  @Override
  protected void onStart() {
    long life = Math.max(load(Life.class).map(Life::number).orElse(0L), earlierStarts()) + 1;
    save(new Life(life));
    sequence = (life - 1) << 32;
  }

  /** Like {@link #begin}, but the future calls back within the turn that completes the promise. */
  final <T> Future<T> inNextTurn(Consumer<Promise<T>> action) {
    Promise<T> answer = promiseForCaller();
    Future<Void> begun = begin(turn -> {
      action.accept(answer);
      turn.complete();
    });
    begun.onFailure(answer::tryFail);
    return answer.future();
  }

  final Future<Done> call(Command command, String wish) {
    Call call = new Call(command, wish, Promise.promise());
    calls.add(call);
    if (calls.size() == 1) {
      askFirst();
    }
    return call.promise().future();
  }

  /** Sends the first request under a new number. */
  final void askFirst() {
    sequence++;
    askedAt = now();
    attempt();
  }

  private void attempt() {
    Call call = calls.peek();
    sendInSession(server(), new Request(sessionName(), sequence, call.command(), call.wish()));
    setTimer("no answer", MOMENT.multipliedBy(2 + random().nextInt(3)), this::askAnother);
  }

  private void askAnother() {
    target++;
    attempt();
  }

  private void onNotLeader(String server, NotLeader answer) {
    if (!isCurrent(answer.sequence()) || !server.equals(server())) {
      return;
    }
    int leader = peers().indexOf(answer.leader());
    if (leader < 0) {
      setTimer("no answer", MOMENT, this::askAnother);
    } else {
      target = leader;
      attempt();
    }
  }

  private boolean isCurrent(long answered) {
    return !calls.isEmpty() && sequence == answered;
  }

  /** Removes the first request, sends the next one, and returns the promise of the removed one. */
  final Promise<Done> finish() {
    Call call = calls.poll();
    cancelTimer("no answer");
    if (!calls.isEmpty()) {
      askFirst();
    }
    return call.promise();
  }

  /** Gives up all requests, and returns their promises. */
  final List<Promise<Done>> giveUp() {
    List<Promise<Done>> waiting = calls.stream().map(Call::promise).toList();
    calls.clear();
    cancelTimer("no answer");
    return waiting;
  }

  final boolean isIdle() {
    return calls.isEmpty();
  }

  final Duration askedAt() {
    return askedAt;
  }

  final long sequence() {
    return sequence;
  }

  final String server() {
    return peers().get(target % peers().size());
  }
}
