package dev.understudy.text.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.text.SharedText;
import dev.understudy.text.SimpleText;
import dev.understudy.text.Text;
import dev.understudy.text.TextCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Traces of real editors, whose final text others recorded. */
@Tag("thorough")
@EnabledIfEnvironmentVariable(named = "UNDERSTUDY_DATA", matches = ".+")
class OutsideTracesTest {
  private static List<EditingTrace> read(String name) throws IOException {
    Path file = Path.of(System.getenv("UNDERSTUDY_DATA"), "traces", name + ".json.gz");
    assertThat(file).as("in the folder UNDERSTUDY_DATA").isRegularFile();
    try (InputStream in = Files.newInputStream(file)) {
      return EditingTrace.read(in);
    }
  }

  static Stream<Function<String, SharedText>> classes() {
    return Stream.of(Text::new, SimpleText::new);
  }

  @ParameterizedTest
  @MethodSource("classes")
  @DisplayName("T5 Concurrent inserts at one place come out in the order that others found")
  void conformance(Function<String, SharedText> newText) throws IOException {
    List<EditingTrace> traces = read("egwalker-conformance-100");
    assertThat(traces).hasSize(100);
    for (int i = 0; i < traces.size(); i++) {
      assertThat(Replay.of(traces.get(i), newText))
          .as("history " + i)
          .hasToString(traces.get(i).endContent());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"automerge-paper", "friendsforever"})
  @DisplayName("T5 A replayed trace ends with the recorded text, and is saved in less space")
  void recordedText(String name) throws IOException {
    EditingTrace trace = read(name).get(0);
    SharedText text = Replay.of(trace, Text::new);
    assertThat(text).hasToString(trace.endContent());
    byte[] saved = TextCodec.encode(text.since(Map.of()));
    SharedText loaded = new Text("reader");
    loaded.merge(TextCodec.decode(saved));
    assertThat(loaded).hasToString(trace.endContent());
    assertThat(loaded.version()).isEqualTo(text.version());
    if (name.equals("automerge-paper")) {
      assertThat(saved).hasSizeLessThan(trace.endContent().length());
    }
  }

  @Test
  @DisplayName("A trace of one writer replays in a plain string as well")
  void plainString() throws IOException {
    EditingTrace trace = read("automerge-paper").get(0);
    StringBuilder text = new StringBuilder();
    trace.transactions().stream().flatMap(one -> one.patches().stream()).forEach(patch -> {
      text.replace(patch.position(), patch.position() + patch.deleted(), patch.inserted());
    });
    assertThat(text).hasToString(trace.endContent());
  }
}
