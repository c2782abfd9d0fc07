package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.cli.Exit;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Timeout(600)
class TextCommandRealTimeTest extends InEmptyProject {
  @Test
  @Tag("thorough")
  @DisplayName("It prints where the page is, serves it, and ends at Ctrl-C")
  @DisabledOnOs(OS.WINDOWS)
  void servesUntilInterrupted() throws Exception {
    try (LabProcess process = LabProcess.start(folder, "text", "--editors", "3", "--no-browser")) {
      process.awaitLines(1);
      URI address = URI.create(process.line(0));
      assertThat(address.getHost()).isEqualTo("127.0.0.1");
      try (InputStream page = address.toURL().openStream()) {
        assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
            .contains("Cut the network");
      }
      lab.call("text", "--port", "" + address.getPort())
          .assertRefused("Port " + address.getPort() + " is taken");
      assertThat(process.interrupt()).isEqualTo(Exit.INTERRUPTED);
      assertThat(process.rest()).hasSize(1);
      assertThat(Files.readString(folder.resolve("complaints")))
          .isEqualTo("text: closing the page or Ctrl-C ends it\n");
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("It ends when the page is closed")
  void endsWithThePage() throws Exception {
    var call = CompletableFuture.supplyAsync(
        () -> lab.call("text", "--no-browser"), Thread.ofPlatform().daemon()::start);
    while (!lab.printed().endsWith("/\n")) {
      assertThat(call).isNotDone();
      TimeUnit.MILLISECONDS.sleep(20);
    }
    URI address = URI.create(lab.printed().strip());
    HttpClient.newHttpClient()
        .newWebSocketBuilder()
        .header("Origin", "http://" + address.getAuthority())
        .buildAsync(
            URI.create("ws://" + address.getAuthority() + "/network"), new WebSocket.Listener() {})
        .get()
        .sendClose(WebSocket.NORMAL_CLOSURE, "")
        .get();
    assertThat(call.get().status()).isEqualTo(Exit.HOLDS);
  }
}
