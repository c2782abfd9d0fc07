package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.CallingVerticle;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The time in which a killed node may still answer its callers, in its own {@code stop()}. Its open
 * calls fail only when that method has finished. Any thread may use this class.
 */
final class StopGracePeriod {
  /** For a {@code stop()} that never finishes, perhaps because it waits for one of those calls. */
  static final Duration LIMIT = Duration.ofSeconds(10);

  private final Promise<Boolean> over = Promise.promise(); // with true if the time was up
  private final List<Runnable> ifDurable = new ArrayList<>(); // guarded by this
  private volatile boolean hasDroppedWork;

  private StopGracePeriod() {}

  /** A period that is already over, so that calls fail as soon as the node is killed. */
  static StopGracePeriod none() {
    StopGracePeriod none = new StopGracePeriod();
    none.end();
    return none;
  }

  /**
   * The period of a node that starts on this context, and of its guest. There is none in a
   * simulation, which never calls {@code stop()}.
   */
  static StopGracePeriod of(NodeCore host, Context context) {
    boolean hasStop =
        hasOwnStop(host) || (host.guest() != null && hasOwnStop(host.guest().node()));
    if (host.world().isSimulated() || !hasStop) {
      return none();
    }
    StopGracePeriod period = new StopGracePeriod();
    Runnable giveUp = () -> period.over.tryComplete(true);
    host.life().end().onSuccess(killed -> host.world().afterEvenIfClosed(LIMIT, giveUp));
    CallingVerticle.afterStop(context, () -> period.onStopped(host.runtime().turns));
    return period;
  }

  private static boolean hasOwnStop(NodeCore node) {
    try {
      return node.verticle().getClass().getMethod("stop").getDeclaringClass() != Node.class;
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException("a node has no stop()", impossible);
    }
  }

  /** True once the node can answer no more. */
  boolean isOver() {
    return over.future().isComplete();
  }

  void whenOver(Runnable action) {
    if (isOver()) {
      action.run();
    } else {
      over.future().onComplete(now -> action.run());
    }
  }

  /** Runs an action if {@code stop()} takes too long. */
  void whenLate(Runnable action) {
    over.future().onSuccess(isLate -> {
      if (isLate) {
        action.run();
      }
    });
  }

  /** Expects no further answer. */
  void end() {
    over.tryComplete(false);
  }

  /** Takes an answer to {@link Node#begin}, which promises that the node's records are durable. */
  synchronized void addIfDurable(Runnable answer) {
    ifDurable.add(answer);
  }

  void onDroppedWork() {
    hasDroppedWork = true;
  }

  /** Gives the answers of {@link #addIfDurable}, unless a flush is missing. None follows a kill. */
  void giveIfDurable(Turns turns) {
    if (turns.isAllDurable() && !hasDroppedWork) {
      takeAnswers().forEach(Runnable::run);
    }
  }

  private void onStopped(Turns turns) {
    giveIfDurable(turns);
    end();
  }

  private synchronized List<Runnable> takeAnswers() {
    List<Runnable> answers = List.copyOf(ifDurable);
    ifDurable.clear();
    return answers;
  }
}
