package dev.understudy.sockets;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import shop.Lives;

class LifeCycleTest {
  private final List<Object> notes = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"System.exit, [hook]", "Runtime.exit, [hook]", "Runtime.halt, []"})
  @DisplayName("An exit ends its process and does not return, and a halt skips the hooks")
  void exit(String how, String expected) {
    try (World world = World.fromSeed(1)) {
      world.node("shop").run(vertx -> {
        Lives.addHook(() -> notes.add("hook"));
        Lives.addHook(() -> notes.add("removed")).run();
        return Future.succeededFuture(vertx.setTimer(10, timer -> {
          Lives.exit(how);
          notes.add("returned");
        }));
      });
      world.runFor(ofSeconds(1));
      assertThat(notes).hasToString(expected);
      assertThat(world.node("shop").isCrashed()).isTrue();
      assertThat(world.http().report()).contains("shop exits with status 3");
    }
  }

  @WorldTest(seeds = 1)
  @DisplayName("An exit fails a start that is not over, and is refused outside all nodes")
  void exitAtTheStart(World world) {
    assertThatThrownBy(() -> world
            .node("shop")
            .run(vertx -> vertx.timer(5).map(now -> {
              Lives.exit("System.exit");
              return null;
            })))
        .hasMessageContaining("exits with status 3 before it has started");
    world.vertx().setTimer(1, timer -> Lives.exit("System.exit"));
    assertThatThrownBy(world::runUntilIdle).hasMessageContaining("would end the JVM of the tests");
  }

  @WorldTest(seeds = 3)
  @DisplayName("After SIGTERM a hook can wait while the requests in flight are answered")
  void drains(World world) {
    SimulatedNode shop = world.node("shop");
    shop.run(Lives::launch);
    Future<String> answer = Stage.get(world.vertx(), "shop");
    world.runFor(ofMillis(100));
    world.await(shop.terminate(ofSeconds(30)));
    assertThat(world.await(answer)).isEqualTo("bear");
    assertThat(world.now()).isLessThan(ofSeconds(2));
    assertThat(shop.isCrashed()).isTrue();
  }

  @WorldTest(seeds = 1)
  @DisplayName("A hook that does not wait loses the requests in flight, as in a JVM")
  void doesNotWait(World world) {
    world.node("shop").run(vertx -> {
      Lives.addHook(vertx::close);
      return vertx.deployVerticle(new Lives.Draining());
    });
    Future<String> answer = Stage.get(world.vertx(), "shop");
    world.runFor(ofMillis(100));
    world.await(world.node("shop").terminate(ofSeconds(30)));
    assertThatThrownBy(() -> world.await(answer)).hasMessageContaining("closed");
  }

  @WorldTest(seeds = 1)
  @DisplayName("A hook waits in virtual time until its grace is over, and a kill runs no hook")
  void grace(World world) {
    SimulatedNode shop = world.node("shop");
    shop.run(vertx -> Future.succeededFuture(Lives.addHook(() -> Lives.dawdle(notes))));
    shop.kill();
    world.await(shop.restarting());
    world.await(shop.terminate(ofSeconds(8)));
    assertThat(notes).containsExactly(2L, false, 5L, "unwound");
    assertThat(world.now()).isEqualTo(ofSeconds(8));
    assertThat(world.http().report()).contains("killed at the end of its grace period");
  }

  @WorldTest(seeds = 1)
  @DisplayName("While a task runs, the thread has the name of its node, which loggers print")
  void threadName(World world) {
    String before = Thread.currentThread().getName();
    String name = world
        .node("shop")
        .run(vertx -> Future.succeededFuture(Thread.currentThread().getName()));
    assertThat(name).isEqualTo("shop");
    assertThat(Thread.currentThread().getName()).isEqualTo(before);
  }
}
