package dev.understudy.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Findings;
import dev.understudy.sim.World;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.ext.web.client.WebClient;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shop stores an order and publishes its event. Also the examples of a service with a database. */
class OrdersChaosTest {
  interface Orders {
    Future<?> save(String id);
  }

  record RemoteOrders(WebClient web) implements Orders {
    @Override
    public Future<?> save(String id) {
      return web.put(80, "db", "/orders/" + id).timeout(500).send();
    }
  }

  static Set<String> startFake(World world, String node) {
    Set<String> rows = new TreeSet<>(); // outside run, so it survives a kill
    world
        .node(node)
        .run(vertx -> vertx
            .createHttpServer()
            .requestHandler(request -> {
              rows.add(request.path());
              request.response().end();
            })
            .listen(80));
    return rows;
  }

  record JdbcOrders(Vertx vertx, String url) implements Orders {
    @Override
    public Future<?> save(String id) {
      return vertx.executeBlocking(() -> {
        try (var db = DriverManager.getConnection(url);
            var insert = db.prepareStatement("merge into orders values (?)")) {
          insert.setString(1, id);
          return insert.executeUpdate();
        }
      });
    }
  }

  static String startH2(World world) {
    world.allowBlockingCode();
    return "jdbc:h2:mem:" + UUID.randomUUID() // a new database for each run
        + ";DB_CLOSE_DELAY=-1;INIT=create table if not exists orders(id varchar primary key)";
  }

  private record Stores(Set<String> orders, Set<String> events) {}

  private static Future<?> publish(WebClient web, String path) {
    return web.put(80, "broker", path).timeout(500).send().expecting(HttpResponseExpectation.SC_OK);
  }

  private static Future<Void> shop(Vertx vertx, Orders orders) {
    WebClient web = WebClient.create(vertx);
    return vertx
        .createHttpServer()
        .requestHandler(request -> {
          String id = request.getParam("id");
          Future<?> work = id == null
              ? Future.succeededFuture()
              : orders.save(id).compose(saved -> publish(web, "/orders/" + id));
          work.onComplete(end -> request.response().end());
        })
        .listen(80)
        .mapEmpty();
  }

  /** Orders twice, and asks for the shop's health fifty times as often. */
  private static void startCustomer(World world) {
    world.node("alice").run(vertx -> {
      WebClient web = WebClient.create(vertx);
      vertx.setTimer(300, timer -> web.post(80, "shop", "/orders?id=1").send());
      vertx.setTimer(700, timer -> web.post(80, "shop", "/orders?id=2").send());
      long probe = vertx.setPeriodic(10, timer -> web.get(80, "shop", "/health").send());
      return Future.succeededFuture(vertx.setTimer(1000, timer -> vertx.cancelTimer(probe)));
    });
  }

  private static Findings search(boolean hasOutbox, int seeds) {
    return WorldChaos.of(world -> {
          Stores stores = new Stores(startFake(world, "db"), startFake(world, "broker"));
          world.node("shop").run(vertx -> {
            WebClient web = WebClient.create(vertx);
            if (hasOutbox) { // the stored order is its own entry in the outbox
              vertx.setPeriodic(1000, relay -> stores.orders().forEach(it -> publish(web, it)));
            }
            return shop(vertx, new RemoteOrders(web));
          });
          startCustomer(world);
          return stores;
        })
        .faults("shop")
        .eventually("each order has its event", it -> it.events().equals(it.orders()))
        .search(seeds);
  }

  @Tag("thorough")
  @Test
  @DisplayName("A search finds the lost event behind a busy health check, and folds that traffic")
  void lostEvent() {
    Findings findings = search(false, 30);
    assertThat(findings.failures()).isGreaterThanOrEqualTo(2);
    assertThat(findings.report())
        .contains("(just after it ", "-> db  PUT /orders/", "more like those above")
        .containsPattern("never got an answer:(\\n.*)*\\n.*alice +-> shop  POST /orders");
    assertThat(findings.report().lines().filter(line -> line.contains("/health")))
        .hasSizeLessThan(20);
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  @DisplayName("With an outbox the same seeds pass, and the report counts what they tried")
  void outbox() {
    Findings findings = search(true, 30);
    findings.assertKept();
    assertThat(findings.report())
        .containsPattern(
            "[4-9]\\d faults \\([2-4]\\d just after a step.*\\d{4} requests and \\d{4} answers")
        .doesNotContain("Warning");
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  @DisplayName("With H2 a fault can come between the blocking write and the event")
  void withH2() {
    record Shop(String url, Set<String> events) {}
    Findings findings = WorldChaos.of(world -> {
          Shop shop = new Shop(startH2(world), startFake(world, "broker"));
          world.node("shop").run(vertx -> shop(vertx, new JdbcOrders(vertx, shop.url())));
          startCustomer(world);
          return shop;
        })
        .faults("shop")
        .only(WorldChaos.Mishap.KILL)
        .eventually(
            "each order has its event", it -> count(it.url()) == it.events().size())
        .search(8);
    assertThat(findings.report())
        .contains("just after it ran blocking code")
        .doesNotContain("Warning");
  }

  private static int count(String url) {
    try (var db = DriverManager.getConnection(url);
        var query = db.prepareStatement("select count(*) from orders");
        var rows = query.executeQuery()) {
      return rows.next() ? rows.getInt(1) : 0;
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
