package dev.understudy.editor;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.http.Exchange;
import dev.understudy.http.GuardedServer;
import dev.understudy.http.Token;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Serves a page with editors side by side, each on a replica of its own, and a switch that cuts the
 * network between the replicas.
 */
public final class EditorServer implements AutoCloseable {
  /** The names of the replicas, as many as there can be. */
  public static final List<String> NAMES = List.of("athens", "byzantium", "cyrene", "delphi");

  static final int MOST_MESSAGE_BYTES = 512 << 10; // the page keeps its text shorter than that

  private static final long STATUS_MILLIS = 100; // between two looks at the replicas
  private static final long RELOAD_MILLIS = 5_000; // a page that is reloaded is back by then
  private static final short REFUSED = 1008; // "policy violation" in RFC 6455 §7.4.1

  /** A click on the switch: whether the network is to be cut. */
  record Switch(boolean cut) {}

  /** Whether the network is cut, and how many changes made at each replica some other one lacks. */
  record Status(boolean cut, SortedMap<String, Integer> waiting) {}

  private final RecordCodec codec = new RecordCodec();
  private final Page page = new Page();
  private final Cluster cluster = Cluster.local();
  private final SortedMap<String, Editor> editors = new TreeMap<>();
  private final Vertx vertx = GuardedServer.smallVertx();
  private final Promise<Void> abandoned = Promise.promise();
  private volatile int port;

  // Used on the loop.
  private final Set<ServerWebSocket> switches = new LinkedHashSet<>();
  private Status status;
  private int screens;

  private EditorServer(int replicas) {
    SortedMap<String, Integer> waiting = new TreeMap<>();
    for (String name : NAMES.subList(0, replicas)) {
      editors.put(name, new Editor());
      waiting.put(name, 0);
    }
    cluster.keep(Keep.NOTHING); // it may run for days
    cluster.startEach(name -> editors.get(name).node(), editors.keySet().toArray(String[]::new));
    status = new Status(false, waiting);
  }

  /**
   * Starts the replicas and the server.
   *
   * @param replicas how many editors there are, each on its own replica
   * @param port 0 for a free one
   * @throws UncheckedIOException if another program listens at that port
   */
  public static EditorServer open(int replicas, int port) {
    EditorServer editors = new EditorServer(replicas);
    try {
      editors.port = GuardedServer.loopback(port)
          .limitedTo(MOST_MESSAGE_BYTES)
          .on("GET", "/*", editors::onRequest)
          .open(editors.vertx);
      editors.vertx.setPeriodic(STATUS_MILLIS, timer -> editors.showStatus());
      return editors;
    } catch (UncheckedIOException taken) {
      editors.close();
      throw taken;
    }
  }

  /** Where the page is. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + port + "/");
  }

  /** Completes some seconds after the last page was closed, unless one is opened meanwhile. */
  public Future<Void> abandoned() {
    return abandoned.future();
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
    cluster.close();
  }

  // Requests

  private void onRequest(Exchange exchange) {
    String path = exchange.request().path();
    if (exchange.isWebSocket()) {
      onWebSocket(exchange);
    } else if (path.equals("/")) {
      sendPage(exchange);
    } else if (page.file(path) != null) {
      exchange.send(200, page.file(path).type(), page.file(path).content());
    } else {
      exchange.send(404, "there is nothing here: the page is at " + address() + "\n");
    }
  }

  private void sendPage(Exchange exchange) {
    HttpServerRequest request = exchange.request();
    String nonce = Token.random().text();
    request
        .response()
        .putHeader(
            "Content-Security-Policy",
            "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                + " img-src data:; connect-src ws://" + request.authority()
                + "; script-src 'self' 'nonce-" + nonce + "'; style-src 'self' 'nonce-" + nonce
                + "'");
    exchange.send(200, "text/html; charset=utf-8", Buffer.buffer(page.html(nonce)));
  }

  // WebSockets

  private void onWebSocket(Exchange exchange) {
    HttpServerRequest request = exchange.request();
    String path = request.path();
    Editor editor = path.startsWith("/text/") ? editors.get(path.substring(6)) : null;
    if (editor != null) {
      request.toWebSocket().onSuccess(socket -> connect(socket, path, editor));
    } else if (path.equals("/network")) {
      request.toWebSocket().onSuccess(this::connectSwitch);
    } else {
      exchange.refuse(404, "there is no replica at " + path);
    }
  }

  private void connect(ServerWebSocket socket, String path, Editor editor) {
    Screen screen = new Screen(path + "#" + ++screens, offer -> send(socket, offer));
    editor.open(screen);
    socket.closeHandler(v -> editor.close(screen));
    onMessage(socket, BrowserMessage.class, message -> editor.receive(screen, message));
  }

  private void connectSwitch(ServerWebSocket socket) {
    switches.add(socket);
    socket.closeHandler(v -> disconnectSwitch(socket));
    onMessage(socket, Switch.class, wanted -> {
      if (wanted.cut()) {
        cluster.partition(editors.keySet().toArray(String[]::new));
      } else {
        cluster.heal();
      }
      status = new Status(wanted.cut(), status.waiting());
      switches.forEach(each -> send(each, status));
      return Future.succeededFuture();
    });
    send(socket, status);
  }

  private void disconnectSwitch(ServerWebSocket socket) {
    switches.remove(socket);
    vertx.setTimer(RELOAD_MILLIS, timer -> {
      if (switches.isEmpty()) {
        abandoned.tryComplete();
      }
    });
  }

  private <M> void onMessage(
      ServerWebSocket socket, Class<M> type, Function<M, Future<?>> handler) {
    socket.textMessageHandler(message -> {
      try {
        handler
            .apply(codec.decode(Buffer.buffer(message), type))
            .onFailure(wrong -> refuse(socket));
      } catch (IllegalArgumentException wrong) {
        refuse(socket);
      }
    });
  }

  private static void refuse(ServerWebSocket socket) {
    socket.close(REFUSED, "this message is not valid");
  }

  private void send(ServerWebSocket socket, Record message) {
    socket.writeTextMessage(codec.encode(message).toString());
  }

  // Status

  private void showStatus() {
    SortedMap<String, Integer> waiting = new TreeMap<>();
    editors.forEach((name, editor) -> waiting.put(name, waitingAt(name, editor.version())));
    if (!waiting.equals(status.waiting())) {
      status = new Status(status.cut(), waiting);
      switches.forEach(socket -> send(socket, status));
    }
  }

  /** Counts the changes made in this editor, all characters of a version, that some replica lacks. */
  private int waitingAt(String name, SortedMap<String, Integer> version) {
    int waiting = 0;
    for (String screen : version.keySet()) {
      if (screen.startsWith("/text/" + name + "#")) {
        int everywhere = editors.values().stream()
            .mapToInt(editor -> editor.version().getOrDefault(screen, 0))
            .min()
            .orElseThrow();
        waiting += Math.max(0, version.get(screen) - everywhere);
      }
    }
    return waiting;
  }
}
