package dev.understudy.sockets;

import dev.understudy.sim.World;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Small servers and clients for the tests. All listen on port 80. */
final class Stage {
  private Stage() {}

  /** Runs code as a verticle of a node, until its future completes. */
  static <T> T on(World world, String node, Function<Vertx, Future<T>> code) {
    AtomicReference<T> result = new AtomicReference<>();
    world.node(node).deploy(context -> code.apply(context.owner()).onSuccess(result::set));
    return result.get();
  }

  /** Runs code in a task of a node. */
  static <T> T in(World world, String node, Function<Vertx, T> code) {
    return on(world, node, vertx -> Future.succeededFuture(code.apply(vertx)));
  }

  /** The message with which the code fails. */
  static <T> String failure(World world, String node, Function<Vertx, Future<T>> code) {
    return on(
        world,
        node,
        vertx -> Future.succeededFuture()
            .compose(mayThrow -> code.apply(vertx))
            .map("no failure")
            .otherwise(Throwable::getMessage));
  }

  static HttpServer answering(Vertx vertx, String text) {
    return vertx.createHttpServer().requestHandler(request -> request.response().end(text));
  }

  static void serve(World world, String node, Handler<HttpServerRequest> handler) {
    on(world, node, vertx -> vertx.createHttpServer().requestHandler(handler).listen(80));
  }

  static HttpServer serveName(World world, String node) {
    return on(world, node, vertx -> answering(vertx, node).listen(80));
  }

  static Future<String> get(Vertx vertx, String host) {
    return WebClient.create(vertx).get(host, "/").send().map(HttpResponse::bodyAsString);
  }

  /** What a new client on paris gets from a host. */
  static String ask(World world, String host) {
    return on(world, "paris", vertx -> get(vertx, host).otherwise(Throwable::getMessage));
  }

  /** A connection from paris to a new server on rome. */
  static NetSocket connected(World world, Handler<NetSocket> server) {
    on(world, "rome", vertx -> vertx.createNetServer().connectHandler(server).listen(80));
    return on(world, "paris", vertx -> vertx.createNetClient().connect(80, "rome"));
  }

  static List<String> eventsOf(NetSocket socket) {
    List<String> events = new ArrayList<>();
    socket.exceptionHandler(cause -> events.add(cause.getMessage()));
    socket.closeHandler(closed -> events.add("closed"));
    return events;
  }

  static Buffer noise(World world, int length) {
    byte[] bytes = new byte[length];
    world.random("noise").nextBytes(bytes);
    return Buffer.buffer(bytes);
  }
}
