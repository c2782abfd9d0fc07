package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Cluster;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Creates the Vertx of a {@link LocalWorld}. */
final class LocalVertx {
  private static final String NO_DNS = "vertx.disableDnsResolver";

  private LocalVertx() {}

  /** On the thread of a verticle, Vert.x would warn that a second instance may be a mistake. */
  static Vertx create(int loops) {
    return Vertx.currentContext() == null
        ? withoutDns(loops)
        : onNewThread(() -> withoutDns(loops));
  }

  /**
   * Makes a short call to this Vertx. Vert.x runs all that follows on the caller's context, but that
   * of another Vertx may close at any time, and a worker may block its own while it waits.
   */
  static <T> T apartFromCaller(Vertx vertx, Supplier<T> call) {
    Context caller = Vertx.currentContext();
    boolean isOwnLoop =
        caller != null && caller.owner().equals(vertx) && Context.isOnEventLoopThread();
    return caller == null || isOwnLoop ? call.get() : onNewThread(call);
  }

  /**
   * Undeploys a verticle, if it is still deployed. If the {@code stop()} of a child fails, Vert.x
   * removes only the children, so that takes a second call.
   */
  static Future<Void> undeploy(Vertx vertx, String id) {
    return apartFromCaller(vertx, () -> vertx.undeploy(id))
        .recover(first -> vertx.undeploy(id).onSuccess(gone -> logFailedStop(first)))
        .otherwiseEmpty();
  }

  private static void logFailedStop(Throwable cause) {
    System.getLogger(Cluster.class.getName())
        .log(System.Logger.Level.WARNING, "the stop() of a node has failed", cause);
  }

  private static <T> T onNewThread(Supplier<T> call) {
    return CompletableFuture.supplyAsync(call, task -> new Thread(task).start()).join();
  }

  /** Switches DNS off for this Vertx only; other ones in this process may need it. */
  private static synchronized Vertx withoutDns(int loops) {
    String before = System.setProperty(NO_DNS, "true");
    try {
      return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(loops));
    } finally {
      if (before == null) {
        System.clearProperty(NO_DNS);
      } else {
        System.setProperty(NO_DNS, before);
      }
    }
  }
}
