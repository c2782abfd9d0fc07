package dev.understudy.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Findings;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sockets.WorldChaos.Mishap;
import dev.understudy.sockets.internal.traffic.Event;
import dev.understudy.sockets.internal.traffic.NodeStep;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import shop.Holders;
import shop.Lives;

/** What a search aims at, what it restarts, and what it warns of. */
class SearchTest {
  private static Future<?> listen(Vertx vertx) {
    return vertx.createNetServer().connectHandler(socket -> {}).listen(80);
  }

  private static void every(World world, String node, Runnable work) {
    world.node(node).run(vertx -> Future.succeededFuture(vertx.setPeriodic(500, it -> work.run())));
  }

  @Test
  @DisplayName("A rare kind of step is drawn as often as a path with a hundred names")
  void kinds() {
    List<List<String>> kinds = Stream.concat(
            Stream.of("/pay/17"),
            IntStream.range(0, 100).mapToObj(length -> "/users/a" + "n".repeat(length)))
        .map(path -> new Event.Request("POST", path).kind())
        .toList();
    RandomStream random = new RandomStream(1, "kinds");
    assertThat(IntStream.range(0, 200)
            .filter(it -> NodeStep.draw(kinds, random).contains("/pay"))
            .count())
        .isBetween(80L, 120L);
    assertThat(new Event.Request("POST", "/pay/18").kind()).isEqualTo(kinds.get(0));
  }

  @Test
  @DisplayName("A target that nobody calls is no pass, unlike one that only uses the event bus")
  void idle() {
    String report = WorldChaos.of(world -> {
          world.node("shop").run(vertx -> listen(vertx).mapEmpty());
          return world.node("ticker").deploy(ticker());
        })
        .faults("shop")
        .faults(SearchTest::ticker, "ticker")
        .search(3)
        .report();
    assertThat(report).contains("0 requests", "'shop' never served").doesNotContain("'ticker'");
    assertThat(report).startsWith("The verdict on 3 runs is unknown");
    assertThatThrownBy(WorldChaos.of(world -> world.node("shop").run(SearchTest::listen))
            .search(1)::assertKept)
        .hasMessageContaining("is unknown: no node sent anything");
  }

  private static Deployable ticker() {
    return context -> Future.succeededFuture(
        context.owner().setPeriodic(500, it -> context.owner().eventBus().publish("ticks", 1)));
  }

  @Test
  @DisplayName("The static fields that a killed process has changed are named, and no others")
  void staticFields() {
    String report = WorldChaos.of(world -> {
          every(world, "shop", Holders::sell);
          every(world, "bank", Holders::charge);
          return world;
        })
        .faults("shop")
        .only(Mishap.KILL)
        .search(3)
        .report();
    assertThat(report.lines().filter(line -> line.contains("A real kill would have reset it")))
        .map(
            line -> line.replaceFirst(".*shop\\.Holders\\W(\\S+) changed while 'shop' ran.*", "$1"))
        .containsExactlyInAnyOrder(
            "KEYS",
            "IDS",
            "SESSIONS",
            "SLOTS",
            "SALES",
            "PERMITS",
            "TAGS",
            "count",
            "Registry.INSTANCE");
  }

  @Test
  @DisplayName("A process that exits without its database is restarted, until it can start")
  void supervised() {
    List<Duration> starts = new ArrayList<>();
    WorldChaos.of(world -> {
          world.node("db").run(vertx -> listen(vertx).mapEmpty());
          world.node("shop").run(vertx -> {
            starts.add(world.now());
            return vertx
                .createNetClient()
                .connect(80, "db")
                .onSuccess(socket -> socket.closeHandler(closed -> Lives.exit("System.exit")));
          });
          return world.node("shop");
        })
        .faults("db")
        .allowingIdle("db")
        .only(Mishap.KILL)
        .eventually("the shop runs", shop -> !shop.isCrashed())
        .search(10)
        .assertKept();
    assertThat(starts.stream().filter(start -> start.toMillis() > 50)).hasSizeGreaterThan(20);
  }

  @Test
  @DisplayName("A process that never starts again is a finding, and its restarts back off")
  void neverStarts() {
    List<Long> starts = new ArrayList<>();
    Findings findings = WorldChaos.of(world -> {
          starts.clear();
          return world.node("shop").run(vertx -> {
            starts.add(world.now().toMillis());
            return starts.size() == 1
                ? Future.succeededFuture()
                : Future.failedFuture("stale lock");
          });
        })
        .faults("shop")
        .only(Mishap.KILL)
        .search(1);
    assertThat(findings.report())
        .containsPattern("shop did not restart: it fails to start.*stale lock");
    assertThat(IntStream.range(2, 8).mapToObj(i -> starts.get(i) - starts.get(i - 1)))
        .containsExactly(100L, 200L, 400L, 800L, 1600L, 1600L);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A search of rolling restarts stops one node at a time, and finds a missing drain")
  void rolling() {
    assertThat(rollingRestarts(Lives::launch).failures()).isZero();
    assertThat(
            rollingRestarts(vertx -> vertx.deployVerticle(new Lives.Draining())).report())
        .contains("no request is cut off", "gets SIGTERM; shutdown hooks: 0");
  }

  private static Findings rollingRestarts(Function<Vertx, Future<String>> main) {
    record Site(List<SimulatedNode> shops, List<Throwable> failures) {}
    return WorldChaos.of(world -> {
          Site site = new Site(List.of(world.node("rome"), world.node("oslo")), new ArrayList<>());
          site.shops().forEach(shop -> shop.run(main));
          Stage.get(world.vertx(), "rome").onFailure(site.failures()::add);
          world.runFor(Duration.ofMillis(50));
          return site;
        })
        .faults("rome", "oslo")
        .only(Mishap.TERMINATE)
        .during(Duration.ofSeconds(1))
        .always("one is up", site -> !site.shops().stream().allMatch(SimulatedNode::isCrashed))
        .always("no request is cut off", site -> site.failures().isEmpty())
        .search(15);
  }

  @Test
  @DisplayName("The report of an exception says where it was thrown")
  void thrown() {
    WorldChaos<World> search = WorldChaos.of(world -> {
      every(world, "shop", () -> {
        throw new ArithmeticException("boom");
      });
      return world;
    });
    assertThat(search.search(1).report()).containsPattern("thrown at .*SearchTest.java");
  }

  @Test
  @DisplayName("A search has SIGTERM only on request")
  void onRequest() {
    WorldChaos<World> search = WorldChaos.of(world -> {
          every(world, "shop", () -> {});
          return world;
        })
        .faults("shop");
    assertThat(search.search(1).report()).doesNotContain("TERMINATE");
    assertThat(search.also(Mishap.TERMINATE).search(1).report()).contains("TERMINATE", "KILL");
  }
}
