package dev.understudy.sockets;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Findings;
import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import dev.understudy.sockets.WorldChaos.Mishap;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.WebClient;
import io.vertx.httpproxy.HttpProxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The examples of the page on testing. */
class PaymentsChaosTest {
  /** Charges a card for each request, or once for each idempotency key. */
  static final class Bank extends VerticleBase {
    final List<String> charges = new ArrayList<>();
    private final boolean knowsKeys;

    Bank(boolean knowsKeys) {
      this.knowsKeys = knowsKeys;
    }

    @Override
    public Future<?> start() {
      Router router = Router.router(vertx);
      router.post("/charges/:order").handler(call -> {
        String order = call.pathParam("order");
        if (!knowsKeys || !charges.contains(order)) {
          charges.add(order);
        }
        vertx.setTimer(50, booked -> call.end());
      });
      return vertx.createHttpServer().requestHandler(router).listen(8080);
    }

    boolean hasNoDuplicate() {
      return charges.stream().distinct().count() == charges.size();
    }
  }

  /** Passes payments on to the bank. */
  static final class Shop extends VerticleBase {
    @Override
    public Future<?> start() {
      HttpProxy proxy = HttpProxy.reverseProxy(vertx.createHttpClient()).origin(8080, "bank");
      return vertx.createHttpServer().requestHandler(proxy).listen(8080);
    }
  }

  /** Pays twenty orders, and repeats each payment until it succeeds. */
  static final class Customer extends VerticleBase {
    @Override
    public Future<?> start() {
      pay(WebClient.create(vertx), 1);
      return Future.succeededFuture();
    }

    private void pay(WebClient web, int order) {
      if (order <= 20) {
        web.post(8080, "shop", "/charges/" + order)
            .timeout(500)
            .send()
            .expecting(HttpResponseExpectation.SC_OK)
            .onComplete(paid ->
                vertx.setTimer(100, next -> pay(web, paid.failed() ? order : order + 1)));
      }
    }
  }

  @WorldTest(seeds = 3)
  void aRetryAfterAKillChargesTwice(World world) {
    Bank bank = new Bank(false); // does not recognize repeated payments
    world.node("bank").run(vertx -> vertx.deployVerticle(bank));
    world.node("shop").run(vertx -> vertx.deployVerticle(new Shop()));
    world.node("alice").run(vertx -> vertx.deployVerticle(new Customer()));
    world.runFor(ofMillis(30)); // the bank is booking the first payment
    world.node("shop").kill();
    world.await(world.node("shop").restarting()); // calls the function of run again
    world.runFor(ofSeconds(1));
    assertThat(bank.charges).startsWith("1", "1", "2");
  }

  private static WorldChaos<Bank> payments(boolean withKeys) {
    return WorldChaos.of(world -> {
          Bank bank = new Bank(withKeys);
          world.node("bank").run(vertx -> vertx.deployVerticle(bank));
          world.node("shop").run(vertx -> vertx.deployVerticle(new Shop()));
          world.node("alice").run(vertx -> vertx.deployVerticle(new Customer()));
          return bank;
        })
        .faults("shop")
        .always("no card is charged twice", Bank::hasNoDuplicate)
        .eventually("all orders are paid", bank -> bank.charges.contains("20"));
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(Mishap.class)
  @DisplayName(
      "Each kind of fault makes a retry charge twice, and the run shrinks to that one fault")
  void found(Mishap mishap) {
    Findings findings = payments(false).only(mishap).search(8);
    assertThat(findings.summary()).contains("broke the promise: no card is charged twice");
    assertThat(findings.report().lines().filter(line -> line.contains(" s  shop ")))
        .hasSize(1);
    assertThat(findings.diagram().svg()).contains("POST /charges/");
    assertThatThrownBy(findings::assertKept).hasMessageContaining("POST /charges/");
  }

  @Test
  @Tag("thorough")
  @DisplayName("An idempotency key repairs it")
  void repaired() {
    payments(true).search(8).assertKept();
  }

  @Test
  @DisplayName("A liveness promise that never holds needs no fault, and a misspelt node is refused")
  void liveness() {
    assertThat(payments(true).eventually("it snows", bank -> false).search(1).report())
        .contains("needs no fault", "it snows");
    assertThatThrownBy(() -> payments(true).faults("shpo").search(1))
        .hasMessageContaining("no node 'shpo'");
  }
}
