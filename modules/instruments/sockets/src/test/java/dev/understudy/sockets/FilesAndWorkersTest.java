package dev.understudy.sockets;

import static dev.understudy.sockets.Stage.answering;
import static dev.understudy.sockets.Stage.ask;
import static dev.understudy.sockets.Stage.failure;
import static dev.understudy.sockets.Stage.in;
import static dev.understudy.sockets.Stage.on;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.ThreadingModel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystem;
import io.vertx.core.file.OpenOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.StaticHandler;
import io.vertx.ext.web.multipart.MultipartForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import shop.Chancy;

class FilesAndWorkersTest {
  private static final DeploymentOptions WORKER =
      new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER);

  @TempDir
  Path folder;

  @WorldTest(seeds = 2)
  @DisplayName("StaticHandler serves a resource, and BodyHandler takes a form")
  void resources(World world) {
    on(world, "rome", vertx -> {
      Router router = Router.router(vertx);
      router
          .post()
          .handler(BodyHandler.create())
          .handler(call -> call.end(call.request().getParam("toy")));
      router.get().handler(StaticHandler.create());
      return vertx.createHttpServer().requestHandler(router).listen(80);
    });
    assertThat(ask(world, "rome")).contains("<h1>Toys</h1>");
    HttpResponse<Buffer> page =
        on(world, "paris", vertx -> WebClient.create(vertx).get("rome", "/").send());
    assertThat(page.getHeader("Last-Modified")).contains("Jan 2025");
    MultiMap form = MultiMap.caseInsensitiveMultiMap().add("toy", "bear");
    HttpResponse<Buffer> answer =
        on(world, "paris", vertx -> WebClient.create(vertx).post("rome", "/").sendForm(form));
    assertThat(answer.bodyAsString()).isEqualTo("bear");
    assertThat(Path.of("file-uploads")).doesNotExist();
  }

  @WorldTest(seeds = 1)
  @DisplayName("A file can be read, and every way to write is refused")
  void readOnly(World world) throws IOException {
    String old = Files.writeString(folder.resolve("old"), "bear").toString();
    String fresh = folder.resolve("new").toString();
    Buffer read = on(
        world,
        "rome",
        vertx -> vertx
            .fileSystem()
            .open(old, new OpenOptions())
            .compose(file -> file.read(Buffer.buffer(), 0, 0, 4).eventually(file::close)));
    assertThat(read.toString()).isEqualTo("bear");
    List<Function<FileSystem, Future<?>>> writes = List.of(
        files -> files.writeFile(fresh, read),
        files -> Future.succeededFuture(files.writeFileBlocking(old, Buffer.buffer())),
        files -> files.delete(old),
        files -> files.mkdirs(fresh),
        files -> files.createTempFile(folder.toString(), "a", "b", (String) null),
        files -> files.open(fresh, new OpenOptions()),
        files -> files.open(old, new OpenOptions().setTruncateExisting(true)),
        files -> files.open(old, new OpenOptions().setWrite(false).setDeleteOnClose(true)),
        files -> files
            .open(old, new OpenOptions())
            .compose(file -> file.write(read).eventually(file::close)));
    for (Function<FileSystem, Future<?>> write : writes) {
      assertThat(failure(world, "rome", vertx -> write.apply(vertx.fileSystem()).mapEmpty()))
          .contains("only reads files");
    }
    assertThat(folder.toFile().list()).containsExactly("old");
    assertThat(Path.of(old)).hasContent("bear");
  }

  @WorldTest(seeds = 1)
  @DisplayName("Blocking code is refused until the test allows it")
  void refused(World world) {
    assertThat(failure(world, "rome", vertx -> vertx.executeBlocking(() -> 1)))
        .contains("allowBlockingCode");
    Deployable worker = context -> Future.succeededFuture();
    assertThat(failure(world, "rome", vertx -> vertx.deployVerticle(worker, WORKER)))
        .contains("allowBlockingCode");
    assertThatThrownBy(() -> world.node("rome").deploy(worker, WORKER))
        .hasMessageContaining("allowBlockingCode");
  }

  @WorldTest(seeds = 1)
  @DisplayName("The JDK's threads and writes are refused until the test allows blocking code")
  void escapes(World world) {
    Path file = folder.resolve("toy");
    for (Callable<?> escape : Chancy.escapes(file)) {
      assertThatThrownBy(() -> world.node("rome").deploy(calling(escape)))
          .hasStackTraceContaining("would leave the simulated world");
    }
    assertThat(file).doesNotExist();
    world.allowBlockingCode();
    Chancy.escapes(file).forEach(escape -> world.node("rome").deploy(calling(escape)));
    assertThat(file).exists();
  }

  private static Deployable calling(Callable<?> code) {
    return context -> Future.succeededFuture(code.call());
  }

  @WorldTest(seeds = 1)
  @DisplayName("A refusal that a router turns into a status is among the HTTP events")
  void swallowed(World world) {
    on(world, "rome", vertx -> {
      Router router = Router.router(vertx);
      router.get().blockingHandler(call -> call.end("bear")).failureHandler(call -> call.end("no"));
      return vertx.createHttpServer().requestHandler(router).listen(80);
    });
    assertThat(ask(world, "rome")).isEqualTo("no");
    assertThat(world.http().last(5)).contains("world.allowBlockingCode()");

    on(world, "oslo", vertx -> {
      Router router = Router.router(vertx);
      router.route().handler(BodyHandler.create()).failureHandler(call -> call.end("no"));
      return vertx.createHttpServer().requestHandler(router).listen(80);
    });
    MultipartForm form = MultipartForm.create()
        .textFileUpload("toy", "toy.txt", Buffer.buffer("bear"), "text/plain");
    on(world, "paris", vertx -> WebClient.create(vertx).post("oslo", "/").sendMultipartForm(form));
    assertThat(world.http().last(5)).contains("only reads files");
  }

  @WorldTest(seeds = 3)
  @DisplayName("Blocking code runs in order, and not after a crash")
  void blocking(World world) {
    world.allowBlockingCode();
    List<Integer> order = new ArrayList<>();
    on(
        world,
        "rome",
        vertx -> Future.all(
            vertx.executeBlocking(() -> order.add(1)), vertx.executeBlocking(() -> order.add(2))));
    in(world, "rome", vertx -> vertx.executeBlocking(() -> order.add(3)));
    world.node("rome").crash();
    world.runUntilIdle();
    assertThat(order).containsExactly(1, 2);
  }

  @WorldTest(seeds = 3)
  @DisplayName("A worker verticle serves HTTP, and a partition cuts it off like any other")
  void worker(World world) {
    world.allowBlockingCode();
    List<Object> heard = new ArrayList<>();
    Deployable listener = context -> context
        .owner()
        .eventBus()
        .consumer("news", news -> heard.add(news.body()))
        .completion();
    on(world, "rome", vertx -> vertx.deployVerticle(listener, WORKER));
    world.node("rome").deploy(context -> answering(context.owner(), "worker").listen(80), WORKER);
    assertThat(ask(world, "rome")).isEqualTo("worker");
    world.network().isolate("rome");
    in(world, "paris", vertx -> vertx.eventBus().publish("news", "lost"));
    world.network().heal();
    in(world, "paris", vertx -> vertx.eventBus().publish("news", "kept"));
    world.runFor(ofSeconds(1));
    assertThat(heard).containsExactly("kept");
  }
}
