package dev.understudy.editor;

import dev.understudy.http.Exchange;
import dev.understudy.http.GuardedServer;
import dev.understudy.http.Token;
import dev.understudy.notebook.JavaCommand;
import dev.understudy.notebook.PageServer;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;

/**
 * Lets the pages of a {@link PageServer} edit, run and save their notebooks. Each of these requests
 * must have the parameters {@code token} and {@code notebook}:
 *
 * <pre>
 * GET /api/file              the notebook and its version
 * PUT /api/file?version=V    saves it, unless the file is no longer that version
 * GET /api/cells             a WebSocket to a new JVM that runs cells
 * GET /api/presence          a silent WebSocket, by whose end a page knows that the server is gone
 * </pre>
 */
public final class NotebookEditor implements PageServer.Extension {
  private static final int MOST_BYTES = 32 << 20;

  private final Page page = new Page();
  private final List<NotebookFile> notebooks;
  private final JavaCommand java;

  /** An editor for these files and no others. Their cells run in JVMs of this command. */
  public NotebookEditor(List<Path> notebooks, JavaCommand java) {
    this.notebooks = notebooks.stream().map(NotebookFile::new).toList();
    this.java = java;
  }

  @Override
  public String head(String nonce) {
    return """
        <link rel="stylesheet" href="/notebook.css">
        %s
        <script type="module" nonce="%s" src="/notebook.js"></script>
        """.formatted(page.importMap(nonce), nonce);
  }

  @Override
  public void addRoutes(GuardedServer server, Token token, Vertx vertx) {
    page.files()
        .forEach((path, file) ->
            server.on("GET", path, exchange -> exchange.send(200, file.type(), file.content())));
    server
        .limitedTo(MOST_BYTES)
        .on(
            "GET",
            "/api/file",
            guarded(token, (exchange, file) -> answer(vertx, exchange, file::open)))
        .on("PUT", "/api/file", guarded(token, (exchange, file) -> {
          String version = exchange.request().getParam("version");
          answer(vertx, exchange, () -> file.save(exchange.body().toString(), version));
        }))
        .on(
            "GET",
            "/api/cells",
            guarded(
                token,
                (exchange, file) -> upgrade(exchange)
                    .onSuccess(socket -> CellSocket.connect(vertx, socket, java, file.folder()))))
        .on("GET", "/api/presence", guarded(token, (exchange, _) -> upgrade(exchange)));
  }

  private static Future<ServerWebSocket> upgrade(Exchange exchange) {
    return exchange
        .request()
        .toWebSocket()
        .onFailure(plain -> exchange.refuse(400, "ask for a WebSocket"));
  }

  /**
   * The cookie of the pages is not enough here. The token is a parameter, because a browser cannot add
   * a header to a WebSocket.
   */
  private Handler<Exchange> guarded(Token token, BiConsumer<Exchange, NotebookFile> handler) {
    return exchange -> {
      if (!token.is(exchange.request().getParam("token", ""))) {
        exchange.refuse(
            401, "To edit and run cells, open the address that ./lab printed, with its token.");
        return;
      }
      String name = exchange.request().getParam("notebook");
      notebooks.stream()
          .filter(file -> file.name().equals(name))
          .findFirst()
          .ifPresentOrElse(
              file -> handler.accept(exchange, file),
              () -> exchange.refuse(404, "there is no notebook " + name));
    };
  }

  private static void answer(Vertx vertx, Exchange exchange, Callable<JsonObject> work) {
    vertx
        .executeBlocking(work)
        .onSuccess(json -> exchange.send(200, json))
        .onFailure(problem -> exchange.refuse(409, problem.getMessage()));
  }
}
