package dev.understudy.sockets;

import static dev.understudy.sockets.Stage.answering;
import static dev.understudy.sockets.Stage.ask;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import dev.understudy.sockets.WorldChaos.Mishap;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import io.vertx.core.metrics.MetricsOptions;
import io.vertx.core.spi.metrics.VertxMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import shop.Chancy;
import shop.Extension;
import shop.Till;

class ProcessTest {
  private static DeploymentOptions named(String name) {
    return new DeploymentOptions().setConfig(JsonObject.of("name", name));
  }

  private static SimulatedNode till(World world, String node) {
    world.allowBlockingCode();
    world.node(node).run(vertx -> vertx.deployVerticle(new Till(), named(node)));
    return world.node(node);
  }

  @WorldTest(seeds = 5)
  @DisplayName("Replicas have their own codec, lock, consumer and counter, and their run repeats")
  void replicas(World world) {
    till(world, "rome");
    till(world, "oslo");
    assertThat(Stream.of("rome", "rome", "oslo", "rome").map(node -> ask(world, node)))
        .containsExactly("rome1", "rome2", "oslo1", "rome3");
  }

  @WorldTest(seeds = 3)
  @DisplayName("A restart after a kill or a crash keeps the configuration, and nothing else")
  void restarts(World world) {
    SimulatedNode rome = till(world, "rome");
    for (Runnable fault : List.<Runnable>of(rome::kill, rome::crash)) {
      assertThat(ask(world, "rome")).isEqualTo("rome1");
      fault.run();
      assertThat(ask(world, "rome")).containsAnyOf("refused", "timed out");
      world.await(rome.restarting());
    }
    assertThat(ask(world, "rome")).isEqualTo("rome1");
  }

  @WorldTest(seeds = 3)
  @DisplayName("A process ends with its Vertx, but not with one that it has replaced")
  void closes(World world) {
    till(world, "oslo");
    Vertx second = world
        .node("rome")
        .boot(builder -> builder
            .build()
            .close()
            .map(closed -> builder.build())
            .compose(vertx -> answering(vertx, "second").listen(80).map(vertx)));
    assertThat(ask(world, "rome")).isEqualTo("second");
    world.await(second.close());
    assertThat(world.node("rome").isCrashed()).isTrue();
    assertThat(ask(world, "oslo")).isEqualTo("oslo1");
  }

  @WorldTest(seeds = 3)
  @DisplayName("A job that closes its Vertx gives its result, and one that fails can run again")
  void jobs(World world) {
    SimulatedNode rome = world.node("rome");
    assertThatThrownBy(() -> rome.run(vertx -> Future.failedFuture("no configuration")))
        .hasMessageContaining("no configuration");
    String result = rome.run(vertx -> vertx.timer(10).map("done").eventually(vertx::close));
    assertThat(result).isEqualTo("done");
    assertThat(rome.isCrashed()).isTrue();
  }

  @WorldTest(seeds = 1)
  @DisplayName("The exception handler of one process hides no exception of another")
  void exceptions(World world) {
    List<Throwable> handled = new ArrayList<>();
    Function<Vertx, Future<Long>> throwing =
        vertx -> Future.succeededFuture(vertx.setTimer(1, timer -> {
          throw new ArithmeticException("boom");
        }));
    world.node("rome").run(vertx -> throwing.apply(vertx.exceptionHandler(handled::add)));
    world.runFor(ofSeconds(1));
    world.node("oslo").run(throwing);
    assertThatThrownBy(() -> world.runFor(ofSeconds(1))).hasMessageContaining("boom");
    assertThat(handled).hasSize(1);
  }

