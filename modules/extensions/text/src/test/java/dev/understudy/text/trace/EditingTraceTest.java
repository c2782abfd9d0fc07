package dev.understudy.text.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.text.SimpleText;
import dev.understudy.text.Text;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditingTraceTest {
  private static final String SEQUENTIAL = """
      {"startContent": "Hi 😀", "endContent": "Oh 😀😀, hé!",
       "txns": [{"time": "2026-01-01T00:00:00Z", "patches": [[4, 0, "😀!"], [0, 2, "Oh"]]},
                {"patches": [[5, 0, ", hé"]]}]}""";

  /** Two agents type at both ends, and one of them deletes what the other typed. */
  private static final String CONCURRENT = """
      {"kind": "concurrent", "numAgents": 2, "endContent": "<a b 😀>",
       "txns": [{"parents": [], "numChildren": 2, "agent": 0, "patches": [[0, 0, "a 😀x"]]},
                {"parents": [0], "agent": 1, "patches": [[0, 0, "<", "2026-01-01T00:00:00Z"]]},
                {"parents": [0], "agent": 0, "patches": [[4, 0, ">"], [3, 1, ""]]},
                {"parents": [1, 2], "agent": 1, "patches": [[3, 0, "b "]]},
                {"parents": [3], "agent": 0, "patches": []}]}""";

  /** One agent works on two branches at once, and edits are numbered. */
  private static final String BRANCHES = """
      [{"endContent": "xab", "txns": [
         {"span": [0, 1], "parents": [], "agent": "a", "seqStart": 0, "ops": [[0, 0, "x"]]},
         {"span": [1, 2], "parents": [0], "agent": "a", "seqStart": 1, "ops": [[1, 0, "a"]]},
         {"span": [2, 4], "parents": [0], "agent": "a", "seqStart": 2, "ops": [[1, 0, "bc"]]},
         {"span": [4, 5], "parents": [1, 3], "agent": "b", "seqStart": 0, "ops": [[3, 1, ""]]}]}]""";

  /** Eleven agents type at one place, before they have seen each other. */
  private static final String ELEVEN_AGENTS = """
      {"kind": "concurrent", "numAgents": 11, "endContent": "0123456789X", "txns": [%s,
         {"parents": [], "agent": 10, "patches": [[0, 0, "X"]]}]}""".formatted(IntStream.range(0, 10)
      .mapToObj("{\"parents\": [], \"agent\": %1$d, \"patches\": [[0, 0, \"%1$d\"]]}"::formatted)
      .collect(Collectors.joining(",")));

  private static final String NO_EDITS = """
      {"startContent": "Hi 😀", "endContent": "Hi 😀", "txns": []}""";

  private static List<EditingTrace> read(byte[] file) throws IOException {
    return EditingTrace.read(new ByteArrayInputStream(file));
  }

  private static EditingTrace read(String json) throws IOException {
    return read(json.getBytes(StandardCharsets.UTF_8)).get(0);
  }

  private static byte[] gzip(String json) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(json.getBytes(StandardCharsets.UTF_8));
    }
    return bytes.toByteArray();
  }

  static List<String> traces() {
    return List.of(SEQUENTIAL, CONCURRENT, BRANCHES, ELEVEN_AGENTS, NO_EDITS);
  }

  @ParameterizedTest
  @MethodSource("traces")
  @DisplayName("A trace ends with the recorded text; its positions count code points")
  void endsAsRecorded(String json) throws IOException {
    for (byte[] file : List.of(
        json.getBytes(StandardCharsets.UTF_8),
        ("\uFEFF" + json).getBytes(StandardCharsets.UTF_8),
        gzip(json))) {
      EditingTrace trace = read(file).get(0);
      assertThat(Replay.of(trace, Text::new)).hasToString(trace.endContent());
      assertThat(Replay.of(trace, SimpleText::new)).hasToString(trace.endContent());
    }
  }

  @Test
  @DisplayName("Positions in code points agree with the plain string after any edits")
  void codePoints() {
    Random random = new Random(7);
    String[] words = {"a", "😀", "b😀😀c", "", "é"};
    CodePoints codePoints = new CodePoints();
    CodePoints reset = new CodePoints();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 2_000; i++) {
      int length = text.codePointCount(0, text.length());
      int position = random.nextInt(length + 1);
      int deleted = random.nextInt(Math.min(4, length - position) + 1);
      int begin = text.offsetByCodePoints(0, position);
      int end = text.offsetByCodePoints(begin, deleted);
      assertThat(codePoints.offset(position)).isEqualTo(begin);
      assertThat(codePoints.offset(position + deleted)).isEqualTo(end);
      reset.reset(text.toString());
      assertThat(reset.offset(position)).isEqualTo(begin);
      String word = words[random.nextInt(words.length)];
      text.replace(begin, end, word);
      codePoints.replace(position, deleted, word);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "[] | line 1: the list of traces is empty",
        "3 | line 1: this is no editing trace: expected a trace as an object",
        "{} | expected the fields txns and endContent",
        "{\"txns\": []} | expected the fields txns and endContent",
        "{\"endContent\": \"\"} | expected the fields txns and endContent",
        "{\"endContent\": \"\", \"txns\": [{}]} | transaction 0 has no patches",
        "{\"endContent\": \"\", \"txns\": [{\"patches\": [[0, \"x\"]]}]} | expected a number of deleted",
        "{\"endContent\": \"\", \"txns\": [{\"patches\": [[-1, 0, \"x\"]]}]} | a position is negative",
        "{\"endContent\": \"\", \"txns\": [{\"parents\": [0], \"patches\": []}]} | has a parent that is no",
        "{\"endContent\": \"\", \"txns\": [{\"patches\": []}]} {} | there is something behind the trace",
      })
  void otherJsonIsRefused(String json, String reason) {
    assertThatThrownBy(() -> read(json))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void aRepeatedKeyIsRefused() {
    assertThatThrownBy(() -> read("{\"txns\": [], \"endContent\": \"a\",\n\"endContent\": \"\"}"))
        .hasMessageStartingWith("line 2: Duplicate Object property");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{", "not a trace", "{\"endContent\": \"x", "{\"txns\": 1e999999999999}"})
  @DisplayName("What is damaged is refused with one line")
  void damaged(String json) {
    assertThatThrownBy(() -> read(json))
        .isInstanceOfAny(IOException.class, IllegalArgumentException.class)
        .satisfies(problem -> assertThat(problem.getMessage()).isNotBlank().doesNotContain("\n"));
  }

  @Test
  @DisplayName("A compressed file that is cut or has a wrong byte is refused")
  void damagedGzip() throws IOException {
    byte[] file = gzip(SEQUENTIAL);
    assertThatThrownBy(() -> read(Arrays.copyOf(file, file.length - 9)))
        .isInstanceOf(EOFException.class);
    file[file.length - 5] ^= 1; // in the checksum
    assertThatThrownBy(() -> read(file)).isInstanceOf(IOException.class);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A file without an end is refused at the limit")
  void unbounded() {
    InputStream spaces = new InputStream() {
      @Override
      public int read() {
        return ' ';
      }

      @Override
      public int read(byte[] bytes, int offset, int length) {
        Arrays.fill(bytes, offset, offset + length, (byte) ' ');
        return length;
      }
    };
    assertThatThrownBy(() -> EditingTrace.read(spaces))
        .isInstanceOf(IOException.class)
        .hasMessageEndingWith("exceeds the maximum allowed (" + EditingTrace.MAX_BYTES + ")");
  }

  @Test
  @DisplayName("An edit that does not fit is refused")
  void impossible() throws IOException {
    EditingTrace tooFar =
        read("{\"endContent\": \"\", \"txns\": [{\"patches\": [[1, 0, \"x\"]]}]}");
    assertThatThrownBy(() -> Replay.of(tooFar, Text::new))
        .hasMessage("transaction 0 edits behind the end of the text");
  }

  @Test
  @DisplayName("Many agents over a long trace are refused before they fill the memory")
  void tooManyReplicas() throws IOException {
    String patches = "[0, 0, \"x\"],".repeat(99_999) + "[0, 0, \"x\"]";
    StringBuilder json = new StringBuilder("{\"endContent\": \"\", \"txns\": [");
    json.append("{\"parents\": [], \"agent\": 0, \"patches\": [" + patches + "]}");
    for (int agent = 1; agent <= 300; agent++) {
      json.append(", {\"parents\": [0], \"agent\": " + agent + ", \"patches\": []}");
    }
    EditingTrace trace = read(json.append("]}").toString());
    assertThatThrownBy(() -> Replay.of(trace, Text::new))
        .hasMessageContaining("would merge more than " + Replay.MAX_MERGED);
  }
}
