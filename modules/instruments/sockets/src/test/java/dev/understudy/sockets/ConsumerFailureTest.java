package dev.understudy.sockets;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.World;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConsumerFailureTest {
  @Test
  @DisplayName("An exception of a consumer on a process's own event bus fails the run")
  void inProcess() {
    try (World world = World.fromSeed(1)) {
      world.node("shop").run(vertx -> {
        vertx.eventBus().consumer("orders", order -> {
          throw new IllegalStateException("a bug");
        });
        vertx.setTimer(1, id -> vertx.eventBus().send("orders", "tea"));
        return vertx.timer(1).mapEmpty();
      });
      assertThatThrownBy(() -> world.runFor(Duration.ofSeconds(1))).hasRootCauseMessage("a bug");
    }
  }
}