  @WorldTest(seeds = 1)
  @DisplayName("Each life of a process gets its options and its own metrics, which end with it")
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  void metrics(World world) {
    MetricsOptions own = new MetricsOptions() {}.setEnabled(true);
    List<MetricsOptions> given = new ArrayList<>();
    List<VertxMetrics> closed = new ArrayList<>();
    world
        .node("rome")
        .boot(builder -> Future.succeededFuture(builder
            .with(new VertxOptions().setMetricsOptions(own))
            .withMetrics(options -> {
              given.add(options.getMetricsOptions());
              return new VertxMetrics() {
                @Override
                public void close() {
                  closed.add(this);
                }
              };
            })
            .build()));
    world.node("rome").kill();
    world.await(world.node("rome").restarting());
    assertThat(given).hasSize(2).allMatch(options -> options == own);
    assertThat(closed).hasSize(1);
    world.close();
    assertThat(closed).hasSize(2).doesNotHaveDuplicates();
  }

  @WorldTest(seeds = 1)
  @DisplayName("An extension on the class path is loaded before the first Vertx, as gRPC needs it")
  void extension(World world) {
    String value = world
        .node("rome")
        .run(vertx ->
            Future.succeededFuture(Extension.LOCAL.get(vertx.getOrCreateContext(), () -> "bear")));
    assertThat(value).isEqualTo("bear");
    assertThat(Extension.SEEN.get().transport().getClass().getName()).contains("Virtual");
    Extension.SEEN.remove();
  }

  @WorldTest(seeds = 3)
  @DisplayName("A pool with one thread keeps the order of its work")
  void oneWorker(World world) {
    world.allowBlockingCode();
    List<Integer> order = new ArrayList<>();
    world.node("rome").run(vertx -> {
      WorkerExecutor pool = vertx.createSharedWorkerExecutor("one", 1);
      return Future.all(Stream.of(1, 2, 3, 4, 5)
          .map(number -> pool.executeBlocking(() -> order.add(number), false))
          .toList());
    });
    assertThat(order).containsExactly(1, 2, 3, 4, 5);
  }

  @WorldTest(seeds = 1)
  @DisplayName("What would outlive a process, or be a second one, is refused")
  void refusals(World world) {
    SimulatedNode oslo = world.node("oslo");
    assertThatThrownBy(() -> oslo.run(vertx -> world.vertx().timer(1)))
        .hasMessageContaining("use the Vertx that run(...) gave it");
    assertThatThrownBy(() -> oslo.run(vertx -> Future.succeededFuture(Chancy.newVertx())))
        .hasMessageContaining("a new Vertx would have real threads");
    assertThatThrownBy(() -> oslo.boot(VertxBuilder::buildClustered))
        .hasMessageContaining("no cluster manager");
    SimulatedNode rome = till(world, "rome");
    assertThatThrownBy(rome::restarting).hasMessageContaining("kill it first");
    assertThatThrownBy(() -> rome.deploy(new Till())).hasMessageContaining("kill it first");
  }

  @Test
  @DisplayName("A search restarts a process as it was started, and a verticle with its options")
  void chaos() {
    List<String> names = new ArrayList<>();
    Deployable noting =
        context -> Future.succeededFuture(names.add(context.config().getString("name")));
    WorldChaos<String> search = WorldChaos.of(world -> {
          world.node("rome").run(vertx -> vertx.deployVerticle(noting, named("rome")));
          world.node("oslo").deploy(context -> Future.succeededFuture(), named("another"));
          return world.node("oslo").deploy(noting, named("oslo"));
        })
        .only(Mishap.KILL, Mishap.CRASH);
    search
        .faults("rome")
        .faults(() -> noting, "oslo")
        .allowingIdle("rome", "oslo")
        .search(5)
        .assertKept();
    assertThat(names).hasSizeGreaterThan(15).containsOnly("rome", "oslo");

    assertThatThrownBy(() -> search.faults("oslo").search(1))
        .hasMessageContaining("'oslo' has no process");
    assertThatThrownBy(() -> search.faults(() -> noting, "rome").search(1))
        .hasMessageContaining("'rome' ran a process");
    assertThatThrownBy(() -> search.faults(Till::new, "oslo").search(1))
        .hasMessageContaining("had different options");
  }
}
