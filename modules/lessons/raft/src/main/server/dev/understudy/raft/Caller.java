package dev.understudy.raft;

import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.RejectedExecutionException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The code that has given a member a listener: a verticle, or a thread outside Vert.x. */
final class Caller {
  private static final Logger LOG = Logger.getLogger(RaftServer.class.getName());

  private final ContextInternal context; // null outside Vert.x
  private final boolean isVerticle;

  private Caller(ContextInternal context) {
    this.context = context;
    isVerticle = context != null && context.deploymentID() != null;
  }

  static Caller current() {
    return new Caller((ContextInternal) Vertx.currentContext());
  }

  /** True once Vert.x has cancelled the verticle's timers: it has stopped, or failed to start. */
  boolean hasEnded() {
    return isVerticle && context.closeFuture().isClosed();
  }

  /** Runs the caller's code on its context, whose exception handler gets what it throws; or here. */
  void run(Runnable code) {
    if (context == null) {
      runHere(code);
      return;
    }
    try {
      context.runOnContext(there -> code.run());
    } catch (RejectedExecutionException threadsAreGone) {
      runHere(code); // another thread may wait for a future that it completes
    }
  }

  /** Nothing that an application's listener throws may stop its member. */
  static void runHere(Runnable code) {
    try {
      code.run();
    } catch (Throwable thrown) {
      LOG.log(Level.WARNING, "a listener of a member has failed", thrown);
    }
  }
}
