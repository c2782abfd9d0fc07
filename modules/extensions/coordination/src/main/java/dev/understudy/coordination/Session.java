package dev.understudy.coordination;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Require;
import dev.understudy.coordination.WatchMessage.Changed;
import dev.understudy.coordination.WatchMessage.Watch;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The client's side of {@link Coordination}: a node that always has a session, or is opening one. A
 * program extends this class, or uses it from outside.
 *
 * <p>The session ends here before it ends on the servers: its time counts from the moment at which a
 * request was sent, and the servers' from its arrival. A tenth of it allows for clocks that drift
 * apart. A program that is paused does not notice the end in time, so what it writes needs a fencing
 * token all the same.
 */
public class Session extends Requests implements Coordination {
  /**
   * The state as seen by tests and tools.
   *
   * @param isAlive whether the session is valid by the clock of this node
   */
  public record State(boolean isAlive) {}

  private record Waiting(Watch watch, Promise<List<Change>> promise) {}

  private final Duration timeToLive;

  // Volatile.
  private final SortedMap<Long, Waiting> watches = new TreeMap<>(); // by id
  private final List<Promise<Void>> pauses = new ArrayList<>();
  private long number; // of the last watch or pause
  private volatile long session; // the first number in it; callers on other threads read it
  private Duration aliveUntil = Duration.ZERO;

  /** Creates a client whose session ends when the servers have not heard from it for this long. */
  public Session(Duration timeToLive) {
    if (timeToLive.compareTo(MOMENT) < 0) {
      throw new IllegalArgumentException(
          "a session lives for " + MOMENT.toMillis() + " ms at least, but not for " + timeToLive);
    }
    this.timeToLive = timeToLive;
  }

  /** Called when a session has begun. Claim keys and set watches here. */
  protected void onSession() {}

  @Override
  protected Handlers handlers() {
    return super.handlers().on(Changed.class, (server, changed) -> onChanged(changed));
  }

  @Override
  protected void onStart() {
    super.onStart();
    number = sequence();
    open();
    renew();
  }

  // The session

  private String key() {
    return CoordinationNode.SESSIONS + sessionName();
  }

  /** Begins a session. If the servers still have an earlier one, that ends, with its keys. */
  private void open() {
    call(new Command.Put(key(), timeToLive.toString()), "").onSuccess(done -> onSession());
  }

  /** Any request renews the session; without one it reads its own key. */
  private void renew() {
    if (isIdle()) {
      call(new Command.Get(key()), CoordinationNode.IN_SESSION);
    }
    watches
        .values()
        .forEach(waiting -> sendInSession(server(), waiting.watch())); // a server may have crashed
    setTimer("renew", timeToLive.dividedBy(5), this::renew);
  }

  private void expire() {
    List<Promise<?>> lost = new ArrayList<>(pauses);
    lost.addAll(giveUp());
    watches.values().forEach(waiting -> lost.add(waiting.promise()));
    pauses.clear();
    watches.clear();
    cancelTimer("expired");
    aliveUntil = Duration.ZERO;
    session = sequence();
    open();
    lost.forEach(promise -> promise.tryFail(new SessionExpired(self())));
  }

  /** True if the session is valid by the clock of this node. */
  protected final boolean isAlive() {
    return now().compareTo(aliveUntil) < 0;
  }

  // Requests

  @Override
  public Future<String> get(String key) {
    return request(new Command.Get(key)).map(Done::result);
  }

  @Override
  public Future<Long> put(String key, String value) {
    return request(new Command.Put(key, value)).map(done -> done.position().index());
  }

  @Override
  public Future<Long> delete(String key) {
    return request(new Command.Delete(key)).map(done -> done.position().index());
  }

  @Override
  public Future<Claim> claim(String key) {
    Require.given("key", key);
    Future<Done> claimed = inSession(answer -> {
      Command claim = new Command.CompareAndSet(key, null, self());
      call(claim, CoordinationNode.EPHEMERAL).onComplete(answer);
    });
    return claimed.map(done -> new Claim(done.result() == null, done.position().index()));
  }

  private Future<Done> request(Command command) {
    return inSession(answer -> call(command, CoordinationNode.IN_SESSION).onComplete(answer));
  }

  /**
   * Runs the action only in the current session: a request of a session that has ended must not be
   * executed in the next one.
   */
  private <T> Future<T> inSession(Consumer<Promise<T>> action) {
    long askedIn = session;
    return inNextTurn(answer -> {
      if (askedIn == session) {
        action.accept(answer);
      } else {
        answer.fail(new SessionExpired(self()));
      }
    });
  }

  @Override
  final void onDone(Call call, Done done) {
    Duration end = askedAt().plus(timeToLive.multipliedBy(9).dividedBy(10));
    boolean isLate = now().minus(askedAt()).compareTo(timeToLive.dividedBy(2)) > 0;
    if (isLate && call.wish().isEmpty()) {
      askFirst(); // it took so long that the session would soon be over
    } else if (now().compareTo(end) < 0) {
      aliveUntil = end;
      setTimer("expired", aliveUntil.minus(now()), this::expire);
      finish().complete(done);
    } else {
      expire();
    }
  }

  @Override
  final void onRejected(String reason) {
    if (ExpiredSession.is(reason)) {
      expire();
    } else {
      finish().fail(new IllegalArgumentException(reason));
    }
  }

  // Watches and pauses

  @Override
  public Future<List<Change>> changes(String prefix, long after) {
    return inSession(answer -> {
      Watch watch = new Watch(++number, prefix, after);
      watches.put(watch.id(), new Waiting(watch, answer));
      sendInSession(server(), watch);
    });
  }

  private void onChanged(Changed changed) {
    Waiting waiting = watches.remove(changed.id());
    if (waiting != null) {
      waiting.promise().complete(changed.changes());
    }
  }

  @Override
  public Future<Void> pause(Duration time) {
    return inSession(over -> {
      pauses.add(over);
      setTimer("pause " + ++number, time, () -> {
        pauses.remove(over);
        over.tryComplete();
      });
    });
  }

  @Override
  public Record state() {
    return new State(isAlive());
  }
}
