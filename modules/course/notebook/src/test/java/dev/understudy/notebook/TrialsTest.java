package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialsTest {
  @TempDir
  private Path folder;

  private Path notebookWith(String trials) throws IOException {
    Path answers = Files.createDirectory(folder.resolve("answers"));
    Files.writeString(answers.resolve("votes.txt"), "\uFEFF" + trials.replace("\n", "\r\n"));
    return Notebooks.write(
        folder.resolve("votes.ipynb"),
        "int nodes = 3;",
        "\"majority:  \" + (nodes / 2 + 1)",
        "# **Try it 1.** Take five nodes.");
  }

  @Test
  @DisplayName("Each trial starts from the original cells, and fails on any unexpected output")
  void trialsAreRun() throws IOException {
    Path notebook = notebookWith("""
        == Try it 1
        run c1
          - 3
          + 5
        run c2
        shows majority: 3

        == Undone
        run c2
        shows majority: 2
        == Missing
        run c2
        shows majority: 9
        == Unwanted
        run c2
        lacks majority
        == Stack trace
        add
          nodes / 0
        shows by zero
        == Expected sentence
        add
          throw new dev.understudy.notebook.NotebookException("no leader");
        shows no leader
        == Unexpected sentence
        add
          throw new dev.understudy.notebook.NotebookException("no leader");
        """);
    assertThat(new NotebookRunner(RunMode.REWRITE, Duration.ofMinutes(10))
            .run(notebook)
            .problems())
        .extracting(problem -> problem.text().lines().findFirst().orElseThrow())
        .containsExactly(
            "\"Missing\" must show \"majority: 9\", but shows:",
            "\"Unwanted\" must not show \"majority\", but shows:",
            "\"Stack trace\" fails:",
            "\"Unexpected sentence\" fails:");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      == Other;run c2;shows 2    | "Try it 1" is not tried by the build
      == Try it 1;run c2         | "Try it 1" expects nothing
      == Try it 1;run c9         | votes.txt, line 2: no code cell has the id c9
      == Try it 1;run c1;  - 4   | line 3: the cell c1 must contain this exactly once: 4
      == Try it 1;run c1;  - n   | exactly once: n
      == Try it 1;run c1;show 2  | found: show 2
      == Try it 1;add nodes      | write the code below add
      """)
  @DisplayName("The lint finds prompts without a trial, and trials that do not fit")
  void lint(String lines, String problem) throws IOException {
    assertThat(NotebookLint.check(notebookWith(lines.replace(';', '\n'))).toString())
        .contains(problem);
  }
}
