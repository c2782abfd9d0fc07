package dev.understudy.distributed;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.http.Exchange;
import dev.understudy.http.GuardedServer;
import dev.understudy.http.Token;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Function;

/**
 * The admin endpoint of a member: HTTP on the loopback address, for other processes of the same
 * user. A request is a POST without a body, with the token in its {@code Authorization} header. An
 * argument follows the path, as in {@code /cut?byzantium}.
 */
final class AdminServer {
  private final RecordCodec codec = new RecordCodec();
  private final Token token = Token.random();
  private final GuardedServer server =
      GuardedServer.loopback(0).requiring(token).closingIdleAfter(Duration.ofSeconds(10));
  private final Vertx vertx;
  private boolean isPaused; // all requests arrive on one event loop

  AdminServer(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Adds a command. It gets the text after the question mark, or "". */
  AdminServer on(String path, Function<String, Record> order) {
    server.on("POST", path, exchange -> {
      if (isPaused) {
        exchange.send(503, "paused");
        return;
      }
      String query = exchange.request().query();
      try {
        exchange.send(200, codec.encode(order.apply(query == null ? "" : query)).toString());
      } catch (IllegalArgumentException wrong) {
        exchange.send(400, wrong.getMessage());
      }
    });
    return this;
  }

  /**
   * Adds a pause for systems without signals. Like a stopped process, a paused member obeys no other
   * command.
   */
  AdminServer pausing(Runnable pause, Runnable resume) {
    server.on("POST", "/pause", exchange -> change(exchange, pause, true));
    server.on("POST", "/resume", exchange -> change(exchange, resume, false));
    return this;
  }

  private void change(Exchange exchange, Runnable action, boolean pauses) {
    action.run();
    isPaused = pauses;
    exchange.send(200, "done");
  }

  /** Listens at a free port. The result tells other processes how to reach this member. */
  Future<Endpoint> listen() {
    return server
        .listen(vertx)
        .map(open -> Endpoint.ofThisProcess(open.actualPort(), token.text()));
  }
}
