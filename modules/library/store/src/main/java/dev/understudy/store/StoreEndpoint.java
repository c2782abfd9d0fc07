package dev.understudy.store;

import dev.understudy.http.Exchange;
import dev.understudy.http.GuardedServer;
import dev.understudy.http.Token;
import dev.understudy.launch.internal.PlainJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The endpoint of a process that has a store open, for other processes of the same user: HTTP on
 * the loopback address. A request contains the token and a JSON object. The response has one JSON
 * object per line; the last one is the answer or an error.
 */
final class StoreEndpoint {
  /** The header with the name of a request, by which it can be cancelled. */
  static final String JOB = "Understudy-Job";

  /** The path for cancelling the request with this name. */
  static final String CANCEL = "/cancel";

  /** The longest body: the longest value with every character escaped. */
  static final int MOST_BODY_BYTES = 8 << 20;

  /** A supported request. */
  @FunctionalInterface
  interface Verb {
    /** Answers the request. Failures known to {@link StoreException#of} are reported to the asker. */
    Future<ObjectNode> answer(JsonNode body, Asker asker);
  }

  /** The sender of a request, who waits for the answer. */
  interface Asker {
    /** Reports the progress. */
    void progress(ObjectNode line);

    /** Sets an action for the case that the sender no longer waits. */
    void whenGone(Runnable stop);
  }

  private final Map<String, Waiting> waiting = new TreeMap<>(); // by the name of their job
  private final Token token = Token.random();
  private final List<Future<Void>> underWay = new ArrayList<>();
  private HttpServer server;

  private StoreEndpoint() {}

  /**
   * Opens an endpoint at a free port. Call it on the store's event loop, on which the verbs run,
   * too.
   */
  static Future<StoreEndpoint> open(Vertx vertx, Map<String, Verb> verbs) {
    StoreEndpoint endpoint = new StoreEndpoint();
    GuardedServer server = GuardedServer.loopback(0)
        .requiring(endpoint.token)
        .limitedTo(MOST_BODY_BYTES)
        .on("POST", CANCEL, endpoint::onCancel);
    verbs.forEach((path, verb) -> server.on("POST", path, asked -> endpoint.answer(verb, asked)));
    return server.listen(vertx).andThen(open -> endpoint.server = open.result()).map(endpoint);
  }

  /** The port and the token of this endpoint. */
  EndpointFile reached() {
    return new EndpointFile(server.actualPort(), token.text());
  }

  /** Cancels all requests, informs their senders, and closes the endpoint. */
  Future<Void> close() {
    List.copyOf(waiting.values()).forEach(Waiting::leave);
    return Future.join(List.copyOf(underWay)).transform(ended -> server.close());
  }

  private void onCancel(Exchange exchange) {
    leave(job(exchange.request()));
    end(exchange.request().response(), line("answer", JsonNodeFactory.instance.objectNode()));
  }

  private void answer(Verb verb, Exchange exchange) {
    HttpServerResponse response = exchange.request().response();
    JsonNode asked;
    try {
      asked = PlainJson.MAPPER.readTree(exchange.body().getBytes());
    } catch (JacksonException noJson) {
      exchange.refuse(400, "the body is no JSON");
      return;
    }
    response.setChunked(true).putHeader("Content-Type", "application/x-ndjson");
    String job = job(exchange.request());
    Waiting asker = new Waiting(response);
    waiting.put(job, asker);
    response.closeHandler(closed -> leave(job));
    Future<Void> answered = Future.<Void>succeededFuture()
        .compose(now -> verb.answer(asked, asker))
        .onComplete(done -> waiting.remove(job, asker))
        .transform(done ->
            end(response, done.succeeded() ? line("answer", done.result()) : line(done.cause())));
    underWay.add(answered);
    answered.onComplete(told -> underWay.remove(answered));
  }

  private static String job(HttpServerRequest request) {
    String named = request.getHeader(JOB);
    return named == null ? UUID.randomUUID().toString() : named;
  }

  private void leave(String job) {
    Waiting asker = waiting.get(job);
    if (asker != null) {
      asker.leave();
    }
  }

  private static Future<Void> end(HttpServerResponse response, ObjectNode line) {
    return response.ended() || response.closed()
        ? Future.succeededFuture()
        : response.end(line + "\n");
  }

  private static ObjectNode line(String name, ObjectNode value) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    line.set(name, value);
    return line;
  }

  private static ObjectNode line(Throwable failure) {
    StoreException known = StoreException.of(failure)
        .orElseGet(() -> StoreException.broken("the store's process failed: " + failure));
    String kind = known.isRefusal() ? "refused" : "broken";
    return JsonNodeFactory.instance.objectNode().put(kind, known.getMessage());
  }

  /** The sender of a request, at the other end of the connection. */
  private static final class Waiting implements Asker {
    private final HttpServerResponse response;
    private Runnable stop = () -> {};

    Waiting(HttpServerResponse response) {
      this.response = response;
    }

    @Override
    public void progress(ObjectNode line) {
      if (!response.ended() && !response.closed() && !response.writeQueueFull()) {
        response.write(line + "\n"); // a slow reader misses some lines
      }
    }

    @Override
    public void whenGone(Runnable toStop) {
      stop = toStop;
    }

    void leave() {
      stop.run();
    }
  }
}
