package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class CrdtCommandTest extends InEmptyProject {
  private static final String SEQUENTIAL = """
      {"startContent": "", "endContent": "Hi!\\n",
       "txns": [{"patches": [[0, 0, "Hey\\n"]]}, {"patches": [[1, 2, "i"], [2, 0, "!"]]}]}""";

  /** Two people type at both ends of a word. */
  private static final String CONCURRENT = """
      {"kind": "concurrent", "endContent": "<b>", "numAgents": 2, "txns": [
        {"parents": [], "numChildren": 2, "agent": 0, "patches": [[0, 0, "b"]]},
        {"parents": [0], "numChildren": 1, "agent": 0, "patches": [[0, 0, "<"]]},
        {"parents": [0], "numChildren": 1, "agent": 1, "patches": [[1, 0, ">"]]},
        {"parents": [1, 2], "numChildren": 0, "agent": 0, "patches": []}]}""";

  private CommandLineOnTrial.Result replay(byte[] trace, String... options) throws IOException {
    Path file = Files.write(folder.resolve("trace.json"), trace);
    return lab.call(Stream.concat(Stream.of("crdt", "replay", file.toString()), Stream.of(options))
        .toArray(String[]::new));
  }

  private CommandLineOnTrial.Result replay(String trace, String... options) throws IOException {
    return replay(trace.getBytes(StandardCharsets.UTF_8), options);
  }

  @Test
  @DisplayName("The recorded text comes out, of one writer and of two")
  void equal() throws IOException {
    var one = replay(SEQUENTIAL);
    assertThat(one.status()).isEqualTo(0);
    assertThat(one.out()).startsWith("equal to the recorded text\n3 edits in ");
    assertThat(one.out()).contains("; 4 characters, saved with their history in ");
    assertThat(replay(CONCURRENT).status()).isEqualTo(0);
  }

  @Test
  @DisplayName("A compressed file, a byte-order mark and a list of histories are read as well")
  void otherForms() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(
          ("\uFEFF[" + SEQUENTIAL + ", " + CONCURRENT + "]").getBytes(StandardCharsets.UTF_8));
    }
    var result = replay(bytes.toByteArray());
    assertThat(result.status()).isEqualTo(0);
    assertThat(result.out()).startsWith("2 of 2 equal to the recorded texts\n6 edits in ");
  }

  @Test
  @DisplayName("Another text is no success, and the first difference is shown on one line")
  void different() throws IOException {
    var result = replay(SEQUENTIAL.replace("Hi!", "Ho!"));
    assertThat(result.status()).isEqualTo(1);
    assertThat(result.out()).startsWith("""
            different from the recorded text
            from character 1 on it is "i!\\n", recorded was "o!\\n"
            """);
    var list = replay("[" + SEQUENTIAL + ", " + CONCURRENT.replace("<b>", "<b>?") + "]");
    assertThat(list.status()).isEqualTo(1);
    assertThat(list.out()).startsWith("""
            1 of 2 equal to the recorded texts
            history 1: from character 3 on it is "", recorded was "?"
            """);
  }

  @Test
  @DisplayName("As JSON it is one object with the same verdict")
  void json() throws IOException {
    JsonNode equal = replay(SEQUENTIAL, "--json").json();
    assertThat(equal.get("schema").asString()).isEqualTo("understudy-crdt-replay-1");
    assertThat(equal.get("equal").asBoolean()).isTrue();
    assertThat(equal.get("edits").asInt()).isEqualTo(3);
    assertThat(equal.get("characters").asInt()).isEqualTo(4);
    assertThat(equal.get("savedBytes").asInt()).isPositive();
    assertThat(equal.get("differences")).isEmpty();
    var different = replay(SEQUENTIAL.replace("Hi!", "Ho!"), "--json");
    assertThat(different.status()).isEqualTo(1);
    assertThat(different.json().get("equal").asBoolean()).isFalse();
  }

  @Test
  @DisplayName("Wrong input: one line with the file and what was expected")
  void wrongInput() throws IOException {
    replay("{}").assertRefused("trace.json: line 1: this is no editing trace: expected the fields");
    replay("not a trace").assertRefused("trace.json cannot be read: line 1: ");
    replay(new byte[] {0x1F, (byte) 0x8B, 8}).assertRefused("trace.json cannot be read: ");
    replay(SEQUENTIAL.replace("[1, 2,", "[7, 2,"))
        .assertRefused("trace.json: transaction 1 edits behind the end of the text");
    lab.call("crdt", "replay", "nowhere").assertRefused("nowhere does not exist");
    lab.call("crdt", "replay", folder.toString()).assertRefused("is no file");
    lab.call("crdt", "replay").assertRefused("TRACE");
  }
}
