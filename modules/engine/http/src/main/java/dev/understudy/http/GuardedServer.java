package dev.understudy.http;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An HTTP server that listens on the loopback address, or else requires mutual TLS. A handler sees
 * no request from a page of another site, none without the token, and no body above the limit. A
 * server that requires neither a certificate nor a token serves only the {@link Accounts} of this
 * process.
 *
 * <pre>{@code
 * GuardedServer.loopback(0).on("GET", "/", exchange -> exchange.send(200, "hello")).listen(vertx);
 * }</pre>
 */
public final class GuardedServer {
  private static final List<String> LOOPBACK_NAMES = List.of("127.0.0.1", "localhost");
  private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
          "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
      .withZone(ZoneOffset.UTC);
  private static final String WITHOUT_TOKEN = """
      <!DOCTYPE html>
      <html lang="en">
      <meta name="viewport" content="width=device-width">
      <title>The token is missing or wrong</title>
      <h1>The token is missing or wrong</h1>
      <p>Paste the whole address that lab printed into this tab. It may be new after each start.</p>
      </html>
      """;

  private final HttpServerOptions options = new HttpServerOptions().setHttp2ClearTextEnabled(false);
  private final Map<String, Map<String, Handler<Exchange>>> routes = new LinkedHashMap<>();
  private Token token; // null if none is required
  private Token pageToken; // null if none is required
  private ReverseProxy proxy; // null if there is none
  private Token acceptedToken; // null if there is none
  private Supplier<Accounts> accounts = Accounts::ofThisProcess;
  private int mostBytes = 64 << 10;

  private GuardedServer(String host, int port) {
    options.setHost(host).setPort(port);
  }

  /** A server for this machine only. Port 0 is a free one. */
  public static GuardedServer loopback(int port) {
    return new GuardedServer("127.0.0.1", port);
  }

  /** A server at any address, for clients with a trusted certificate only. */
  public static GuardedServer mutualTls(
      String host, int port, KeyCertOptions own, TrustOptions trusted) {
    GuardedServer server = new GuardedServer(host, port);
    server.options.setSsl(true).setClientAuth(ClientAuth.REQUIRED);
    server.options.setKeyCertOptions(own).setTrustOptions(trusted);
    return server;
  }

