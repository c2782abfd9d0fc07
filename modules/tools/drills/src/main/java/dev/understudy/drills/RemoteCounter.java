package dev.understudy.drills;

import dev.understudy.distributed.OtherManagers;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** A client of the counter that Vert.x's high availability keeps running. */
final class RemoteCounter implements AutoCloseable {
  private static final DeliveryOptions PATIENCE = new DeliveryOptions().setSendTimeout(500);
  private static final DeliveryOptions TO_DEPLOY = new DeliveryOptions().setSendTimeout(10_000);

  /** It prints a stack trace for each call to a dead process. Kept, or its level would be lost. */
  private static final Logger BUS = Logger.getLogger("io.vertx.core.eventbus.impl.clustered");

  /** The process that answered, and its count. */
  record Answer(long process, long count) {}

  private final Vertx vertx;

  RemoteCounter(List<String> addresses) {
    BUS.setLevel(Level.SEVERE);
    vertx = OtherManagers.load().joinHaAsClient(addresses);
  }

  /** Increments the counter; empty if there is no answer in time. */
  Optional<Answer> count() {
    return ask(OtherManagers.COUNTER, "count", PATIENCE)
        .map(JsonObject.class::cast)
        .map(json -> new Answer(json.getLong("process"), json.getLong("count")));
  }

  /** Moves the counter to the first of these processes. */
  void moveTo(Collection<Long> processes) {
    processes.forEach(process -> order(process, "undeploy"));
    order(processes.iterator().next(), "deploy");
  }

  private void order(long process, String what) {
    Outage.awaitSome(
        process + " does not " + what, () -> ask(OtherManagers.orders(process), what, TO_DEPLOY));
  }

  private Optional<Object> ask(String address, String what, DeliveryOptions patience) {
    try {
      return Optional.of(vertx
          .eventBus()
          .request(address, what, patience)
          .toCompletionStage()
          .toCompletableFuture()
          .join()
          .body());
    } catch (CompletionException silent) {
      if (silent.getCause() instanceof ReplyException reply && reply.failureCode() > 0) {
        throw new IllegalStateException(address + " failed: " + reply.getMessage(), reply);
      }
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
