package dev.understudy.sockets;

import static dev.understudy.sockets.Stage.ask;
import static dev.understudy.sockets.Stage.failure;
import static dev.understudy.sockets.Stage.in;
import static dev.understudy.sockets.Stage.noise;
import static dev.understudy.sockets.Stage.on;
import static dev.understudy.sockets.Stage.serve;
import static dev.understudy.sockets.Stage.serveName;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.HttpDiagram;
import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.vertx.circuitbreaker.CircuitBreaker;
import io.vertx.circuitbreaker.CircuitBreakerOptions;
import io.vertx.circuitbreaker.CircuitBreakerState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PfxOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.LocalSessionStore;
import io.vertx.httpproxy.HttpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;

class HttpTest {
  @TempDir
  static Path folder;

  /** The signatures of an elliptic curve differ in length from run to run. */
  @BeforeAll
  static void createKeyStore() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
        "-keystore",
        keyStore()));
    command.addAll(
        List.of("-genkeypair -keyalg EC -storepass secret -dname CN=rome".split(" ", -1)));
    Process keytool = new ProcessBuilder(command).start();
    assertThat(keytool.waitFor()).isZero();
  }

  private static String keyStore() {
    return folder.resolve("rome.p12").toString();
  }

  @WorldTest(seeds = 2)
  @DisplayName("A Router echoes a megabyte to a WebClient through a proxy")
  void proxy(World world) {
    Buffer body = noise(world, 1 << 20);
    on(world, "rome", vertx -> {
      Router router = Router.router(vertx);
      router
          .post("/echo")
          .handler(BodyHandler.create())
          .handler(it -> it.end(it.body().buffer()));
      return vertx.createHttpServer().requestHandler(router).listen(80);
    });
    on(
        world,
        "oslo",
        vertx -> vertx
            .createHttpServer()
            .requestHandler(HttpProxy.reverseProxy(vertx.createHttpClient()).origin(80, "rome"))
            .listen(80));
    HttpResponse<Buffer> answer = on(
        world, "paris", vertx -> WebClient.create(vertx).post("oslo", "/echo").sendBuffer(body));
    assertThat(answer.body().getBytes()).isEqualTo(body.getBytes());
  }

  @WorldTest(seeds = 5)
  @DisplayName("HTTP/1.1 and 2 work and are drawn, with and without TLS")
  void versions(World world) {
    HttpServerOptions secure = new HttpServerOptions()
        .setSsl(true)
        .setUseAlpn(true)
        .setKeyCertOptions(new PfxOptions().setPath(keyStore()).setPassword("secret"));
    on(
        world,
        "rome",
        vertx -> vertx
            .createHttpServer(secure)
            .requestHandler(it -> it.response().end("rome"))
            .listen(443));
    serveName(world, "rome");
    for (String path : List.of("/1", "/1/tls", "/2", "/2/upgrade", "/2/tls")) {
      HttpVersion version = path.startsWith("/1") ? HttpVersion.HTTP_1_1 : HttpVersion.HTTP_2;
      boolean isSecure = path.endsWith("tls");
      WebClientOptions options = new WebClientOptions()
          .setProtocolVersion(version)
          .setHttp2ClearTextUpgrade(path.endsWith("upgrade"))
          .setSsl(isSecure)
          .setUseAlpn(isSecure)
          .setTrustAll(true);
      HttpResponse<Buffer> answer = on(
          world,
          "paris",
          vertx -> WebClient.create(vertx, options)
              .get(isSecure ? 443 : 80, "rome", path)
              .send());
      assertThat(answer.version()).isEqualTo(version);
      assertThat(answer.bodyAsString()).isEqualTo("rome");
      assertThat(world.http().last(6))
          .containsPattern("rome +<- paris +#\\d+ GET " + path + "\n")
          .containsPattern("paris +<- rome +#\\d+ 200");
    }
  }

  @WorldTest(seeds = 3)
  @DisplayName("The keys and masks of a WebSocket come from the seed")
  void webSocket(World world) {
    on(
        world,
        "rome",
        vertx -> vertx
            .createHttpServer()
            .webSocketHandler(it -> it.textMessageHandler(text -> it.writeTextMessage(text + "!")))
            .listen(80));
    List<String> heard = new ArrayList<>();
    on(
        world,
        "paris",
        vertx -> vertx
            .createWebSocketClient()
            .connect(80, "rome", "/")
            .compose(it -> it.textMessageHandler(heard::add).writeTextMessage("hello")));
    world.runFor(ofSeconds(1));
    assertThat(heard).containsExactly("hello!");
  }

  @WorldTest(seeds = 2)
  @DisplayName("A session has the same id under one seed, and expires in virtual time")
  void sessions(World world) {
    on(world, "rome", vertx -> {
      Router router = Router.router(vertx);
      router.route().handler(SessionHandler.create(LocalSessionStore.create(vertx)));
      router.route().handler(call -> call.end(call.session().put("toy", "bear").id()));
      return vertx.createHttpServer().requestHandler(router).listen(80);
    });
    String id = ask(world, "rome");
    Function<Vertx, Future<String>> again = vertx -> WebClient.create(vertx)
        .get("rome", "/")
        .putHeader("Cookie", "vertx-web.session=" + id)
        .send()
        .map(HttpResponse::bodyAsString);
    world.runFor(ofMinutes(20));
    assertThat(on(world, "paris", again)).isEqualTo(id);
    world.runFor(ofMinutes(31));
    assertThat(on(world, "paris", again)).isNotEqualTo(id);
  }

  @WorldTest(seeds = 1)
  @DisplayName(
      "An idle connection leaves the pool after its keep-alive time, and not by the garbage collector")
  void keepAlive(World world) {
    List<Long> closedAt = new ArrayList<>();
    serve(world, "rome", request -> {
      request.connection().closeHandler(closed -> closedAt.add(world.now().toSeconds()));
      request.response().end();
    });
    WebClientOptions options = new WebClientOptions().setKeepAliveTimeout(20);
    on(
        world,
        "paris",
        vertx -> WebClient.create(vertx, options).get("rome", "/").send());
    world.await(WebClient.create(world.vertx(), options).get("rome", "/").send());
    System.gc();
    world.runFor(ofMinutes(10));
    assertThat(closedAt).containsExactly(21L, 21L);
  }

  @WorldTest(seeds = 1)
  @DisplayName("A circuit breaker forgets the failures before its window")
  void circuitBreaker(World world) {
    CircuitBreakerOptions options =
        new CircuitBreakerOptions().setMaxFailures(3).setFailuresRollingWindow(10_000);
    CircuitBreaker breaker =
        in(world, "paris", vertx -> CircuitBreaker.create("toys", vertx, options));
    for (int seconds : List.of(6, 6, 6, 6, 6, 20, 1, 1, 1)) {
      assertThat(breaker.state()).isEqualTo(CircuitBreakerState.CLOSED);
      failure(world, "paris", vertx -> breaker.execute(() -> Future.failedFuture("no answer")));
      world.runFor(ofSeconds(seconds));
    }
    assertThat(breaker.state()).isEqualTo(CircuitBreakerState.OPEN);
  }

  @WorldTest(seeds = 2)
  @DisplayName("The diagram shows an answer that comes too late, a refusal, and the faults")
  void diagram(World world) {
    serveName(world, "rome");
    world.node("rome").pause();
    failure(
        world,
        "paris",
        vertx -> WebClient.create(vertx).post("rome", "/pay").timeout(500).send());
    world.runFor(ofSeconds(1));
    world.node("rome").resume();
    world.runFor(ofSeconds(1));
    world.node("rome").kill();
    ask(world, "rome");
    HttpDiagram diagram = world.http();
    assertThat(diagram.toString())
        .containsSubsequence(
            "pause begins",
            "POST /pay",
            "closes its connection to rome",
            "pause ends",
            "POST /pay",
            "200 /pay dropped: connection closed",
            "rome is killed",
            "connect dropped: refused");
    assertThat(diagram.svg()).contains("POST /pay");
    assertThat(diagram.without("/pay").svg()).doesNotContain("/pay");
    assertThat(diagram.between(ofSeconds(2), ofSeconds(3)).toString()).doesNotContain("/pay");
  }
}
