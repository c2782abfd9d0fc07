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
        .listen(settings.httpPort(), settings.httpHost()));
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
    String id = request.getParam("id", "");
    String toy = request.getParam("toy", "");
    switch (request.method() + " " + request.path()) {
      case "PUT /order" -> {
        if (id.isEmpty() || toy.isEmpty()) {
          end(request, 400, "choose an id and a toy, as in /order?id=alice-1&toy=bear");
        } else {
          answer(request, member.submit(new Orders.Place(id, toy)));
        }
      }
      case "GET /order" -> answer(request, member.submit(new Orders.Find(id)));
      case "GET /stock" -> answer(request, member.submit(new Orders.Left(toy)));
      case "GET /ready" -> end(request, member.status().isReady() ? 200 : 503, member.status().leader());
      case "GET /report" -> answer(request, vertx.executeBlocking(settings.database()::report));
      case "POST /backup" -> answer(request, backUp());
      default -> end(request, 404, "the README lists the requests");
    }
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
        cause -> end(request, statusOf(cause), cause.getMessage()));
  }

  private static int statusOf(Throwable cause) {
    return switch (cause) {
      case MachineRefusedException _ -> 409; // Orders has said no
      case RefusedException _ -> 503; // it has not happened
      default -> 504; // it may have happened: send the same request again, to any instance
    };
  }

  private static void end(HttpServerRequest request, int status, Object body) {
    request.response()
        .setStatusCode(status)
        .putHeader("Content-Type", "text/plain; charset=utf-8")
        .end(body + "\n");
  }
}
