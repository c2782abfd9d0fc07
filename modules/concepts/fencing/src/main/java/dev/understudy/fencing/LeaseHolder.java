package dev.understudy.fencing;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Require;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.TokenMessage.Acquire;
import dev.understudy.fencing.TokenMessage.Acquired;
import dev.understudy.fencing.TokenMessage.Taken;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Competes for the lease of one {@link LeaseServer}, renews it, and competes again when it has lost
 * it. Each time that any holder acquires the lease, it gets a higher fencing token.
 *
 * <p>It reports its role to {@link Cluster#onRole}, or to {@linkplain Handlers#hosts a host}: "holder"
 * with the token as the epoch, and otherwise "waiting". A paused holder reports a loss too late. So
 * ask {@link #token} before each action, and send the token to a storage that refuses lower ones.
 *
 * <p>The server sets the length of the lease. A holder does not use the last quarter, so its clock
 * may be up to a quarter slower than the server's. A holder that ends does not return the lease: the
 * next one waits until it has expired.
 */
public final class LeaseHolder extends Node {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);
  private static final int RENEWALS_PER_LEASE = 5;

  /**
   * The state as seen by tests and tools.
   *
   * @param token the last one that it got; 0 if none
   * @param expiry of that lease, by the clock of this node
   */
  public record State(long token, Duration expiry) {}

  private final String server;

  // Volatile: a holder that restarts acquires the lease again, with a new token.
  private Lease lease;
  private LeaseRenewal renewal; // null while it waits
  private volatile State latest = new State(0, Duration.ZERO); // other threads read it
  private final List<Promise<Long>> waiting = new ArrayList<>(); // the callers of acquired()

  /** Creates a holder that asks the lease server with this name. */
  public LeaseHolder(String server) {
    this.server = Require.given("server", server);
  }

  /** The fencing token if this node has the lease at this moment. Any thread may call this. */
  public OptionalLong token() {
    State held = latest;
    return held.token() > 0 && !endOfLife().isComplete() && now().compareTo(held.expiry()) < 0
        ? OptionalLong.of(held.token())
        : OptionalLong.empty();
  }

  /**
   * Completes with the fencing token as soon as this node has the lease, which may be at once. It fails if
   * the node ends first. Any thread may call this.
   */
  public Future<Long> acquired() {
    return begin(caller -> token().ifPresentOrElse(caller::complete, () -> waiting.add(caller)));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Granted.class, this::onGranted).answers(Acquired.class, Taken.class);
  }

  @Override
  protected void onStart() {
    becomeWaiting();
  }

  private void becomeWaiting() {
    renewal = null;
    cancelTimer("renew");
    cancelTimer("expiry");
    traceRole("waiting", latest.token());
    acquire();
  }

  /** It asks, so that it never takes an answer to an earlier start of this node for its own. */
  private void acquire() {
    Duration askedAt = now();
    ask(server, new Acquire(), ANSWER_TIMEOUT, TokenMessage.class, it -> onAnswer(askedAt, it));
    setTimer("acquire", RETRY_INTERVAL, this::acquire);
  }

  private void onAnswer(Duration askedAt, Outcome<TokenMessage> outcome) {
    if (renewal != null) {
      return;
    }
    switch (outcome) {
      case Outcome.Ok(Acquired acquired) -> onAcquired(askedAt, acquired);
      case Outcome.Ok(Taken(Duration remaining)) -> setTimer("acquire", remaining, this::acquire);
      default -> {} // the timer asks again
    }
  }

  private void onAcquired(Duration askedAt, Acquired acquired) {
    lease = new Lease(1, acquired.length(), acquired.length().dividedBy(4));
    LeaseRenewal next = LeaseRenewal.traced(this, List.of(server), lease);
    next.onGranted(server, new Granted(acquired.token(), askedAt));
    if (next.isValid()) { // the answer may come too late
      renewal = next;
      cancelTimer("acquire");
      holdUntilExpiry(acquired.token());
      traceRole("holder", acquired.token());
      waiting.forEach(caller -> caller.complete(acquired.token()));
      waiting.clear();
      renewEvery(acquired.length().dividedBy(RENEWALS_PER_LEASE));
    }
  }

  private void renewEvery(Duration interval) {
    if (renewal.isValid()) { // after a pause, this timer may run before that of the expiry
      renewal.renew(latest.token());
      setTimer("renew", interval, () -> renewEvery(interval));
    }
  }

  /** A lease that has expired stays lost, even if its renewal is still granted. */
  private void onGranted(String from, Granted granted) {
    if (renewal != null && renewal.isValid() && granted.epoch() == latest.token()) {
      renewal.onGranted(from, granted);
      holdUntilExpiry(granted.epoch());
    }
  }

  private void holdUntilExpiry(long token) {
    Duration now = now();
    latest = new State(token, now.plus(lease.remaining(now)));
    setTimer("expiry", lease.remaining(now), this::becomeWaiting);
  }

  @Override
  public State state() {
    return latest;
  }
}
