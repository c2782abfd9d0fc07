package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.http.GuardedServer;
import dev.understudy.http.Token;
import io.vertx.core.Vertx;
import java.net.CookieManager;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageServerTest {
  @TempDir
  private Path folder;

  private final HttpClient browser =
      HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

  private HttpResponse<String> get(URI address) throws Exception {
    return browser.send(
        HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  @DisplayName("A page shows text, code, what was printed, values and errors; nothing in it runs")
  void page() throws Exception {
    Path notebook = Notebooks.copy("healthy-expected.ipynb", folder);
    Files.writeString(
        notebook, Files.readString(notebook).replace("asking 2 copies", "asking <2> copies"));
    String page = HtmlPage.of(Notebook.read(notebook), Map.of());
    assertThat(page)
        .contains("<title>Copies</title>", "<em>table</em>", "<td>athens</td>")
        .contains("<pre>asking &lt;2&gt; copies\n</pre>", "<b>primary</b>", "<pre>3</pre>", "Ωmega")
        .contains("<div class=\"output error\"><pre>java.lang.IllegalStateException: no such copy")
        .contains("default-src 'none'")
        .doesNotContain("<script", "src=\"http");
  }

  @Test
  @DisplayName(
      "A picture beside the notebook is part of its page; what lies elsewhere stays a link")
  void pictures() throws Exception {
    Path notebook = Notebooks.copy("healthy-expected.ipynb", folder);
    Files.write(folder.resolve("near.png"), new byte[] {1, 2, 3});
    Files.write(folder.resolve("near.svg"), new byte[] {1, 2, 3});
    Files.writeString(
        notebook,
        Files.readString(notebook)
            .replaceFirst(
                "# Copies",
                "# Copies ![a](near.png) ![b](../far.png) ![c](none.png) ![d](near.svg)"));
    assertThat(HtmlPage.of(Notebook.read(notebook), Map.of()))
        .contains("<img src=\"data:image/png;base64,AQID\" alt=\"a\">")
        .contains("<img src=\"data:image/svg+xml;base64,AQID\" alt=\"d\">")
        .contains("<img src=\"../far.png\" alt=\"b\">", "<img src=\"none.png\" alt=\"c\">");
  }

  @Test
  @DisplayName("The server lists the notebooks and shows each; a broken file is told, not hidden")
  void server() throws Exception {
    Path good = Notebooks.copy("healthy-expected.ipynb", folder);
    Path bad = Notebooks.copy("throws.ipynb", folder);
    try (PageServer server = PageServer.start(List.of(good, bad), 0, folder, new NoScripts())) {
      URI home = server.withToken("/");
      assertThat(home.getHost()).isEqualTo("127.0.0.1");
      assertThat(get(home).body()).contains("<a href=\"/healthy-expected.html\">Copies</a>");
      assertThat(get(home.resolve("healthy-expected.html")).body()).contains("<b>primary</b>");
      assertThat(get(home.resolve("other.html")).statusCode()).isEqualTo(404);
      Files.writeString(bad, "no notebook any more");
      assertThat(get(home.resolve("throws.html")).body()).contains("not JSON");
      assertThat(get(home).body()).contains("throws.ipynb");
    }
  }

  @Test
  @DisplayName(
      "Every link of a notebook works: to the next one, to an exercise, a picture, a written page")
  void links() throws Exception {
    Path notebooks = Files.createDirectory(folder.resolve("notebooks"));
    Path first = Notebooks.copy("healthy-expected.ipynb", notebooks);
    Path second = Notebooks.copy("throws.ipynb", notebooks);
    write("exercises/05/README.md", "\uFEFF# Log *shipping*, with [a hint](hints/1.md)");
    write("notebooks/images/a.svg", "<svg/>");
    write("notebooks/pages/run.html", "<p>run</p>");
    write(".git/config.txt", "secret");
    write("one.class", "no text");
    try (PageServer server = PageServer.start(List.of(first, second), 0, folder, new NoScripts())) {
      URI home = server.address();
      URI page = home.resolve("notebooks/healthy-expected.ipynb");
      assertThat(get(server.withToken("healthy-expected.html")).body())
          .contains("<base href=\"" + page.getPath() + "\">")
          .contains("<nav> <a href=\"/\">All notebooks</a> <a href=\"/throws");
      assertThat(get(page.resolve("throws.ipynb")).body()).contains("\u2190 Copies</a>");
      assertThat(get(page.resolve("../exercises/05/README.md")).body())
          .contains(
              "<h1 id=\"log-shipping-with-a-hint\">Log <em>shipping</em>",
              "href=\"hints/1.md\"",
              "All notebooks");
      assertThat(get(home.resolve("exercises/05/../../notebooks/throws.ipynb")).statusCode())
          .isEqualTo(200);
      assertThat(get(page.resolve("images/a.svg")).headers().firstValue("Content-Type"))
          .contains("image/svg+xml");
      assertThat(get(home.resolve("/files/notebooks/pages/run.html")).body())
          .isEqualTo("<p>run</p>");
      for (String hidden :
          List.of(".git/config.txt", "one.class", "..%2f..%2fx.txt", "exercises")) {
        assertThat(get(home.resolve(hidden)).statusCode()).as(hidden).isEqualTo(404);
      }
      assertThat(statusFor("example.org", home)).isEqualTo(403);
    }
  }

  @Test
  @DisplayName("No page and no file is served before the browser has shown the token")
  void token() throws Exception {
    Path notebook = Notebooks.copy("healthy-expected.ipynb", folder);
    write("yours/Homework.java", "class Homework {}");
    try (PageServer server = PageServer.start(List.of(notebook), 0, folder, new NoScripts())) {
      for (String page :
          List.of("/", "healthy-expected.html", "yours/Homework.java", "none", "/?token=wrong")) {
        assertThat(get(server.address().resolve(page)).statusCode()).as(page).isEqualTo(403);
      }
      get(server.withToken("/"));
      assertThat(get(server.address().resolve("yours/Homework.java")).body())
          .contains("class</span> Homework {}");
    }
  }

  /** Of a request for another host, as a page elsewhere could make it. */
  private static int statusFor(String host, URI home) throws Exception {
    try (Socket socket = new Socket(home.getHost(), home.getPort())) {
      String request = "GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return Integer.parseInt(answer.split(" ")[1]);
    }
  }

  private void write(String file, String text) throws Exception {
    Path path = folder.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  @Test
  @DisplayName("A port that is taken is named, with what to do")
  void portTaken() {
    List<Path> notebooks = List.of(Notebooks.copy("healthy.ipynb", folder));
    try (PageServer first = PageServer.start(notebooks, 0, folder, new NoScripts())) {
      int port = first.address().getPort();
      assertThatThrownBy(() -> PageServer.start(notebooks, port, folder, new NoScripts()))
          .isInstanceOf(PortTakenException.class)
          .hasMessageStartingWith("Port " + port + " is taken");
    }
  }

  private static final class NoScripts implements PageServer.Extension {
    @Override
    public String head(String nonce) {
      return "";
    }

    @Override
    public void addRoutes(GuardedServer server, Token token, Vertx vertx) {}
  }
}
