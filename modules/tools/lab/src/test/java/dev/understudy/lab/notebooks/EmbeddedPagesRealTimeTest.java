package dev.understudy.lab.notebooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("real-time")
@Timeout(600)
class EmbeddedPagesRealTimeTest extends InEmptyProject {
  @Test
  @DisplayName("Without Jupyter the notebooks are served for editing, until the user interrupts")
  void servesNotebooks() throws Exception {
    lab.notebook("01-sum", "1234567 * 8");
    var call = CompletableFuture.supplyAsync(
        () -> lab.call("--embedded", "--no-browser"), Thread.ofPlatform().daemon()::start);
    URI address = awaitAddress(call);
    assertThat(address.getHost()).isEqualTo("127.0.0.1");
    assertThat(get(address)).contains("01-sum.html");
    assertThat(get(address.resolve("01-sum.html?" + address.getQuery())))
        .contains("1234567", "notebook.js");
    assertThat(get(address.resolve("api/file?notebook=01-sum.ipynb&" + address.getQuery())))
        .contains("1234567 * 8");
    lab.interrupt();
    assertThat(call.get().status()).isEqualTo(Exit.INTERRUPTED);
    assertThat(call.get().out().lines()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--embedded --no-browser", "tour --embedded --no-browser"})
  @DisplayName("The tour opens with and without its name, and it is the first in the list")
  void opensTour(String words) throws Exception {
    lab.notebook("00-sum", "20 + 22");
    lab.notebook("tour", "1234567 * 8");
    var call = CompletableFuture.supplyAsync(
        () -> lab.call(words.split(" ")), Thread.ofPlatform().daemon()::start);
    URI address = awaitAddress(call);

    assertThat(get(address)).contains("1234567");
    assertThat(get(address.resolve("/?" + address.getQuery())))
        .containsSubsequence("tour.html", "00-sum.html");
    lab.interrupt();
    assertThat(call.get().status()).isEqualTo(Exit.INTERRUPTED);
  }

  @Test
  @DisplayName("A number opens that notebook, and the others are served too")
  void opensByNumber() throws Exception {
    lab.notebook("09-sum", "20 + 22");
    lab.notebook("09b-my product", "1234567 * 8");
    var call = CompletableFuture.supplyAsync(
        () -> lab.call("notebooks", "9b", "--embedded", "--no-browser"),
        Thread.ofPlatform().daemon()::start);
    URI address = awaitAddress(call);
    assertThat(address.getQuery()).startsWith("token=");
    assertThat(get(address)).contains("1234567", "notebook.js");
    assertThat(get(address.resolve("/?" + address.getQuery()))).contains("09-sum.html");
    lab.interrupt();
    assertThat(call.get().status()).isEqualTo(Exit.INTERRUPTED);
  }

  @Test
  @DisplayName("A port that is taken is told in one line, before anything slow is begun")
  void takenPortIsTold() throws IOException {
    lab.notebook("01-sum", "20 + 22");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      lab.call("--port", String.valueOf(taken.getLocalPort()))
          .assertRefused("Port " + taken.getLocalPort() + " is taken");
    }
  }

  private URI awaitAddress(CompletableFuture<?> call) throws InterruptedException {
    while (!lab.printed().endsWith("\n")) {
      assertThat(call).isNotDone();
      TimeUnit.MILLISECONDS.sleep(20);
    }
    return URI.create(lab.printed().strip());
  }

  private static String get(URI page) throws IOException {
    try (InputStream body = page.toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
