package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuizTest {
  private Path file;

  @BeforeEach
  void writeQuestions(@TempDir Path folder) throws IOException {
    file = Files.writeString(folder.resolve("01.json"), "\uFEFF" + """
        {"1": {"right": 4.5, "within": 0.1, "because": "half of nine", "hint": "divide"},
         "2": {"right": ["too stale", "ab"], "because": "it lags", "hint": "look"},
         "3": {"right": false, "because": "no majority", "hint": "count"}}
        """);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      1 | ?         | write your answer first
      1 | 4.60      | right: half of nine
      1 | 4,5       | right: half of nine
      1 | 4,500     | not yet: divide
      1 | 4.39      | not yet: divide
      1 | 4.5 s     | answer with a number in digits, without a unit
      2 | Too Stale | right: it lags
      2 | a, b      | right: it lags
      2 | stale     | not yet: look
      3 | No        | right: no majority
      3 | No.       | right: no majority
      3 | true      | not yet: count
      """)
  @DisplayName("Only a right answer gets the reason, however it is spelled")
  void verdicts(int question, String answer, String verdict) {
    assertThat(Quiz.check(file, question, answer)).isEqualTo(verdict);
  }

  @Test
  @DisplayName("A missing question or file is named")
  void missing() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Quiz.check(file, 7, 1))
        .withMessageContaining("question 7");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Quiz.check("99", 1, 1))
        .withMessageContaining("must contain 99.json");
  }

  @Test
  @DisplayName("A question that is there twice is refused with its line")
  void twice() throws IOException {
    Files.writeString(file, "{\"1\": {\"right\": 1},\n\"1\": {\"right\": 2}}");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Quiz.check(file, 1, 2))
        .withMessageContaining("01.json, line 2: not JSON: Duplicate Object property");
  }
}
