package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.CallingVerticle;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a node answer its callers in its own {@code stop()}, which Vert.x calls after the node was cut
 * off. Its open calls fail only when that has finished. Any thread may use this class.
 */
final class LastAnswers {
  /** For a {@code stop()} that never finishes, perhaps because it waits for one of those calls. */
  static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private final Promise<Boolean> over = Promise.promise(); // with true if the time was up
  private final List<Runnable> ifDurable = new ArrayList<>(); // guarded by this
  private volatile boolean hasDroppedWork;

  private LastAnswers() {}

  /** For a node that gives none, so that its calls fail as soon as it is cut off. */
  static LastAnswers none() {
    LastAnswers none = new LastAnswers();
    none.end();
    return none;
  }

  /** Those of a node that starts on this context, and of its guest. A simulation stops no verticle. */
  static LastAnswers of(NodeInstance host, Context context) {
    boolean hasStop =
        hasOwnStop(host) || (host.guest() != null && hasOwnStop(host.guest().node()));
    if (host.world().isSimulated() || !hasStop) {
      return none();
    }
    LastAnswers answers = new LastAnswers();
    Runnable giveUp = () -> answers.over.tryComplete(true);
    host.life().end().onSuccess(cutOff -> host.world().afterEvenIfClosed(MAX_WAIT, giveUp));
    CallingVerticle.afterStop(context, () -> answers.onStopped(host.runtime().turns));
    return answers;
  }

  private static boolean hasOwnStop(NodeInstance node) {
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

  /** No flush follows a stop, so those answers count only if none is needed. */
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
