package dev.understudy.cluster;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.CompletableFuture;

/** Creates the Vertx of a {@link LocalWorld}. */
final class LocalVertx {
  private static final String NO_DNS = "vertx.disableDnsResolver";

  private LocalVertx() {}

  /** On the thread of a verticle, Vert.x would warn that a second instance may be a mistake. */
  static Vertx create(int loops) {
    return Vertx.currentContext() == null
        ? withoutDns(loops)
        : CompletableFuture.supplyAsync(() -> withoutDns(loops), task -> new Thread(task).start())
            .join();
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
