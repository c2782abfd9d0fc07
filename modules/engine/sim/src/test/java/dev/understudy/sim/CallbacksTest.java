package dev.understudy.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Vert.x discards what a callback throws if its future has no context. A world does not. */
class CallbacksTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @AutoClose
  private final World world = World.fromSeed(1);

  private static void throwInCallback(String message) {
    Promise<Void> own = Promise.promise();
    own.future().onSuccess(done -> {
      throw new IllegalStateException(message);
    });
    own.complete();
  }

  @Test
  @DisplayName("An exception in the callback of a verticle's own promise fails the run")
  void ownPromise() {
    world.vertx().setTimer(1, id -> throwInCallback("a bug"));
    assertThatThrownBy(() -> world.runFor(SECOND))
        .isInstanceOf(SimulationFailure.class)
        .hasRootCauseMessage("a bug");
  }

  private static Future<?> throwInConsumer(Context context) {
    context.owner().eventBus().consumer("orders", order -> {
      throw new IllegalStateException("a bug");
    });
    context.owner().setTimer(1, id -> context.owner().eventBus().send("orders", "tea"));
    return Future.succeededFuture();
  }

  @Test
  @DisplayName("An exception in the handler of an event-bus consumer fails the run")
  void consumer() {
    world.node("shop").deploy(CallbacksTest::throwInConsumer);
    assertThatThrownBy(() -> world.runFor(SECOND)).hasRootCauseMessage("a bug");
  }

  @Test
  @DisplayName("An exception handler gets it, like the exception of a handler")
  void handled() {
    List<Throwable> handled = new ArrayList<>();
    world.vertx().exceptionHandler(handled::add).setTimer(1, id -> throwInCallback("a bug"));
    world.runFor(SECOND);
    assertThat(handled).extracting(Throwable::getMessage).containsExactly("a bug");
  }

  @Test
  @DisplayName("A world watches its thread only while it runs, also after another ran inside it")
  void nested() {
    world.vertx().setTimer(1, id -> {
      try (World inner = World.fromSeed(2)) {
        inner.runFor(SECOND);
      }
      throwInCallback("of the outer world");
    });
    assertThatThrownBy(() -> world.runFor(SECOND)).hasRootCauseMessage("of the outer world");
    throwInCallback("of no world");
    world.runFor(SECOND);
  }
}
