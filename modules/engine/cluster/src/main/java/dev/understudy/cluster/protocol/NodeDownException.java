package dev.understudy.cluster.protocol;

import io.vertx.core.Future;

/** Fails a call into a node that does not run. That is a fault like any other, and no bug. */
public final class NodeDownException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** When the call was made, and what its caller is told. */
  public enum Moment {
    BEFORE_START("cannot ask or take a call before it has started: call cluster.join(name, node)"
        + " first, or wait for its start"),
    WHILE_RUNNING("has crashed or stopped during this call, which may or may not have taken"
        + " effect: ask another node, or the one that its next start creates"),
    AFTER_END("has crashed or stopped, so this call has no effect: call another node, or the one"
        + " that its next start creates");

    private final String words;

    Moment(String words) {
      this.words = words;
    }
  }

  private final Moment called;

  /** Creates the failure of a call into the node that these words name. */
  public NodeDownException(String node, Moment called) {
    super(node + " " + called.words);
    this.called = called;
  }

  /** When the call was made. */
  public Moment called() {
    return called;
  }

  /** Gives a call that was open at the end of its node this result, and keeps any other failure. */
  public static <T> Future<T> ifOpen(Throwable failure, T result) {
    return failure instanceof NodeDownException down && down.called == Moment.WHILE_RUNNING
        ? Future.succeededFuture(result)
        : Future.failedFuture(failure);
  }
}
