package dev.understudy.sockets;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.sim.World;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import shop.Waits;

/** A wait that a world cannot simulate is refused. One for a real thread is not. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WaitingRealTimeTest {
  private static void assertRefused(World world, String place, Waits.Code wait) {
    List<Throwable> thrown = new ArrayList<>();
    world.node("shop").run(vertx -> {
      Waits.places().get(place).accept(vertx, () -> thrown.add(catchThrowable(wait::run)));
      return Future.succeededFuture();
    });
    world.runFor(ofSeconds(2));
    world.node("shop").kill();
    assertThat(thrown).as(place).hasSize(1);
    assertThat(thrown.get(0))
        .as(place)
        .hasMessageContainingAll("nothing else runs", "(Waits.java:");
    assertThat(Layer.of(world).warnings().all()).contains(thrown.get(0).getMessage());
  }

  @Test
  @Tag("thorough")
  @DisplayName("Each way to wait is refused with its line")
  void ways() {
    try (World world = World.fromSeed(1).withSockets()) {
      Waits.endless().forEach(wait -> assertRefused(world, "scheduled", wait));
    }
  }

  @Test
  @DisplayName("A wait is refused in each place where a process runs code")
  void places() {
    try (World world = World.fromSeed(1)) {
      world.allowBlockingCode();
      Waits.places()
          .keySet()
          .forEach(place -> assertRefused(world, place, Waits.endless().get(0)));
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A wait on a monitor is interrupted, and the interrupt does not reach the world")
  void monitor() {
    try (World world = World.fromSeed(1)) {
      world.allowBlockingCode();
      assertRefused(world, "blocking", Waits::onAMonitor);
      assertThat(Thread.interrupted()).isFalse();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A wait for a lock that stays held is refused with its line")
  void locks() {
    try (World world = World.fromSeed(1).withSockets()) {
      Waits.forLocks().forEach(wait -> assertRefused(world, "handler", wait));
    }
  }

  @Test
  @DisplayName("A timed wait times out, with a warning that has its line, but not in a pool")
  void timed() {
    try (World world = World.fromSeed(1).withSockets()) {
      world
          .node("bank")
          .deploy(context -> Future.succeededFuture(assertThat(Waits.timed()).containsOnly(false)));
      assertThat(Layer.of(world).warnings().all())
          .hasSize(4)
          .allMatch(warning -> warning.contains("(Waits.java:"));
      world.allowBlockingCode();
      assertRefused(world, "pool", Waits::timed);
    }
  }

  @Test
  @DisplayName("A wait that ends without the world is not refused")
  void harmless() {
    try (World world = World.fromSeed(1)) {
      world.allowBlockingCode();
      world
          .node("shop")
          .deploy(context ->
              Future.succeededFuture(assertThat(Waits.harmless()).containsExactly(1, false, true)));
      String answer = world.node("bank").run(vertx -> vertx.executeBlocking(Waits::forARealThread));
      assertThat(answer).isEqualTo("bear");
    }
  }

  @Test
  @DisplayName("On the event loop, await fails as it does in Vert.x")
  void onTheLoop() {
    try (World world = World.fromSeed(1).withSockets()) {
      assertThatThrownBy(() -> Stage.in(world, "shop", Waits::await))
          .hasRootCauseMessage("Cannot be called on a Vert.x event-loop thread");
    }
  }
}
