package dev.understudy.raft;

import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.CallingVerticle;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The code that has given a member a listener: a verticle, or a thread outside Vert.x. */
final class Caller {
  private static final Logger LOG = Logger.getLogger(RaftServer.class.getName());

  private final Context context; // null outside Vert.x

  private Caller(Context context) {
    this.context = context;
  }

  static Caller current() {
    return new Caller(Vertx.currentContext());
  }

  boolean hasEnded() {
    return CallingVerticle.hasEnded(context);
  }

  /** Runs the caller's code on its context, whose exception handler gets what it throws; or here. */
  void run(Runnable code) {
    if (context == null || !CallingVerticle.runOn(context, code)) {
      runHere(code); // also after its Vertx has closed: a thread may wait for a future that it
      // completes
    }
  }

  /** Nothing that an application's listener throws may stop its member. */
  static void runHere(Runnable code) {
    try {
      CallerCode.run(code);
    } catch (Throwable thrown) {
      LOG.log(Level.WARNING, "a listener of a member has failed", thrown);
    }
  }
}
