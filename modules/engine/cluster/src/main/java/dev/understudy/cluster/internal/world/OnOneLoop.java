package dev.understudy.cluster.internal.world;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Callable;

/**
 * Runs a verticle on the event loop of another context, so that a message between the two wakes no
 * second thread. It still belongs to the Vertx that deploys it, and has the workers of that one. Vert.x
 * has no option that chooses the loop of a deployment.
 */
final class OnOneLoop implements Deployable {
  private final Deployable verticle;
  private final ContextInternal neighbour;
  private volatile ContextInternal here;

  /** The neighbour's loop must run until the verticle is undeployed. */
  OnOneLoop(Deployable verticle, Context neighbour) {
    this.verticle = verticle;
    this.neighbour = (ContextInternal) neighbour;
  }

  @Override
  public Future<?> deploy(Context context) {
    ContextInternal given = (ContextInternal) context;
    here = given.toBuilder()
        .withEventLoop(neighbour.nettyEventLoop())
        .withCloseFuture(given.closeFuture()) // which cancels its timers
        .build();
    return runHere(() -> verticle.deploy(here));
  }

  @Override
  public Future<?> undeploy(Context context) {
    return runHere(() -> verticle.undeploy(here));
  }

  private Future<?> runHere(Callable<Future<?>> step) {
    Promise<Object> done = Promise.promise();
    here.runOnContext(now -> {
      try {
        step.call().onComplete(done);
      } catch (Throwable thrown) { // as Vert.x does for a verticle
        done.fail(thrown);
      }
    });
    return done.future();
  }
}
