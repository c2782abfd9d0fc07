package dev.understudy.lab.notebooks;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuestionFileTest {
  private static final Path ROOT = Path.of("../../..");

  @TempDir
  private Path folder;

  private CommandLineOnTrial.Result exam(byte[] questions) throws IOException {
    Path file = Files.write(folder.resolve("mine.json"), questions);
    return new CommandLineOnTrial(folder)
        .call("exam", "--kinds=restore", "--questions=" + file, "--out=" + folder.resolve("out"));
  }

  @Test
  @DisplayName("A file in another encoding is refused with the way to save it")
  void otherEncoding() throws IOException {
    exam("[]".getBytes(UTF_16LE)).assertRefused("save it with the encoding UTF-8");
  }

  @Test
  @DisplayName("The guide's example is on the paper and in the keys, also with a mark and CRLF")
  void example() throws IOException {
    String guide = Files.readString(ROOT.resolve("docs/INSTRUCTOR.md"));
    int start = guide.indexOf("[{\"title\"");
    String json = guide.substring(start, guide.indexOf("```", start));
    assertThat(exam(("\uFEFF" + json.replaceAll("\\R", "\r\n")).getBytes(UTF_8)).out())
        .contains("a paper of 8 points");
    assertThat(folder.resolve("out/paper.html"))
        .content(UTF_8)
        .contains("2. Chain replication", "<span>the tail</span>", "_ ms (± 0.5)")
        .doesNotContain("7.5", "every node has");
    assertThat(folder.resolve("out/key.html"))
        .content(UTF_8)
        .contains("<strong>7.5 ms (± 0.5).", "<strong>the tail.", "<strong>no.", "every node has");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      'right': 1                                      | "prompt" must be a text
      'prompt': 'p'                                   | "right" must be a number
      'prompt': 'p', 'right': '1'                     | "right" must be a number
      'prompt': 'p', 'right': 1e999999999             | at most 15 digits
      'prompt': 'p', 'right': 1, 'within': -1         | "within" must be 0 or more
      'prompt': 'p', 'right': 1, 'within': '5 %'      | "within" must be a number
      'prompt': 'p', 'right': 1, 'tolerance': 1       | "tolerance" is none of its fields
      'prompt': 'p', 'right': 'c', 'choices': ['a', 'b'] | exactly one of the "choices"
      'prompt': 'p', 'right': 'a', 'choices': ['a', 'a '] | all different
      'prompt': 'p', 'right': 'a', 'choices': ['a']   | at least two
      'prompt': '\\frac', 'right': true               | control character
      """)
  @DisplayName("A wrong part is refused with its place and its field, and nothing is written")
  void wrongPart(String fields, String message) throws IOException {
    String json = "[{'title': 't', 'parts': [{'prompt': 'p', 'right': true},\n{" + fields + "}]}]";
    CommandLineOnTrial.Result result = exam(json.replace('\'', '"').getBytes(UTF_8));
    assertThat(result.err()).contains("mine.json, line 2: question 1, part b: ", message);
    assertThat(result.status()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  @DisplayName("A file that is no list of questions is refused, and none of it is dropped silently")
  void wrongFile() throws IOException {
    exam(new byte[0]).assertRefused("line 1: not JSON: it is empty");
    exam("[]".getBytes(UTF_8)).assertRefused("must be a list of 1 to 100");
    exam(new byte[2 << 20]).assertRefused("larger than 1 MB");
    exam("[\n{,".getBytes(UTF_8)).assertRefused("line 2: not JSON");
    exam("[] []".getBytes(UTF_8)).assertRefused("line 1: not JSON");
    exam("[{\"text\": 1, \"text\": 2}]".getBytes(UTF_8)).assertRefused("line 1: not JSON");
    exam("[{\"title\": \"t\"}]".getBytes(UTF_8)).assertRefused("question 1: \"parts\" must be");
  }
}
