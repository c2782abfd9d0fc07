package dev.understudy.sockets;

import static dev.understudy.sockets.Stage.in;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.netty.util.HashedWheelTimer;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import shop.Pools;
import shop.Workers;

class HandOffTest {
  @WorldTest(seeds = 1)
  @DisplayName("The timers of a pool follow virtual time, until it is shut down")
  void timers(World world) {
    List<Instant> ticks = in(world, "rome", vertx -> Pools.ticks());
    world.runUntilIdle();
    assertThat(ticks)
        .map(Instant::toString)
        .containsExactly("2026-01-01T00:01:00Z", "2026-01-01T00:02:00Z");
    assertThat(world.http().report()).contains("is dropped, because the pool is shut down");
    assertThatThrownBy(() -> in(world, "rome", vertx -> Pools.tooLate()))
        .hasRootCauseInstanceOf(RejectedExecutionException.class);
  }

  @WorldTest(seeds = 1)
  @DisplayName("An executor without threads is not refused")
  void standIn(World world) {
    assertThat(world.node("rome").<Void>run(Pools::throughStandIn)).isNull();
  }

  @WorldTest(seeds = 1)
  @DisplayName("A future that never completes names a refusal that was swallowed")
  void swallowed(World world) {
    assertThatThrownBy(() -> world.node("rome").run(vertx -> Pools.swallowing()))
        .hasMessageContainingAll("never completes", "Pools$Worker.start would leave");
  }

  @WorldTest(seeds = 1)
  @DisplayName("It also names a thread that was allowed")
  void allowed(World world) {
    world.allowBlockingCode();
    assertThatThrownBy(() -> world.node("rome").run(vertx -> Pools.swallowing()))
        .hasMessageContainingAll("never completes", "Virtual time does not wait");
  }

  @WorldTest(seeds = 1)
  @DisplayName("Blocking code that waits for the clock is refused, and does not hang")
  void waits(World world) {
    world.allowBlockingCode();
    assertThatThrownBy(
            () -> world.node("rome").run(vertx -> vertx.executeBlocking(Pools::waitASecond)))
        .hasMessageContaining("parkNanos waits in real time");
  }

  @WorldTest(seeds = 1)
  @Tag("thorough")
  @DisplayName("The work of a pool is refused, and on request it runs as blocking code of its node")
  void pools(World world) {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    Supplier<String> work = () -> Thread.currentThread().getName();
    Function<Workers.Way, String> run = way -> Stage.on(
        world,
        "rome",
        vertx -> Future.future(done -> {
          try {
            Future.fromCompletionStage(way.run(pool, work)).onComplete(done);
          } catch (Exception refused) {
            done.complete(refused.getMessage());
          }
        }));
    assertThat(Workers.ways().values()).map(run).allMatch(it -> it.contains("would leave"));
    world.allowBlockingCode();
    assertThat(Workers.ways().values()).map(run).containsOnly("rome");
    pool.shutdown();
    assertThat(run.apply(Workers.ways().get("submit and get"))).contains("is shut down");
    assertThatThrownBy(() -> in(world, "rome", vertx -> Pools.consume()))
        .hasMessageContaining("the work of an executor waits");
    assertThatThrownBy(() -> in(world, "rome", vertx -> Pools.poll()))
        .hasMessageContaining("has slept 1000 times");
  }

  @WorldTest(seeds = 1)
  @DisplayName("Netty's timer and virtual-thread verticles are refused")
  void refused(World world) {
    HashedWheelTimer timer = new HashedWheelTimer();
    assertThatThrownBy(() -> in(world, "rome", vertx -> Pools.wheel(timer)))
        .hasMessageContaining("HashedWheelTimer.newTimeout would leave");
    timer.stop();
    DeploymentOptions virtual =
        new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD);
    Function<Vertx, Future<String>> deploy =
        vertx -> vertx.deployVerticle(context -> Future.succeededFuture(), virtual);
    assertThatThrownBy(() -> world.node("oslo").run(deploy))
        .hasMessageContaining("virtual-thread verticle");
    assertThatThrownBy(() -> world.await(deploy.apply(world.vertx())))
        .hasMessageContaining("virtual-thread verticle");
  }

  @Test
  @DisplayName("A woken thread, the timer of an initializer and TCP keep-alive get a warning")
  void warnings() {
    try (World world = World.fromSeed(1)) {
      assertThatThrownBy(() -> world.node("oslo").run(vertx -> Pools.wake()))
          .hasMessageContainingAll("never completes", "Pools$Worker is a real thread");
      in(world, "rome", vertx -> Pools.Sweeper.POOL.shutdownNow());
      Stage.serveName(world, "rome");
      world
          .node("paris")
          .run(vertx -> vertx
              .createNetClient(new NetClientOptions().setTcpKeepAlive(true))
              .connect(80, "rome"));
      assertThat(world.http().report())
          .contains("static initializer of shop.Pools$Sweeper", "setTcpKeepAlive");
    }
  }
}
