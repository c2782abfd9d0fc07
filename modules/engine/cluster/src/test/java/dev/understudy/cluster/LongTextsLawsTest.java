package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LongTextsLawsTest {
  private record Note(String text) {}

  private final RecordCodec codec = new RecordCodec();
  private final ObjectMapper jackson = new ObjectMapper();

  private void isWrittenAsByJackson(String text) throws IOException {
    Note note = new Note(text);
    assertThat(codec.encode(note).getBytes()).isEqualTo(jackson.writeValueAsBytes(note));
    assertThat(codec.decode(codec.encode(note), Note.class)).isEqualTo(note);
  }

  @Test
  @DisplayName("Each of the 65,536 characters gets the bytes that Jackson gives it")
  void everyCharacter() throws IOException {
    StringBuilder all = new StringBuilder();
    for (int letter = 0; letter <= Character.MAX_VALUE; letter++) {
      all.append((char) letter);
    }
    isWrittenAsByJackson(all.toString());
  }

  @Test
  @DisplayName("So does a text of any length, also if every character needs six bytes")
  void everyLength() throws IOException {
    Random random = new Random(1);
    List<String> parts = List.of("a", "\"", "\\", "\n", "\0", "é", "東", "🧸", "\ud83d");
    for (int length = 0; length < 400; length++) {
      StringBuilder text = new StringBuilder();
      while (text.length() < length) {
        text.append(parts.get(random.nextInt(parts.size())));
      }
      isWrittenAsByJackson(text.toString());
      isWrittenAsByJackson("\0".repeat(length));
      isWrittenAsByJackson("\0".repeat(1200 + length)); // around the end of the first buffer
    }
  }
}
