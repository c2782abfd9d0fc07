package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BrokenJsonTest {
  static Stream<String> texts() {
    return Stream.of(
        "[NaN]",
        "[+1]",
        "[-Infinity]",
        "[// note\n]",
        "[1}",
        "{\"cells\": [], \"cells\": []}",
        "{} {}",
        "{",
        "]",
        "[\036]",
        "[".repeat(2000),
        "1".repeat(2000));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("texts")
  @DisplayName("An error names no setting of the JSON library")
  void noAdvice(String text) {
    assertThatThrownBy(() -> Notebook.parse(Path.of("a.ipynb"), text))
        .hasMessageContaining("not JSON")
        .hasMessageNotContainingAny("Feature", "enabl", "Source", "`", "\n");
  }

  @Test
  @DisplayName("Git's conflict markers are named as such")
  void conflict() {
    String text = "{\r\n<<<<<<< HEAD\r\n=======\r\n>>>>>>> main\r\n}";
    assertThatThrownBy(() -> Notebook.parse(Path.of("a.ipynb"), text))
        .hasMessageStartingWith("a.ipynb has a merge conflict in line 2");
  }
}
