package dev.understudy.lab.notebooks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What makes a notebook a lesson, as far as a program can tell from its stored text and outputs. */
@Tag("thorough") // a learner may change the notebooks
class LessonFormTest {
  private static final String NOTEBOOKS = "dev.understudy.lab.notebooks.NotebooksTest#notebooks";
  private static final Pattern PICTURE = Pattern.compile("image/svg\\+xml;base64,([\\w+/=]+)");
  private static final Pattern OF_THE_LIBRARY = Pattern.compile(
      "ok\\(null\\)|\\bPT[\\d.]+[HMS]|\\bzoo-z\\d|Class\\.forName|\\.verdict\\(\\)\\.seen\\(\\)");

  /**
   * A quotation that ends with a fold on one line. JupyterLab's export closes a fold at an empty
   * line, and Markdown's backticks mean nothing in a line of HTML.
   */
  private static final Pattern FOLDED_TASK = Pattern.compile(
      "(?s).*\n>\n> <details><summary>What you should see</summary>[^`\n]+</details>\\s*");

  private static final Pattern END_OF_ANSWER =
      Pattern.compile("(?m)^(#+ |(> )?\\*\\*(Predict|Question|Try it)\\b)");

  /** A numbered or a named rule, or a sentence that announces the next step. */
  private static final Pattern OF_THE_LESSON =
      Pattern.compile("(?mi)^\\d+\\. |\\*\\*(the )?rules?\\b|\\blet's\\b");

  /** JupyterLab does not wrap the line of a folded cell. This fits a laptop with the files shown. */
  private static final int MAX_FOLDED_LINE = 80;

  /** A step of a trial that replaces a piece of the cell with this id. */
  private static final Pattern EDIT = Pattern.compile("(?m)^run +(\\S+)\\s*(?:^#.*\\s*)*^  -");

  @ParameterizedTest
  @MethodSource(NOTEBOOKS)
  @DisplayName("A notebook ends with one screen to revise from")
  void revision(Path notebook) {
    List<NotebookCell> cells = Notebook.read(notebook).cells();
    String screen = cells.get(cells.size() - 1).source();
    assertThat(screen)
        .startsWith("## One screen to revise from")
        .containsSubsequence(
            "**Definitions.**", "**Rules.**", "**Promises.**", "**Assumes.**", "**Costs.**");
  }

  @Test
  @DisplayName("Each numbered notebook links to the next one")
  void next() throws IOException {
    List<Path> numbered = NotebooksTest.notebooks().stream()
        .filter(file -> Character.isDigit(file.getFileName().toString().charAt(0)))
        .toList();
    for (int i = 1; i < numbered.size(); i++) {
      String link = "(" + numbered.get(i).getFileName() + ")";
      assertThat(Files.readString(numbered.get(i - 1)).contains(link))
          .as(numbered.get(i - 1) + " has the link " + link)
          .isTrue();
    }
  }

