package dev.understudy.cluster;

import dev.understudy.cluster.Failure.Kind;
import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.ClusterWords;
import dev.understudy.cluster.internal.NodeDownException;
import dev.understudy.sim.internal.Callbacks;
import dev.understudy.storage.DiskFullException;
import dev.understudy.storage.SyncFailedException;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import java.io.UncheckedIOException;
import java.util.ConcurrentModificationException;
import java.util.NoSuchElementException;
import java.util.function.Consumer;

/**
 * Decides what an exception does to a node, and tells its world. In one process, an exception in a
 * callback counts like one in a handler. A member among processes only logs it, and keeps serving.
 */
final class NodeFailures {
  /** For the futures on which the node itself waits. */
  final Callbacks own = new Callbacks(this::inOwnCallback);

  /** For the futures of code that calls the node. */
  final Callbacks ofCallers = new Callbacks(this::report);

  private final Node node;

  NodeFailures(Node node) {
    this.node = node;
  }

  /** Also takes the exceptions of other futures that complete in this context, which is current. */
  void watch(Context context) {
    Callbacks.claim(context, this::inOwnCallback);
    node.setting.world().watchThisLoop();
  }

  /** Takes an exception of a callback that the node has set. */
  void inOwnCallback(Throwable thrown) {
    if (!followsFromEnd(thrown) && isInOneProcess() && node.isOnLoop() && node.turns.isHandling()) {
      node.turns.breakOff(thrown);
    } else {
      report(thrown);
    }
  }

  /** Takes an exception from the end of a turn, such as that of a message that cannot be sent. */
  void inSending(Throwable thrown) {
    if (isInOneProcess()) {
      stop(thrown);
    } else {
      report(thrown);
    }
  }

  /** Takes the cause of a failed future that only we read. Most causes, like timeouts, are no bugs. */
  void ifBug(Throwable cause) {
    if (cause instanceof InvariantBroken
        || cause instanceof Error
        || cause instanceof NullPointerException
        || cause instanceof IndexOutOfBoundsException
        || cause instanceof NoSuchElementException
        || cause instanceof ClassCastException
        || cause instanceof ArithmeticException
        || cause instanceof UnsupportedOperationException
        || cause instanceof ConcurrentModificationException) {
      inOwnCallback(cause);
    }
  }

  /** Passes a result to a callback. If it is a failure that the callback does not read, takes that. */
  <T> void pass(AsyncResult<T> result, Consumer<AsyncResult<T>> then) {
    WatchedResult<T> watched = new WatchedResult<>(result);
    then.accept(result.failed() ? watched : result);
    if (result.failed() && !watched.isRead) {
      inOwnCallback(result.cause());
    }
  }

  /** Tells the world of an exception, and leaves the node running. */
  void report(Throwable thrown) {
    if (node.setting == null) { // it has not been started
      new Failure("", Kind.IN_CALLBACK, thrown).log();
    } else if (followsFromEnd(thrown)) {
      passOver(thrown);
    } else if (!(thrown instanceof Failpoints.Reached)) {
      node.setting.world().failed(new Failure(node.self(), Kind.IN_CALLBACK, thrown), () -> {});
    }
  }

  /**
   * Stops the node in the middle of a turn. None of its messages leave, and only a restart can find
   * out which of its records are on the disk.
   */
  void stop(Throwable reason) {
    if (node.isStarting()) {
      halt(reason); // the world reports the failed start
    } else if (isOfDisk(reason)) {
      halt(reason);
      node.setting.world().diskFailed(node.self(), reason);
    } else {
      node.setting.world().failed(new Failure(node.self(), Kind.STOPS, reason), () -> halt(reason));
    }
  }

  private void halt(Throwable reason) {
    node.life.fail(reason);
    try {
      node.trace(ClusterWords.STOPS + reason.getMessage());
    } catch (RuntimeException | Error ofListener) {
      report(ofListener);
    }
    node.failStart(reason);
  }

  /** True for an I/O error, which counts as a fault of the machine and stops only this node. */
  boolean isOfDisk(Throwable reason) {
    return reason instanceof DiskFullException
        || reason instanceof SyncFailedException
        || reason instanceof UncheckedIOException;
  }

  /** True for a callback that did not expect a node's end. That is a fault, and fails no run. */
  private static boolean followsFromEnd(Throwable thrown) {
    return CallerCode.hearsOfEnd() || NodeDownException.causes(thrown);
  }

  private void passOver(Throwable thrown) {}

  private boolean isInOneProcess() {
    return node.setting.placement().isEmpty();
  }

  /** A result that knows whether somebody has read it. */
  private static final class WatchedResult<T> implements AsyncResult<T> {
    private final AsyncResult<T> result;
    private boolean isRead;

    WatchedResult(AsyncResult<T> result) {
      this.result = result;
    }

    @Override
    public T result() {
      isRead = true; // null may be how the callback recognizes a failure
      return result.result();
    }

    @Override
    public Throwable cause() {
      isRead = true;
      return result.cause();
    }

    @Override
    public boolean succeeded() {
      return cause() == null;
    }

    @Override
    public boolean failed() {
      return cause() != null;
    }

    @Override
    public String toString() {
      return failed() ? cause().toString() : String.valueOf(result());
    }
  }
}
