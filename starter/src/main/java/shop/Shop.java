package shop;

import dev.understudy.embedded.EmbeddedMember;
import dev.understudy.raft.MachineRefusedException;
import dev.understudy.raft.RefusedException;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Path;
import java.time.Duration;
import shop.Orders.Command;

/** One instance of the shop: its member of the cluster, its HTTP API, and its bid for the job. */
public final class Shop extends VerticleBase {
  private static final Duration LEASE = Duration.ofSeconds(5);

  private final Settings settings;
  private EmbeddedMember<Command, Integer> member;

  public Shop(Settings settings) {
    this.settings = settings;
  }

  @Override
  public Future<?> start() {
    return join().compose(_ -> vertx.createHttpServer()
        .requestHandler(this::onRequest)
        .listen(settings.httpPort(), settings.httpHost())
        .recover(cause -> Future.failedFuture(
            "cannot answer HTTP at port " + settings.httpPort() + ": " + cause.getMessage())));
  }

  private Future<Void> join() {
    return settings.member().start(vertx, new Orders()) // your state machine
        .onSuccess(started -> member = started) // member.submit(command) changes it on all instances
        .compose(_ -> member.singleton("reports", LEASE, this::reportJob));
  }

  private ReportJob reportJob(long fencingToken) {
    return new ReportJob(member, settings.database(), fencingToken);
  }

  /** Fails if the member stops by itself, as with a full disk. */
  public Future<Void> stopped() {
    return member.stopped();
  }

  private void onRequest(HttpServerRequest request) {
    try {
      route(request);
    } catch (IllegalArgumentException wrong) {
      end(request, 400, wrong.getMessage());
    }
  }

  private void route(HttpServerRequest request) {
    switch (request.method() + " " + request.path()) {
      case "PUT /delivery" ->
        submit(request, new Orders.Deliver(word(request, "id"), word(request, "toy"), count(request)));
      case "PUT /order" -> submit(request, new Orders.Place(word(request, "id"), word(request, "toy")));
      case "GET /order" -> submit(request, new Orders.Find(word(request, "id")));
      case "GET /stock" -> submit(request, new Orders.Left(word(request, "toy")));
      case "GET /ready" -> end(request, member.status().isReady() ? 200 : 503, member.status().leader());
      case "GET /report" -> answer(request, vertx.executeBlocking(settings.database()::report));
      case "POST /backup" -> answer(request, backUp());
      default -> end(request, 404, "the README lists the requests");
    }
  }

  private static String word(HttpServerRequest request, String name) {
    return parameter(request, name, "[\\p{L}\\p{N}_-]{1,64}", "1 to 64 letters, digits, _ or -");
  }

  private static int count(HttpServerRequest request) {
    return Integer.parseInt(parameter(request, "count", "[1-9][0-9]{0,5}", "1 to 999999"));
  }

  private static String parameter(HttpServerRequest request, String name, String pattern, String expected) {
    String value = request.params(true).get(name); // true: a semicolon does not end the value
    if (value == null || !value.matches(pattern)) {
      throw new IllegalArgumentException("give the parameter " + name + ": " + expected);
    }
    return value;
  }

  private void submit(HttpServerRequest request, Command command) {
    answer(request, member.submit(command));
  }

  private Future<Path> backUp() {
    Path file = settings.backups().resolve("shop-" + System.currentTimeMillis() + ".backup");
    return vertx.fileSystem()
        .mkdirs(settings.backups().toString())
        .compose(_ -> member.backup(file))
        .map(file);
  }

  private static void answer(HttpServerRequest request, Future<?> result) {
    result.onComplete(
        value -> end(request, value == null ? 404 : 200, value == null ? "there is none" : value),
        cause -> fail(request, cause));
  }

  private static void fail(HttpServerRequest request, Throwable cause) {
    switch (cause) {
      case MachineRefusedException _ -> end(request, 409, cause.getCause().getMessage()); // Orders said no
      case RefusedException _ -> end(request, 503, cause.getMessage()); // it has not happened
      default -> end(request, 504, cause.getMessage()); // it may have happened: send it again
    }
  }

  private static void end(HttpServerRequest request, int status, Object body) {
    request.response()
        .setStatusCode(status)
        .putHeader("Content-Type", "text/plain; charset=utf-8")
        .end(body + "\n");
  }
}