  @ParameterizedTest
  @MethodSource(NOTEBOOKS)
  @DisplayName("A picture fits one screen: 700 pixels, six lanes and six entries in its legend")
  void pictures(Path notebook) throws IOException {
    for (JsonNode cell : new ObjectMapper().readTree(notebook.toFile()).path("cells")) {
      String where = notebook.getFileName() + ", cell " + cell.path("id").asString();
      for (String svg : picturesOf(cell)) {
        assertThat(number(svg, " height=\"")).as(where + ": height").isLessThanOrEqualTo(700);
        if (svg.contains("data-lanes")) {
          assertThat(number(svg, "data-lanes=\"")).as(where + ": lanes").isLessThanOrEqualTo(6);
          assertThat(number(svg, "data-legend=\"")).as(where + ": legend").isLessThanOrEqualTo(6);
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource(NOTEBOOKS)
  @DisplayName("A reader sees neither the library's own notation nor a sealed box")
  void plain(Path notebook) throws IOException {
    for (JsonNode cell : new ObjectMapper().readTree(notebook.toFile()).path("cells")) {
      List<String> seen = new ArrayList<>(picturesOf(cell));
      seen.add(cell.path("source").toString());
      for (JsonNode output : cell.path("outputs")) {
        JsonNode data = output.path("data");
        JsonNode shown = data.has("text/html") ? data.path("text/html") : output;
        seen.add(shown.toString().replaceAll("<img [^>]*>", ""));
      }
      assertThat(OF_THE_LIBRARY.matcher(String.join("\n", seen)).results().map(it -> it.group()))
          .as(notebook.getFileName() + ", cell " + cell.path("id").asString())
          .isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource(NOTEBOOKS)
  @DisplayName("Each task ends with one folded line that says what the student should see")
  void tasks(Path notebook) {
    for (NotebookCell cell : Notebook.read(notebook).cells()) {
      for (String block : cell.source().split("\n\n|(?=\\*\\*Try it)", -1)) {
        if (block.startsWith("**Try it")) {
          assertThat(block)
              .as(notebook.getFileName() + ": a task in the form of CONTRIBUTING.md")
              .matches(FOLDED_TASK);
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource(NOTEBOOKS)
  @DisplayName("A closed answer hides no rule, and not the introduction of the next code")
  void answers(Path notebook) {
    List<NotebookCell> cells = Notebook.read(notebook).cells();
    for (int i = 1; i < cells.size() - 1; i++) {
      NotebookCell cell = cells.get(i);
      if (cell.isMarkdown() && cells.get(i - 1).answersPrediction()) {
        String answer = END_OF_ANSWER.split(cell.source(), -1)[0];
        String advice = notebook.getFileName() + ", cell " + cell.id()
            + ": continue the lesson in a text cell of its own";
        assertThat(answer).as(advice).doesNotContainPattern(OF_THE_LESSON);
        assertThat(answer.equals(cell.source()) && cells.get(i + 1).isCode())
            .as(advice)
            .isFalse();
      }
    }
  }

  @ParameterizedTest
  @MethodSource(NOTEBOOKS)
  @DisplayName("A folded cell begins with a comment of one short line that says what it gives")
  void foldedLines(Path notebook) throws IOException {
    for (NotebookCell cell : foldedCells(notebook)) {
      String where = notebook.getFileName() + ", folded cell " + cell.id();
      assertThat(cell.source())
          .as(where + ": one line of comment, then code")
          .matches("// \\S.*\n(?!//)(?s:.+)");
      assertThat(cell.source().lines().findFirst().orElseThrow())
          .as(where + ": its first line")
          .hasSizeLessThanOrEqualTo(MAX_FOLDED_LINE);
    }
  }

  @ParameterizedTest
  @MethodSource(NOTEBOOKS)
  @DisplayName("No task or question makes a student edit a folded cell")
  void foldedTasks(Path notebook) throws IOException {
    String name = notebook.getFileName().toString().replace(".ipynb", ".txt");
    String trials = Files.readString(notebook.resolveSibling("answers").resolve(name));
    List<String> edited = Stream.of(trials.split("(?m)^== ", -1))
        .filter(trial -> trial.startsWith("Try it") || trial.startsWith("Question"))
        .flatMap(trial -> EDIT.matcher(trial).results())
        .map(step -> step.group(1))
        .toList();
    assertThat(foldedCells(notebook))
        .filteredOn(cell -> edited.contains(cell.id()) || cell.source().contains("Quiz.check"))
        .extracting(NotebookCell::id)
        .as(notebook.getFileName() + ": move what the student edits out of these folded cells")
        .isEmpty();
  }

  static List<NotebookCell> foldedCells(Path notebook) throws IOException {
    JsonNode json = new ObjectMapper().readTree(notebook.toFile()).path("cells");
    List<NotebookCell> cells = Notebook.read(notebook).cells();
    return IntStream.range(0, cells.size())
        .filter(i -> json.get(i).at("/metadata/jupyter/source_hidden").asBoolean())
        .mapToObj(cells::get)
        .toList();
  }

  private static List<String> picturesOf(JsonNode cell) {
    return PICTURE
        .matcher(cell.path("outputs").toString())
        .results()
        .map(found -> new String(Base64.getDecoder().decode(found.group(1)), UTF_8))
        .toList();
  }

  /** The first number that follows this pattern. */
  private static double number(String text, String before) {
    Matcher found = Pattern.compile(before + "([\\d.]+)").matcher(text);
    assertThat(found.find()).as("a number after " + before).isTrue();
    return Double.parseDouble(found.group(1));
  }
}