  /** A Vertx with one event loop and no files of its own, for a program that only serves. */
  public static Vertx smallVertx() {
    FileSystemOptions noFiles =
        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);
    return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setFileSystemOptions(noFiles));
  }

  /** Answers 401 to requests without this token. */
  public GuardedServer requiring(Token required) {
    token = required;
    return this;
  }

  /**
   * Answers 403 to a browser that has not opened an address with the parameter {@code token}. A
   * cookie then stands for that parameter.
   */
  public GuardedServer requiringInAddress(Token required) {
    pageToken = required;
    return this;
  }

  /** Also serves any other account that shows this token. */
  public GuardedServer accepting(Token accepted) {
    acceptedToken = accepted;
    return this;
  }

  /** Serves these accounts instead of those of this process. */
  GuardedServer serving(Accounts served) {
    accounts = () -> served;
    return this;
  }

  /**
   * Also serves browsers behind this proxy, under any host name. Every request then needs the
   * proxy's token, because a forwarded one may look like one from this machine.
   */
  public GuardedServer behind(ReverseProxy front) {
    proxy = front;
    return this;
  }

  /** Limits bodies (413) and messages of WebSockets; 64 KiB by default. */
  public GuardedServer limitedTo(int bytes) {
    mostBytes = bytes;
    return this;
  }

  /** Closes a connection that was silent for this time, in whole seconds. */
  public GuardedServer closingIdleAfter(Duration silence) {
    options.setIdleTimeout(Math.toIntExact(silence.toSeconds()));
    return this;
  }

  /**
   * Adds a route. A path that ends in {@code *} is a prefix, and the first matching path wins. An
   * {@link IllegalArgumentException} of the handler is answered with 400 and its message. A route
   * for GET also answers HEAD. Any other refuses a request with a condition.
   */
  public GuardedServer on(String method, String path, Handler<Exchange> handler) {
    return onConditional(method, path, exchange -> {
      if (hasCondition(exchange) && !method.equals("GET")) { // a malformed one fails a read too
        throw new IllegalArgumentException(
            method + " " + path + " cannot honour If-Match or If-None-Match: leave them out");
      }
      handler.handle(exchange);
    });
  }

  /** Like {@link #on}, for a write that obeys {@link Exchange#ifMatch} and its opposite itself. */
  public GuardedServer onConditional(String method, String path, Handler<Exchange> handler) {
    Map<String, Handler<Exchange>> methods = routes.computeIfAbsent(path, first -> new TreeMap<>());
    methods.put(method, handler);
    if (method.equals("GET")) {
      methods.putIfAbsent("HEAD", handler); // Vert.x leaves the body out
    }
    return this;
  }

  /** Listens until the result or the Vertx is closed. Handlers run on the caller's context. */
  public Future<HttpServer> listen(Vertx vertx) {
    options.setMaxWebSocketFrameSize(mostBytes).setMaxWebSocketMessageSize(mostBytes);
    boolean needsCredential =
        options.isSsl() || token != null || pageToken != null || proxy != null;
    Handler<HttpServerRequest> handler = needsCredential
        ? this::onRequest
        : new AccountGuard(accounts.get(), Optional.ofNullable(acceptedToken), this::onRequest);
    return vertx
        .createHttpServer(options)
        .requestHandler(request -> {
          request.response().putHeader("Cache-Control", "no-store");
          request.response().putHeader("X-Content-Type-Options", "nosniff");
          request.response().putHeader("Date", DATE.format(Instant.now()));
          handler.handle(request);
        })
        .listen();
  }

  /** Waits for {@link #listen} and returns the port, or throws an {@link UncheckedIOException}. */
  public int open(Vertx vertx) {
    try {
      return listen(vertx).toCompletionStage().toCompletableFuture().join().actualPort();
    } catch (CompletionException failed) {
      throw new UncheckedIOException(
          "cannot listen at port " + options.getPort() + ": give another one, or 0 for a free one",
          new IOException(failed.getCause()));
    }
  }

  private void onRequest(HttpServerRequest request) {
    Exchange exchange = new Exchange(request, Buffer.buffer());
    Map<String, Handler<Exchange>> methods = methodsAt(request.path());
    Handler<Exchange> handler = methods.get(request.method().name());
    if ((proxy == null && !hasOurHost(request)) || !hasOurOrigin(exchange)) {
      turnAway(exchange, 403, "Host or Origin names another site: use the address of this server");
    } else if ((proxy != null && !proxy.admits(request))
        || (pageToken != null && !pageToken.isShownByBrowser(request, "token", false))) {
      turnBrowserAway(exchange);
    } else if (token != null && !token.isIn(request)) {
      request.response().putHeader("WWW-Authenticate", "Bearer");
      turnAway(exchange, 401, "the token is missing or wrong: send Authorization: Bearer TOKEN");
    } else if (methods.isEmpty()) {
      turnAway(exchange, 404, "there is no " + request.path() + ", only " + routes.keySet());
    } else if (handler == null) {
      request.response().putHeader("Allow", String.join(", ", methods.keySet()));
      turnAway(exchange, 405, "ask with " + String.join(" or ", methods.keySet()));
    } else if (!isOnly(request, "Transfer-Encoding", "chunked")) {
      turnAway(exchange, 501, "the only Transfer-Encoding is chunked");
    } else if (!isOnly(request, "Content-Encoding", "identity")) {
      request.response().putHeader("Accept-Encoding", "identity");
      turnAway(exchange, 415, "a body is not decoded: send it without Content-Encoding");
    } else if (request.method().equals(HttpMethod.PUT)
        && request.headers().contains("Content-Range")) {
      turnAway(exchange, 400, "a PUT replaces everything: send it all, without Content-Range");
    } else if (request.canUpgradeToWebSocket()) {
      handle(exchange, handler); // an upgrade must begin before the request has ended
    } else {
      readBody(exchange, handler);
    }
  }

  private static boolean isOnly(HttpServerRequest request, String header, String value) {
    return request.headers().getAll(header).stream().allMatch(value::equalsIgnoreCase);
  }

  private static boolean hasCondition(Exchange exchange) {
    return Stream.of(exchange.ifMatch(), exchange.ifNoneMatch()).anyMatch(Optional::isPresent);
  }

  /** Another site can let its name resolve to this machine. A tunnel changes only the port. */
  private static boolean hasOurHost(HttpServerRequest request) {
    HostAndPort host = request.authority();
    boolean hasPort = host != null && (host.port() > 0 || request.localAddress().port() == 80);
    return request.isSSL()
        || (hasPort && LOOPBACK_NAMES.contains(host.host().toLowerCase(Locale.ROOT)));
  }

  /** A browser names the site of the page with every write and every WebSocket. */
  private boolean hasOurOrigin(Exchange exchange) {
    String origin = exchange.request().getHeader("Origin");
    String own = exchange.request().scheme() + "://" + exchange.request().getHeader("Host");
    return origin == null
        ? !exchange.isWebSocket()
        : origin.equalsIgnoreCase(own)
            || (proxy != null && proxy.isOrigin(origin, exchange.request()));
  }

  private Map<String, Handler<Exchange>> methodsAt(String path) {
    for (String route : routes.keySet()) {
      if (route.endsWith("*") ? path.startsWith(route.replace("*", "")) : path.equals(route)) {
        return routes.get(route);
      }
    }
    return Map.of();
  }

  private void readBody(Exchange exchange, Handler<Exchange> handler) {
    HttpServerRequest request = exchange.request();
    request.endHandler(end -> handle(exchange, handler));
    request.handler(part -> limit(exchange, exchange.body().appendBuffer(part).length()));
    if (request.headers().contains("Content-Length")) {
      limit(exchange, Long.parseLong(request.getHeader("Content-Length")));
    }
    if (!request.response().ended() && request.headers().contains("Expect", "100-continue", true)) {
      request.response().writeContinue();
    }
  }

  private void limit(Exchange exchange, long bytes) {
    if (bytes > mostBytes) {
      turnAway(exchange, 413, "a body may have " + mostBytes + " bytes");
    }
  }

  private static void handle(Exchange exchange, Handler<Exchange> handler) {
    try {
      handler.handle(exchange);
    } catch (IllegalArgumentException wrong) {
      exchange.refuse(400, wrong.getMessage());
    } catch (RuntimeException failed) {
      exchange.send(500, failed + "\n");
    }
  }

  /** A person who has opened a page gets a page, and a script gets JSON. */
  private static void turnBrowserAway(Exchange exchange) {
    HttpServerRequest request = exchange.request();
    boolean isPage = request.method().equals(HttpMethod.GET)
        && String.valueOf(request.getHeader("Accept")).startsWith("text/html");
    if (isPage) {
      request.response().putHeader("Connection", "close");
      exchange.send(403, "text/html; charset=utf-8", Buffer.buffer(WITHOUT_TOKEN));
    } else {
      turnAway(
          exchange, 403, "the token is missing or wrong: open the whole address that lab printed");
    }
  }

  /** Discards the rest of the body, and with it the connection. */
  static void turnAway(Exchange exchange, int status, String reason) {
    exchange.request().handler(null).endHandler(null).response().putHeader("Connection", "close");
    exchange.refuse(status, reason);
  }
}
