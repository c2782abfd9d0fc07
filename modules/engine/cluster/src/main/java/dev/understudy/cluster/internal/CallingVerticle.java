package dev.understudy.cluster.internal;

import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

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
  private static boolean isClosed(Context context) {
    return ((ContextInternal) context).closeFuture().isClosed();
  }

  /** Runs an action on the loop of a verticle, once its {@code stop()} has finished or its start failed. */
  public static void afterStop(Context context, Runnable action) {
    ((ContextInternal) context).closeFuture().future().onComplete(closed -> {
      if (isOnThreadOf(context) || !runOn(context, action)) {
        action.run();
      }
    });
  }

  /**
   * Takes a step when a verticle has stopped or failed to start, and at once if it has. Its undeployment
   * waits for the step, and ignores a failure. The result cancels the step.
   */
  public static Runnable atEnd(Context context, Supplier<Future<?>> step) {
    CloseFuture end = ((ContextInternal) context).closeFuture();
    Closeable hook = done -> step.get().onComplete(over -> done.succeed());
    if (!end.add(hook)) {
      hook.close(Promise.promise());
    }
    return () -> end.remove(hook);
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
        ? outliving(caller).promise()
        : otherwise.promise();
  }

  /** A context for futures, which still calls back when the Vertx of this one has closed. */
  private static ContextInternal outliving(ContextInternal caller) {
    ListenerOwner owner = ListenerOwner.current(); // the caller may only have borrowed the context
    InvocationHandler calls = (self, method, values) -> {
      if (method.getName().equals("promise")) {
        return InvocationHandler.invokeDefault(self, method, values);
      } else if (method.getName().equals("execute") && values[0] instanceof Runnable callback) {
        execute(caller, () -> caller.dispatch(() -> owner.runFor(callback)));
        return null;
      }
      try {
        return method.invoke(caller, values);
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    };
    Class<?>[] types = {ContextInternal.class};
    return (ContextInternal)
        Proxy.newProxyInstance(ContextInternal.class.getClassLoader(), types, calls);
  }

  private static void execute(ContextInternal caller, Runnable callback) {
    try {
      caller.execute(callback);
    } catch (RejectedExecutionException closed) {
      if (caller.isEventLoopContext()) {
        callback.run();
      } else {
        ForkJoinPool.commonPool()
            .execute(callback); // a worker's code may block, and a node must not
      }
    }
  }

  /** Runs a task on a context. Returns false, and drops the task, if its Vertx has closed. */
  public static boolean runOn(Context context, Runnable task) {
    try {
      context.runOnContext(there -> task.run());
      return true;
    } catch (RejectedExecutionException closed) {
      return false;
    }
  }

  /** True in a task of this context or of a duplicate, as the event bus makes them. False for null. */
  public static boolean isCurrent(Context context) {
    return Vertx.currentContext() instanceof ContextInternal current
        && current.unwrap().equals(context);
  }

  /** True on the event loop of this context, which other contexts may share. */
  public static boolean isOnThreadOf(Context context) {
    return ((ContextInternal) context).inThread();
  }

  /** True if both contexts have the same event loop, which in a simulation is one machine. */
  public static boolean shareLoop(Context one, Context other) {
    return Objects.equals(
        ((ContextInternal) one).nettyEventLoop(), ((ContextInternal) other).nettyEventLoop());
  }

  /** The failure of something that an ended verticle has begun. */
  public static IllegalStateException ended() {
    return new IllegalStateException("the verticle that began this has ended, and this ends with"
        + " it: call it from a verticle that stays deployed, or from outside any verticle");
  }
}
