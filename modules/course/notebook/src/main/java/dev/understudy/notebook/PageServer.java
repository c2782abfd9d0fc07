package dev.understudy.notebook;

import dev.understudy.http.Exchange;
import dev.understudy.http.GuardedServer;
import dev.understudy.http.Token;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves notebooks as web pages on this machine, for users without Jupyter. Each request creates
 * the page from the current file. Every page and file requires the token of {@link #withToken}.
 */
public final class PageServer implements AutoCloseable {
  /** Adds scripts to the index and to the pages of notebooks, and the routes that they call. */
  public interface Extension {
    /** The elements to add to the head of a page. Scripts must have this nonce. */
    String head(String nonce);

    /** Adds routes, which take precedence over pages. The token is that of the server. */
    void addRoutes(GuardedServer server, Token token, Vertx vertx);
  }

  private static final String HTML = "text/html; charset=utf-8";

  private final Vertx vertx = GuardedServer.smallVertx();
  private final Token token = Token.random();
  private final Map<String, Path> notebooks;
  private final NearbyFiles files;
  private final Extension extension;
  private volatile int port;

  private PageServer(Map<String, Path> notebooks, NearbyFiles files, Extension extension) {
    this.notebooks = notebooks;
    this.files = files;
    this.extension = extension;
  }

  /**
   * Serves these notebooks on the loopback address.
   *
   * @param port 0 for a free one
   * @param project the folder with the files that notebooks link to
   * @throws PortTakenException if another program uses the port
   */
  public static PageServer start(
      List<Path> notebooks, int port, Path project, Extension extension) {
    Map<String, Path> byName = new LinkedHashMap<>();
    notebooks.forEach(
        path -> byName.put("/" + path.getFileName().toString().replace(".ipynb", ".html"), path));
    PageServer pages = new PageServer(byName, new NearbyFiles(project), extension);
    GuardedServer server = GuardedServer.loopback(port).requiringInAddress(pages.token);
    extension.addRoutes(server, pages.token, pages.vertx);
    try {
      pages.port = server.on("GET", "/*", pages::answer).open(pages.vertx);
      return pages;
    } catch (UncheckedIOException taken) {
      pages.close();
      throw new PortTakenException(port, taken);
    }
  }

  /** The address of the index. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + port + "/");
  }

  /** The address of this page with the token, which the browser then keeps for all other pages. */
  public URI withToken(String page) {
    return URI.create(address().resolve(page) + "?token=" + token.text());
  }

  private void answer(Exchange exchange) {
    String target = URI.create(exchange.request().path()).getPath();
    // In a sandbox, a script in some file of the project cannot read what an extension has stored.
    boolean isOurs = target.equals("/") || notebooks.containsKey(pageOf(target));
    // A document keeps its origin instead of its scripts, or its pictures would lack the cookie.
    String allowed = target.endsWith(".md") ? "allow-same-origin" : "allow-scripts";
    String policy = isOurs ? "frame-ancestors 'none'" : "sandbox allow-downloads " + allowed;
    exchange.request().response().putHeader("Content-Security-Policy", policy);
    vertx
        .executeBlocking(() -> find(target))
        .onSuccess(found -> found.ifPresentOrElse(
            file -> exchange.send(200, file.type(), Buffer.buffer(file.bytes())),
            () -> exchange.send(404, "no such page; the list of pages is at " + address())))
        .onFailure(problem -> exchange.send(500, String.valueOf(problem.getMessage())));
  }

  /** Links name a notebook by its place in the project, and the index by its page. */
  private String pageOf(String target) {
    return notebooks.keySet().stream()
        .filter(page -> files.addressOf(notebooks.get(page)).getPath().equals(target))
        .findFirst()
        .orElse(target);
  }

  private Optional<NearbyFiles.Sent> find(String target) throws IOException {
    String page = pageOf(target);
    Path notebook = notebooks.get(page);
    if (notebook != null) {
      String plain = HtmlPage.of(Notebook.read(notebook), linksFrom(page));
      return html(HtmlPage.withBase(plain, files.addressOf(notebook).toString()));
    }
    return target.equals("/") ? html(index()) : files.find(target, linksFrom(target));
  }

  /** Links to the previous and the next notebook and to the index. */
  private Map<String, String> linksFrom(String target) {
    List<String> all = List.copyOf(notebooks.keySet());
    int at = all.indexOf(target);
    Map<String, String> links = new LinkedHashMap<>();
    if (at > 0) {
      links.put(all.get(at - 1), "\u2190 " + title(notebooks.get(all.get(at - 1))));
    }
    links.put("/", "All notebooks");
    if (at >= 0 && at < all.size() - 1) {
      links.put(all.get(at + 1), title(notebooks.get(all.get(at + 1))) + " \u2192");
    }
    return links;
  }

  private String index() {
    Map<String, String> links = new LinkedHashMap<>();
    notebooks.forEach((target, path) -> links.put(target, title(path)));
    return HtmlPage.index("Notebooks", links);
  }

  private static String title(Path path) {
    try {
      return HtmlPage.titleOf(Notebook.read(path));
    } catch (NotebookException problem) {
      return path.getFileName().toString(); // its page shows the problem
    }
  }

  private Optional<NearbyFiles.Sent> html(String plain) {
    String nonce = Token.random().text();
    String page = HtmlPage.withScripts(plain, extension.head(nonce), nonce);
    return Optional.of(new NearbyFiles.Sent(HTML, page.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
