package dev.understudy.sockets;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.World;
import dev.understudy.sockets.WorldChaos.Mishap;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a search that passes shows of its traffic. */
class GreenReportTest {
  /** The shop has no path with "missing", fails at one with "bad", and listens on port 80. */
  private static String report(int port, IntFunction<String> paths) {
    return report(
        port,
        paths,
        HttpVersion.HTTP_1_1,
        it -> it.response()
            .setStatusCode(
                it.uri().contains("missing") ? 404 : it.uri().contains("bad") ? 500 : 200)
            .end());
  }

  private static String report(
      int port, IntFunction<String> paths, HttpVersion version, Handler<HttpServerRequest> shop) {
    return WorldChaos.of(world -> {
          world
              .node("shop")
              .run(vertx -> vertx.createHttpServer().requestHandler(shop).listen(80));
          return world.node("alice").run(vertx -> {
            var options = new WebClientOptions().setProtocolVersion(version);
            WebClient web = WebClient.create(vertx, options.setHttp2ClearTextUpgrade(false));
            AtomicInteger count = new AtomicInteger();
            return Future.succeededFuture(vertx.setPeriodic(
                20,
                timer ->
                    web.post(port, "shop", paths.apply(count.incrementAndGet())).send()));
          });
        })
        .faults("shop")
        .only(Mishap.KILL)
        .during(ofMillis(500))
        .search(4)
        .report();
  }

  private static String name(int number) {
    return "" + (char) ('a' + number % 26) + (char) ('a' + number / 26);
  }

  @Test
  @DisplayName("A row has the statuses of its kind, and the faults that were aimed at it")
  void rows() {
    String report = report(80, number -> "/v1/orders/" + number);
    String aimed = report.replaceFirst("(?s).*\\(([1-9]\\d*) just after.*", "$1");
    assertThat(report)
        .containsPattern("shop +POST /v1/orders/\\* +" + aimed + " +200 \\(\\d+\\)")
        .containsPattern("connect to port 80 .*accepted .*refused")
        .doesNotContain("Warning");
  }

  @Test
  @DisplayName("A port that refuses every connection gets a warning")
  void refused() {
    assertThat(report(81, number -> "/"))
        .contains("Warning: connect to port 81 at 'shop' never succeeded: refused");
  }

  @Test
  @DisplayName("Names in a path share a row, but a request that always fails does not hide in it")
  void names() {
    String report = report(80, number -> "/users/" + (number == 45 ? "missing" : name(number)));
    assertThat(report)
        .contains("POST /users/* ", "POST /users/missing at 'shop' never succeeded: 404 (4)")
        .containsOnlyOnce("Warning")
        .hasLineCount(9);
  }

  @Test
  @DisplayName("A route with a digit that always fails does not hide among ids")
  void digits() {
    assertThat(report(80, number -> "/auth/" + (number % 2 == 0 ? "2bad" : "u" + number % 5)))
        .contains("POST /auth/* ", "POST /auth/2bad at 'shop' never succeeded: 500")
        .containsOnlyOnce("Warning");
  }

  @Test
  @DisplayName("Many unknown names share the row of the known ones, and many failing ones another")
  void manyNames() {
    List<String> starts = List.of("/users/", "/users/missing", "/users/bad");
    assertThat(report(80, number -> starts.get(number % 3) + name(number % 30)))
        .containsPattern("POST /users/\\* .* 200 .* 404 ")
        .contains("POST /users/(some) at 'shop' never succeeded: 500")
        .containsOnlyOnce("Warning")
        .hasLineCount(9);
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1, true", "HTTP_1_1, false", "HTTP_2, true"})
  @Tag("thorough")
  @DisplayName("A body that its server cuts off is no success, but a close after its end is")
  void cutOff(HttpVersion version, boolean isChunked) {
    String report = report(80, number -> number % 2 == 0 ? "/cut" : "/whole", version, it -> {
      var answer = isChunked
          ? it.response().setChunked(true)
          : it.response().putHeader("content-length", "2");
      answer.exceptionHandler(closed -> {}).write("a");
      if (it.path().equals("/cut")) {
        Vertx.currentContext().owner().setTimer(50, timer -> answer.reset());
      } else {
        answer.end("b").onSuccess(ended -> it.connection().shutdown());
      }
    });
    assertThat(report)
        .containsPattern("POST /cut at 'shop' never succeeded: .*200 cut off")
        .doesNotContainPattern("/whole.*cut off")
        .containsOnlyOnce("Warning");
  }

  @Test
  @DisplayName("Many kinds still fit on a screen")
  void many() {
    assertThat(report(80, number -> "/missing/" + name(number % 7) + "/" + name(number % 6)))
        .contains("kinds of request never succeeded")
        .hasLineCount(26);
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1, true", "HTTP_1_1, false", "HTTP_2, true", "HTTP_2, false"})
  @Tag("thorough")
  @DisplayName("The parts of a streamed body are steps of their server, and a report tells them")
  void streams(HttpVersion version, boolean isChunked) {
    List<World> worlds = new ArrayList<>();
    var options = new HttpClientOptions().setProtocolVersion(version);
    var search = WorldChaos.of(world -> {
      world
          .node("feed")
          .run(vertx -> vertx
              .createHttpServer()
              .requestHandler(it -> {
                var answer = isChunked
                    ? it.response().setChunked(true)
                    : it.response().putHeader("content-length", "9999");
                answer.write("hello");
                vertx.setPeriodic(100, timer -> answer.write("data: price\n\n"));
              })
              .listen(80));
      world
          .node("board")
          .run(vertx -> vertx
              .createHttpClient(options)
              .request(HttpMethod.GET, 80, "feed", "/")
              .compose(it -> it.send()));
      world.runFor(ofMillis(50));
      return worlds.add(world);
    });
    assertThat(search.faults("feed").only(Mishap.PAUSE).search(1).report())
        .doesNotContain("Warning");
    assertThat(worlds.get(0).http().report())
        .contains("-> board  'data: price'")
        .doesNotContain("'d'", "''");
  }
}
