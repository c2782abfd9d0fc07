package dev.understudy.sim;

import static dev.understudy.sim.WorldTest.verticle;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fails if a new version of Vert.x bypasses the places where a world refuses requests. */
class VertxInternalsTest {
  enum Forbidden {
    EXECUTE_BLOCKING(vertx -> vertx.executeBlocking(() -> "done"), "executeBlocking"),
    READ_FILE(vertx -> vertx.fileSystem().readFile("pom.xml"), "executeBlocking"),
    READ_FILE_BLOCKING(
        vertx -> Future.succeededFuture(vertx.fileSystem().readFileBlocking("pom.xml")),
        "file system"),
    LISTEN(vertx -> vertx.createNetServer().connectHandler(s -> {}).listen(0), "sockets"),
    CONNECT(vertx -> kept(vertx.createNetClient()).connect(80, "127.0.0.1"), "sockets"),
    HTTP_LISTEN(vertx -> vertx.createHttpServer().requestHandler(r -> {}).listen(0), "sockets"),
    HTTP_REQUEST(
        vertx -> kept(vertx.createHttpClient()).request(HttpMethod.GET, 80, "127.0.0.1", "/"),
        "sockets"),
    HOST_NAME(
        vertx -> kept(vertx.createHttpClient()).request(HttpMethod.GET, 80, "localhost", "/"),
        "understudy-sockets"),
    DATAGRAM(vertx -> vertx.createDatagramSocket().listen(0, "127.0.0.1"), "sockets"),
    DNS(vertx -> vertx.createDnsClient(53, "127.0.0.1").lookup("example.org"), "sockets"),
    REAL_TIMER(vertx -> Future.future(answer -> {}).timeout(2, TimeUnit.SECONDS), "Future.timeout"),
    TIME_TO_LIVE(
        vertx -> vertx
            .sharedData()
            .getLocalAsyncMap("toys")
            .compose(toys -> toys.put("bear", "here", 2000)),
        "time to live"),
    WORKER(
        vertx -> vertx.deployVerticle(
            verticle(inner -> {}),
            new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)),
        "executeBlocking"),
    WORKER_POOL(
        vertx -> kept(vertx.createSharedWorkerExecutor("pool")).executeBlocking(() -> 1),
        "executeBlocking");

    private final Function<Vertx, Future<?>> attempt;
    private final String word;

    Forbidden(Function<Vertx, Future<?>> attempt, String word) {
      this.attempt = attempt;
      this.word = word;
    }
  }

  /** As a field of the verticle would. Otherwise the garbage collector may close it during a run. */
  private static <T> T kept(T client) {
    Vertx.currentContext().put("client", client);
    return client;
  }

  @ParameterizedTest
  @EnumSource(Forbidden.class)
  @DisplayName("What virtual time cannot provide is refused, with an alternative")
  void refused(Forbidden forbidden) {
    try (World world = World.fromSeed(1)) {
      String[] said = {"nothing"};
      world.node("rome").deploy(verticle(vertx -> {
        try {
          forbidden
              .attempt
              .apply(vertx)
              .onComplete(
                  result -> said[0] = result.succeeded() ? "it worked" : words(result.cause()));
        } catch (RuntimeException refusal) {
          said[0] = words(refusal);
        }
      }));
      try {
        world.runFor(ofSeconds(30));
      } catch (SimulationFailure failure) {
        said[0] = words(failure);
      }
      assertThat(said[0]).contains(forbidden.word).contains("simulated world");
    }
  }

  @ParameterizedTest
  @EnumSource(value = ThreadingModel.class, names = "EVENT_LOOP", mode = EnumSource.Mode.EXCLUDE)
  @DisplayName("A verticle that needs its own thread is refused immediately, on every JDK")
  void threading(ThreadingModel model) {
    try (World world = World.fromSeed(1)) {
      assertThatThrownBy(() -> world
              .node("rome")
              .deploy(verticle(v -> {}), new DeploymentOptions().setThreadingModel(model)))
          .hasMessageContaining("no real thread for the threading model " + model);
    }
  }

  @Test
  @DisplayName("Extensions on the class path change a real Vertx, but no simulated one")
  void extensions() {
    ExtensionOnClassPath.INITIALISED.remove();
    World.fromSeed(1).close();
    assertThat(ExtensionOnClassPath.INITIALISED.get()).isFalse();
    Vertx.vertx().close().await();
    assertThat(ExtensionOnClassPath.INITIALISED.get()).isTrue();
  }

  @Tag("thorough")
  @Test
  @DisplayName("With Vert.x on the module path a world names the options with which it runs")
  void modulePath() throws IOException {
    String refusal = runOnModulePath("");
    assertThat(refusal).contains("class path", "start java with --add-opens");
    assertThat(runOnModulePath(refusal.split("start java with|\\R\\s+at ")[1])).endsWith("it ran");
  }

  @Test
  @DisplayName("A Vert.x that lacks a class of ours is refused in one sentence, with its version")
  void unfit() throws Exception {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(new File(entry).toURI().toURL());
    }
    try (URLClassLoader changed =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            return super.findClass(name.replace("eventbus.impl.MessageImpl", "Gone"));
          }
        }) {
      Method fromSeed = changed.loadClass(World.class.getName()).getMethod("fromSeed", long.class);
      assertThatThrownBy(() -> fromSeed.invoke(null, 1))
          .cause()
          .hasMessageMatching(".*does not fit the internals of Vert.x 5\\.\\d.*");
    }
  }

  private static String runOnModulePath(String options) throws IOException {
    String path = System.getProperty("java.class.path");
    List<String> jars = new ArrayList<>(List.of(path.split(File.pathSeparator)));
    jars.removeIf(jar -> !jar.matches(".*(vertx-core|netty-)[\\w.-]*jar"));
    String java = System.getProperty("java.home") + "/bin/java";
    String modules = String.join(File.pathSeparator, jars);
    var jvm =
        new ProcessBuilder(java, "-p", modules, "-cp", path, VertxInternalsTest.class.getName());
    jvm.environment().put("JDK_JAVA_OPTIONS", "--add-modules=io.vertx.core " + options);
    return new String(jvm.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
  }

  public static void main(String[] arguments) {
    try (World world = World.fromSeed(1)) {
      world.node("rome").deploy(verticle(vertx -> System.out.print("it ran")));
      world.runFor(ofSeconds(1));
    }
  }

  private static String words(Throwable thrown) {
    return thrown == null ? "" : thrown.getMessage() + " " + words(thrown.getCause());
  }
}
