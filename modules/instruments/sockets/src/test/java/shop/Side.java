package shop;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.StreamResetException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketBase;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PfxOptions;
import io.vertx.core.net.TCPSSLOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The server or the client of a scenario. If its part fails, it has seen that failure. */
public final class Side {
  final Vertx vertx;
  final Context context;
  final String name;
  final Promise<Void> ready = Promise.promise();
  final Promise<String> seen = Promise.promise();
  NetServer netServer; // null until it listens
  NetClient netClient; // null until it connects

  private final Play play;
  private final boolean isServer;
  private final List<Object> clients = new ArrayList<>(); // or the garbage collector closes them

  Side(Play play, Context context, boolean isServer) {
    this.play = play;
    this.context = context;
    this.isServer = isServer;
    vertx = context.owner();
    name = isServer ? "server" : "client";
  }

  void allowBlockingCode() {
    play.allowBlockingCode.run();
  }

  String host() {
    return play.host;
  }

  int port() {
    return play.port;
  }

  /** Lets the client begin. */
  void listensOn(int port) {
    play.port = port;
    ready.tryComplete();
  }

  /** Completes when both parts have called this. It orders their steps without the network. */
  Future<Void> meet() {
    Promise<Void> met = Promise.promise();
    (isServer ? play.serverAtMeeting : play.clientAtMeeting).complete();
    (isServer ? play.clientAtMeeting : play.serverAtMeeting)
        .future()
        .onComplete(other -> context.runOnContext(go -> met.complete()));
    ready.tryComplete();
    return met.future();
  }

  /** Lets the peer go on, now that the handlers of this future are set. */
  Future<String> thenMeet(Future<String> watched) {
    return meet().compose(met -> watched);
  }

  /** The first connection that the server accepts, or a new one of the client. */
  Future<NetSocket> tcp() {
    return tcp(options -> {});
  }

  Future<NetSocket> tcp(Consumer<TCPSSLOptions> settings) {
    if (!isServer) {
      NetClientOptions options =
          new NetClientOptions().setTrustAll(true).setHostnameVerificationAlgorithm("");
      settings.accept(options);
      netClient = keep(vertx.createNetClient(options));
      return netClient.connect(port(), host());
    }
    NetServerOptions options = new NetServerOptions();
    settings.accept(options);
    if (options.isSsl()) {
      options.setKeyCertOptions(new PfxOptions().setPath(play.keyStore).setPassword("secret"));
    }
    Promise<NetSocket> first = Promise.promise();
    netServer = vertx.createNetServer(options);
    netServer
        .exceptionHandler(first::tryFail)
        .connectHandler(first::tryComplete)
        .listen(0, host())
        .onComplete(server -> listensOn(server.actualPort()), first::tryFail);
    return first.future();
  }

  /** The handshake may take a minute, so that a busy machine does not fail it. */
  Future<NetSocket> tls() {
    return tcp(options -> options.setSsl(true).setSslHandshakeTimeout(60));
  }

  Future<HttpServer> listen(HttpServer server) {
    return server.listen(0, host()).onSuccess(bound -> listensOn(bound.actualPort()));
  }

  /** The first request that the server gets. */
  Future<HttpServerRequest> serve() {
    Promise<HttpServerRequest> first = Promise.promise();
    listen(vertx.createHttpServer().requestHandler(first::tryComplete)).onFailure(first::tryFail);
    return first.future();
  }

  /** A client whose pool has one connection. */
  HttpClientAgent httpClient(HttpVersion version) {
    return keep(vertx.createHttpClient(
        new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false),
        new PoolOptions().setHttp1MaxSize(1).setCleanerPeriod(50)));
  }

  RequestOptions post() {
    return new RequestOptions().setMethod(HttpMethod.POST).setHost(host()).setPort(port());
  }

  Future<HttpClientRequest> request(HttpVersion version) {
    return httpClient(version).request(post()).map(it -> it.exceptionHandler(ignored -> {}));
  }

  /** The first WebSocket that the server accepts, or a new one of the client. */
  Future<WebSocketBase> webSocket() {
    if (!isServer) {
      return webSocket(new WebSocketClientOptions()).map(socket -> socket);
    }
    Promise<ServerWebSocket> first = Promise.promise();
    listen(vertx.createHttpServer().webSocketHandler(first::tryComplete)).onFailure(first::tryFail);
    return first.future().map(socket -> socket);
  }

  Future<WebSocket> webSocket(WebSocketClientOptions options) {
    return keep(vertx.createWebSocketClient(options)).connect(port(), host(), "/");
  }

  <T> T keep(T client) {
    clients.add(client);
    return client;
  }

  /** The first event that a handler gets, as in {@code next(connection::closeHandler)}. */
  static <T> Future<T> next(Consumer<Handler<T>> setHandler) {
    Promise<T> event = Promise.promise();
    setHandler.accept(event::tryComplete);
    return event.future();
  }

  /** All that a socket reports until it has closed. Its bytes come first, in one piece. */
  static Future<String> events(NetSocket socket) {
    Buffer bytes = Buffer.buffer();
    List<String> events = new ArrayList<>();
    socket.handler(bytes::appendBuffer).exceptionHandler(cause -> events.add(describe(cause)));
    return next(socket::closeHandler).map(closed -> {
      events.add("closed");
      return (bytes.length() == 0 ? "" : "'" + bytes + "', ") + String.join(", ", events);
    });
  }

  /** Waits for a socket to close, and ignores its bytes. */
  static Future<String> closed(NetSocket socket) {
    return next(socket.handler(ignored -> {})::closeHandler).map("closed");
  }

  /** The status and reason with which a WebSocket closes. */
  static Future<String> status(WebSocketBase socket) {
    socket.exceptionHandler(ignored -> {});
    return next(socket::closeHandler)
        .map(closed -> "closed with " + socket.closeStatusCode() + " " + socket.closeReason());
  }

  /** Names a failure without its addresses. */
  static String describe(Throwable cause) {
    if (cause instanceof ReplyException reply) {
      return reply.failureType().name();
    } else if (cause instanceof StreamResetException reset) {
      return "reset with code " + reset.getCode();
    } else if (cause.getClass() == VertxException.class) {
      return cause.getMessage();
    } else if (cause instanceof IOException && cause.getMessage() != null) {
      return cause.getMessage().replaceFirst(": .*", "");
    }
    return cause.getClass().getSimpleName();
  }
}
