package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotebookLintTest {
  @TempDir
  private Path folder;

  @Test
  @DisplayName("A notebook that the runner has written is clean")
  void clean() {
    Path notebook = Notebooks.copy("healthy.ipynb", folder);
    new NotebookRunner(RunMode.REWRITE, Duration.ofMinutes(5)).run(notebook);
    assertThat(NotebookLint.check(notebook)).isEmpty();
  }

  @Test
  @DisplayName("The runner hides the outputs that answer a prediction, and the lint asks for that")
  void predictions() throws Exception {
    Path file = Notebooks.write(
        folder.resolve("a.ipynb"),
        "# A\n\n**Predict.** How many?",
        "int nodes() { return 3; }",
        "#1 is declared; now we call it.",
        "nodes()",
        "nodes() + 1",
        "#3 it is. Whenever you come to a **Predict**, guess.",
        "5",
        "# B\n\n**Predict.** Think about it.\n\n## C",
        "6");
    new NotebookRunner(RunMode.REWRITE, Duration.ofMinutes(5)).run(file);
    assertThat(Notebook.read(file).cells())
        .filteredOn(NotebookCell::hidesOutputs)
        .allMatch(cell -> !cell.outputs().isEmpty())
        .extracting(NotebookCell::id)
        .containsExactly("c4", "c5");
    assertThat(NotebookLint.check(file)).isEmpty();
    Files.writeString(file, Files.readString(file).replace("hidden\": true", "hidden\": false"));
    assertThat(NotebookLint.check(file))
        .hasSize(2)
        .allMatch(problem -> problem.toString().contains("shows the answer to a prediction"));
  }

  @Test
  @DisplayName("The magic %jars is allowed, and no other")
  void jars() throws Exception {
    Path file =
        Notebooks.write(folder.resolve("a.ipynb"), "# A", "%jars data/chain.jar", "%jarsOf x");
    assertThat(NotebookLint.check(file))
        .map(LintProblem::toString)
        .filteredOn(problem -> problem.contains("magic"))
        .singleElement()
        .asString()
        .contains("%jarsOf");
  }

  @Test
  @DisplayName("Each careless habit is found, with its cell and its cure")
  void careless() throws Exception {
    Path notebook = Notebooks.copy("careless.ipynb", folder);
    Files.writeString(
        notebook,
        Files.readString(notebook)
            .replace("\"display_name\": \"Java\"", "\"display_name\": \"Java (mine)\"")
            .replace("\"c02\"", "\"c01\""));
    assertThat(NotebookLint.check(notebook))
        .extracting(LintProblem::toString)
        .contains(
            "careless.ipynb: metadata.kernelspec.display_name is \"Java (mine)\";"
                + " write \"Java\", which every Java kernel answers to",
            "careless.ipynb, cell 3: the id \"c01\" is there twice; give each cell an id of its own",
            "careless.ipynb, cell 1: a magic of one kernel: %maven; write it in plain Java",
            "careless.ipynb, cell 2: a function of one kernel: render(; end the cell with the value to show",
            "careless.ipynb, cell 3: an absolute path: /home/me/data.csv; use one that is relative to the project",
            "careless.ipynb, cell 5: the record P is declared in cell 4 too;"
                + " declare it once, or tag the cell redeclares: values of the first are not values of the second",
            "careless.ipynb, cell 1: was never executed; let the runner write the outputs");
  }

  @Test
  @DisplayName("What only looks like a careless habit is left alone")
  void innocent() throws Exception {
    Path notebook = folder.resolve("innocent.ipynb");
    String source =
        "int half = 7 % 2; // render(half) at https://example.org/home/page\\n\\\"%d of %s\\\".formatted(1, 2)";
    Files.writeString(
        notebook,
        Files.readString(Notebooks.copy("endless.ipynb", folder))
            .replace("\"while (true) {\\n\",", "\"" + source + "\"")
            .replace("    \"}\"\n", "")
            .replace("\"execution_count\": null", "\"execution_count\": 1"));
    assertThat(NotebookLint.check(notebook)).isEmpty();
  }

  @Test
  @DisplayName(
      "A line of code has at most 100 characters, so that it fits on paper and on a projector")
  void longLines() throws Exception {
    Path notebook = folder.resolve("long.ipynb");
    String fits = "//" + "ü".repeat(98);
    Files.writeString(
        notebook,
        Files.readString(Notebooks.copy("endless.ipynb", folder))
            .replace("\"while (true) {\\n\",", "\"" + fits + "\\n" + fits + "!\"")
            .replace("    \"}\"\n", "")
            .replace("\"execution_count\": null", "\"execution_count\": 1"));
    assertThat(NotebookLint.check(notebook))
        .extracting(LintProblem::toString)
        .containsExactly(
            "long.ipynb, cell 1: line 2 has 101 characters; wrap it after at most 100");
  }

  @Test
  @DisplayName(
      "Records of one name may be nested in two classes, or declared again in a tagged cell")
  void recordsOfOneName() throws Exception {
    Path notebook = Notebooks.write(
        folder.resolve("records.ipynb"),
        "class A { char end = '}'; record State() {} } record Copy() {}",
        "class B { char end = '}'; record State() {} } record Copy(int epoch) {}");
    assertThat(NotebookLint.check(notebook).toString())
        .contains("record Copy")
        .doesNotContain("State");
    Files.writeString(
        notebook, Files.readString(notebook).replace(":{}", ":{\"tags\":[\"redeclares\"]}"));
    assertThat(NotebookLint.check(notebook).toString()).doesNotContain("record Copy");
  }

  @Test
  @DisplayName("What is no notebook is a problem, not an exception")
  void noNotebook() {
    assertThat(NotebookLint.check(Notebooks.copy("not-json.ipynb", folder))).hasSize(1);
  }
}
