package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.LeaderWatch.Leader;
import dev.understudy.cluster.MemberRole;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Whether an incarnation of a node was killed, is paused or is slow. Any thread that controls the
 * world writes it; {@link Turns} reads it on the node's event loop.
 */
public final class Life {
  /** Fails the start of a node that was crashed or stopped meanwhile. */
  public static final class Ended extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Ended() {
      super("it was stopped first", null, false, false);
    }

    /** Succeeds if this is the reason for a failure. */
    public static <T> Future<T> ignore(Throwable failure) {
      boolean isEnded = failure instanceof Ended || failure.getCause() instanceof Ended;
      return isEnded ? Future.succeededFuture() : Future.failedFuture(failure);
    }
  }

  static final MemberRole UP = new MemberRole("up", 0);
  public static final MemberRole DOWN = new MemberRole("down", 0);

  private static final Leader NO_LEADER = new Leader("", 0);

  private volatile boolean killed;
  private final Promise<Throwable> failure = Promise.promise();
  private final Promise<Void> end;
  private volatile boolean started;
  private volatile boolean paused;
  private volatile long nanosPerEvent;
  private final Entrance entrance;
  private volatile MemberRole role = UP; // the last one whose term is durable
  private int waitingRoles; // on the node's event loop only
  private volatile Leader leader = NO_LEADER; // as its last durable turn knew it
  private final AtomicReference<Runnable> onChange = new AtomicReference<>();

  /** Creates a life that completes this promise and closes this entrance at its {@link #end}. */
  Life(Promise<Void> end, Entrance entrance) {
    this.end = end;
    this.entrance = entrance;
  }

  /**
   * Ends this incarnation, in a crash or in an orderly stop. It takes no further turn, and sends and
   * saves nothing. Only its {@code stop()} may still run.
   */
  public void kill() {
    entrance.keepOpenCalls();
    synchronized (this) {
      killed = true;
    }
    announceEnd();
  }

  /**
   * Tells listeners that the node is down, and ends its open calls. It replaces {@link #kill} where
   * no turn can follow anyway: after a failed start, and in a simulation that has closed.
   */
  public void announceEnd() {
    end.tryComplete();
    entrance.close();
  }

  /**
   * Runs a short action, during which no other thread can kill the node. Returns the action's result,
   * or false without running it if the node is already killed.
   */
  public synchronized boolean unlessKilled(BooleanSupplier action) {
    return !killed && action.getAsBoolean();
  }

  /** Ends this incarnation because it cannot go on. */
  public void fail(Throwable cause) {
    entrance.keepOpenCalls();
    end.tryFail(cause);
    failure.tryComplete(cause);
    entrance.skipGracePeriod();
    kill();
  }

  /** Completes with the cause if the node stops by itself. */
  public Future<Throwable> failure() {
    return failure.future();
  }

  /** Completes when this incarnation ends, and fails with the cause if it stops by itself. */
  public Future<Void> end() {
    return end.future();
  }

  /** The role to report to listeners. Its term is durable, so no crash can take it back. */
  public MemberRole role() {
    return end().isComplete() ? DOWN : role;
  }

  /** A role with another term waits until its turn is durable, and so do all roles after it. */
  void become(MemberRole next, Outbox outbox) {
    if (waitingRoles == 0 && next.epoch() == role.epoch()) {
      tell(next);
    } else {
      waitingRoles++;
      outbox.whenDurable(() -> {
        waitingRoles--;
        tell(next);
      });
    }
  }

  private void tell(MemberRole durable) {
    role = durable;
    announceChange();
  }

  /** The leader that the node knows, if it is an {@code Elector} and runs. */
  public Optional<Leader> leader() {
    return Optional.of(leader).filter(known -> !known.name().isEmpty() && !end().isComplete());
  }

  /** Called when a turn is durable, and with it the term of its role. */
  void follow(String name) {
    if (!name.equals(leader.name()) || role.epoch() != leader.term()) {
      leader = new Leader(name, role.epoch());
      announceChange();
    }
  }

  private void announceChange() {
    Optional.ofNullable(onChange.get()).ifPresent(Runnable::run);
  }

  /** Sets the one action that runs after each change of role or leader. False if there is one already. */
  public boolean onChange(Runnable action) {
    return onChange.compareAndSet(null, action);
  }

  public boolean isKilled() {
    return killed;
  }

  void markStarted() {
    started = true;
  }

  /** True once the node has loaded its data; it has no state before that. */
  public boolean hasStarted() {
    return started;
  }

  /** The node takes no further turn until {@link #resume}. */
  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
  }

  boolean isPaused() {
    return paused;
  }

  /** Makes the node handle one event at a time, each of which takes this long; 0 ends it. */
  void slowDown(long nanos) {
    nanosPerEvent = nanos;
  }

  long nanosPerEvent() {
    return nanosPerEvent;
  }
}
