package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(600)
class PlayCommandRealTimeTest extends InEmptyProject {
  @Test
  @Tag("thorough")
  @DisplayName("It prints the address of the mission, serves it, and ends at Ctrl-C")
  @DisabledOnOs(OS.WINDOWS)
  void servesUntilInterrupted() throws Exception {
    try (LabProcess process = LabProcess.start(folder, "play", "lost-write", "--no-browser")) {
      process.awaitLines(1);
      URI address = URI.create(process.line(0));
      assertThat(address).hasHost("127.0.0.1").hasFragment("mission=lost-write");
      try (InputStream menu = address.resolve("/menu").toURL().openStream()) {
        assertThat(menu).asString(StandardCharsets.UTF_8).contains("lost-write");
      }
      lab.call("play", "--port", "" + address.getPort()).assertRefused("cannot listen at port");
      assertThat(process.interrupt()).isEqualTo(Exit.INTERRUPTED);
    }
  }

  @ParameterizedTest
  @CsvSource({"4, mission=lost-write", "01, mission=unsynced-write", "raft, game=raft"})
  @DisplayName("A number opens the mission that has it on the page, and a name its game")
  void opens(String what, String fragment) throws Exception {
    var call = CompletableFuture.supplyAsync(
        () -> lab.call("play", what, "--no-browser"), Thread.ofPlatform().daemon()::start);
    while (!lab.printed().endsWith("\n")) {
      assertThat(call).isNotDone();
      TimeUnit.MILLISECONDS.sleep(20);
    }
    lab.interrupt();
    assertThat(URI.create(call.get().out().strip())).hasFragment(fragment);
  }

  @Test
  @DisplayName("The options of a blueprint open the page with that design")
  void design() throws Exception {
    var call = CompletableFuture.supplyAsync(
        () -> lab.call("play", "--election", "bully", "--fence", "stonith,epoch", "--no-browser"),
        Thread.ofPlatform().daemon()::start);
    while (!lab.printed().endsWith("\n")) {
      assertThat(call).isNotDone();
      TimeUnit.MILLISECONDS.sleep(20);
    }
    try (InputStream menu =
        URI.create(lab.printed().strip()).resolve("/menu").toURL().openStream()) {
      assertThat(menu)
          .asString(StandardCharsets.UTF_8)
          .contains("\"opening\":\"design-quorum-bully-stonith-epoch\"");
    } finally {
      lab.interrupt();
    }
    assertThat(call.get().status()).isEqualTo(Exit.INTERRUPTED);
  }

  @Test
  @DisplayName("What cannot be played is refused in one line")
  void refuses() throws IOException {
    lab.call("play", "lost-wirte").assertRefused("lost-write");
    lab.call("play", "raft", "--exercise", "11").assertRefused("not both");
    lab.call("play", "raft", "--fence", "lease").assertRefused("not both");
    lab.call("play", "--exercise", "23", "--mode", "sync").assertRefused("not both");
    lab.call("play", "--fence", "leas").assertRefused("lease");
    lab.call("play", "raft", "--level", "1").assertRefused("give it with --exercise");
    lab.call("play", Files.writeString(folder.resolve("a.jsonl"), "{}").toString())
        .assertRefused("line 1");
  }
}
