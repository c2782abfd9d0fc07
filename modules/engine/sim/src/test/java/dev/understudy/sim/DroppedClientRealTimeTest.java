package dev.understudy.sim;

import static dev.understudy.sim.WorldTest.verticle;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Without the module for sockets, nothing keeps the garbage collector from closing a client. */
@Tag("real-time")
@Timeout(120)
class DroppedClientRealTimeTest {
  @Test
  @DisplayName("A run in which the collector closes a dropped client fails, and says what to do")
  void dropped() {
    World world = World.fromSeed(1); // stays open, because the cleaner might fail its close too
    world.node("rome").deploy(verticle(Vertx::createHttpClient));
    assertThatThrownBy(() -> collectUntilItFails(world))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContaining("the garbage collector has closed something")
        .hasMessageContaining("Keep it in a field, or add the module understudy-sockets");
  }

  private static void collectUntilItFails(World world) {
    while (!Thread.currentThread().isInterrupted()) {
      world.runFor(Duration.ofMillis(1));
      System.gc();
    }
  }
}
