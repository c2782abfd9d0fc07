package dev.understudy.launch.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditedTextTest {
  private static String streamed(byte[] bytes) throws IOException {
    StringWriter text = new StringWriter();
    EditedText.reader(new ByteArrayInputStream(bytes)).transferTo(text);
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "Łukasz\r\n日本\n"})
  @DisplayName("UTF-8 gives the same text with and without a mark, whole and as a stream")
  void utf8(String text) throws IOException {
    for (String mark : new String[] {"", "\uFEFF"}) {
      assertThat(EditedText.decode((mark + text).getBytes(UTF_8))).isEqualTo(text);
      assertThat(streamed((mark + text).getBytes(UTF_8))).isEqualTo(text);
    }
  }

  @ParameterizedTest
  @CsvSource({"UTF-16,plain", "UTF-16LE,plain", "UTF-16BE,plain", "UTF-16LE,Ян Ли", "cp1252,Zoë"})
  @DisplayName(
      "Another encoding is refused with the file's name, also if its bytes are valid UTF-8")
  void others(String encoding, String text, @TempDir Path folder) throws IOException {
    byte[] bytes = text.getBytes(Charset.forName(encoding));
    Path file = Files.write(folder.resolve("list.txt"), bytes);
    assertThatThrownBy(() -> EditedText.read(file, IllegalStateException::new))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll(file.toString(), "save it with the encoding UTF-8");
    assertThatThrownBy(() -> streamed(bytes)).isInstanceOf(CharacterCodingException.class);
  }

  @Test
  @DisplayName("A stream refuses a wrong byte far from its start")
  void late() {
    assertThatThrownBy(
            () -> streamed(("a".repeat(50_000) + "ë.").getBytes(Charset.forName("cp1252"))))
        .isInstanceOf(CharacterCodingException.class);
  }
}
