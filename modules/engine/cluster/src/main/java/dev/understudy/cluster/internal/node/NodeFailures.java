package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.internal.Bugs;
import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.StopNote;
import dev.understudy.cluster.internal.diagnostics.Failure;
import dev.understudy.cluster.internal.diagnostics.Failure.Kind;
import dev.understudy.cluster.protocol.NodeDownException;
import dev.understudy.sim.internal.Callbacks;
import dev.understudy.storage.DiskFullException;
import dev.understudy.storage.SyncFailedException;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeoutException;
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

  private final NodeCore node;

  NodeFailures(NodeCore node) {
    this.node = node;
  }

  /** Also takes the exceptions of other futures that complete in this context, which is current. */
  void watch(Context context) {
    Callbacks.claim(context, this::inOwnCallback);
    node.world().watchThisLoop();
  }

  /** Takes an exception of a callback that the node has set. */
  void inOwnCallback(Throwable thrown) {
    if (!followsFromEnd(thrown) && isInOneProcess() && node.isInTurn()) {
      node.runtime().turns.breakOff(thrown);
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

  /** Takes an exception of the journal's work in the background. */
  void inBackground(Throwable thrown) {
    if (isOfDisk(thrown)) {
      ifBug(thrown);
    } else {
      inOwnCallback(thrown);
    }
  }

  /** Takes the cause of a failure that only we read. A bug counts as thrown; others stop nothing. */
  void ifBug(Throwable cause) {
    if (Bugs.include(cause.getClass())) {
      inOwnCallback(cause);
    } else {
      passOver(Kind.KEEPS_RUNNING, cause);
    }
  }

  /** Passes a result to a callback. A failure that it does not read at once may be read later. */
  <T> void pass(AsyncResult<T> result, Consumer<AsyncResult<T>> then) {
    WatchedResult<T> watched = new WatchedResult<>(result);
    then.accept(result.failed() ? watched : result);
    if (result.failed() && !watched.isRead) {
      ifBug(result.cause());
    }
  }

  /** Tells the world of an exception, and leaves the node running. */
  void report(Throwable thrown) {
    if (!node.isPrepared()) { // it has not been started
      new Failure("", Kind.IN_CALLBACK, thrown).log();
    } else if (followsFromEnd(thrown)) {
      passOver(Kind.AFTER_END, thrown);
    } else if (!(thrown instanceof Failpoints.Reached)) {
      node.world().failed(new Failure(node.self(), Kind.IN_CALLBACK, thrown), () -> {});
    }
  }

  /**
   * Stops the node in the middle of a turn. None of its messages leave, and only a restart can find
   * out which of its records are on the disk.
   */
  void stop(Throwable reason) {
    if (node.runtime().isStarting()) {
      halt(reason); // the world reports the failed start
    } else if (isOfDisk(reason)) {
      halt(reason);
      node.world().diskFailed(node.self(), reason);
      if (isWorthTelling(reason)) {
        node.runtime().warnings().tellSearch(Failure.ofInputOutput(node.self(), reason));
      }
    } else {
      node.world().failed(new Failure(node.self(), Kind.STOPS, reason), () -> halt(reason));
    }
  }

  private void halt(Throwable reason) {
    node.life().fail(reason);
    try {
      node.traceStop(StopNote.of(reason));
    } catch (RuntimeException | Error ofListener) {
      report(ofListener);
    }
    node.runtime().failStart(reason);
  }

  /** True for an I/O error, which stops only this node and fails no run, whoever has thrown it. */
  boolean isOfDisk(Throwable reason) {
    return reason instanceof DiskFullException
        || reason instanceof SyncFailedException
        || reason instanceof UncheckedIOException;
  }

  /** True for a callback that did not expect a node's end. That is a fault, and fails no run. */
  private static boolean followsFromEnd(Throwable thrown) {
    return CallerCode.hearsOfEnd()
        || Failure.causes(thrown).anyMatch(NodeDownException.class::isInstance);
  }

  private void passOver(Kind kind, Throwable thrown) {
    if (isWorthTelling(thrown)) {
      node.runtime().warnings().passedOver(new Failure(node.self(), kind, thrown));
    }
  }

  private static boolean isWorthTelling(Throwable thrown) {
    return Failure.causes(thrown).noneMatch(NodeFailures::isExpected);
  }

  /** True for what faults do to a correct node. It is neither counted nor logged as passed over. */
  private static boolean isExpected(Throwable cause) {
    return cause instanceof TimeoutException
        || cause instanceof Life.Ended
        || cause instanceof NodeDownException
        || cause instanceof Failpoints.Reached
        || Failure.isFaultOfDisk(cause);
  }

  private boolean isInOneProcess() {
    return node.world().placement().isEmpty();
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
