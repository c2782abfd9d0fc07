package dev.understudy.cluster.internal;

import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;

/** Ties what a verticle has begun to the life of that verticle. */
public final class CallingVerticle {
  private CallingVerticle() {}

  /**
   * True once Vert.x has cancelled the timers of this context's verticle: it has stopped, or failed to
   * start. False for null, and for a context without a verticle.
   */
  public static boolean hasEnded(Context context) {
    return context != null && context.deploymentID() != null && isClosed(context);
  }

  /** True if the verticle has ended and was one of this Vertx. That of another one is no parent. */
  public static boolean hasEnded(Context context, Vertx vertx) {
    return hasEnded(context) && context.owner().equals(vertx);
  }

  /** True if this context's verticle has ended or, without one, its Vertx. */
  static boolean isClosed(Context context) {
    return ((ContextInternal) context).closeFuture().isClosed();
  }

  /**
   * Deploys a child of the calling verticle, if there is one. Vert.x would let the child of an ended
   * verticle run without a parent. Here it is undeployed again, and then the future fails.
   */
  public static Future<String> deployChild(Vertx vertx, Deployable child) {
    Context caller = Vertx.currentContext();
    return vertx
        .deployVerticle(child)
        .compose(id -> hasEnded(caller, vertx)
            ? vertx.undeploy(id).transform(gone -> Future.failedFuture(ended()))
            : Future.succeededFuture(id));
  }

  /** A promise whose future calls back on the current context; without a context, one of these. */
  public static <T> Promise<T> promise(Callbacks otherwise) {
    return Vertx.currentContext() instanceof ContextInternal caller
        ? caller.promise()
        : otherwise.promise();
  }

  /** The failure of something that an ended verticle has begun. */
  public static IllegalStateException ended() {
    return new IllegalStateException("the verticle that began this has ended, and this ends with"
        + " it: call it from a verticle that stays deployed, or from outside any verticle");
  }
}
