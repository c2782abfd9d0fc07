package dev.understudy.lab.notebooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import dev.understudy.notebook.NotebookLint;
import dev.understudy.notebook.RunMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testlog.OurFiles;

/**
 * Runs the notebooks of the course. Learners change them, so only thorough tests read them: these
 * run in a fresh clone.
 */
@Order(1) // it takes longest
class NotebooksTest {
  private static final Path COURSE =
      Path.of("../../../notebooks").toAbsolutePath().normalize();

  @TempDir
  private Path folder;

  static List<Path> notebooks() throws IOException {
    return in(COURSE).stream().filter(OurFiles::has).toList();
  }

  static List<Path> in(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".ipynb")).sorted().toList();
    }
  }

  /**
   * The tour and the service mostly wait for real time, so they run next to the chapters. Those run in two halves,
   * or the last ones would run alone, long after all other tests.
   */
  static Stream<List<Path>> chaptersAndTour() throws IOException {
    List<Path> waiting =
        List.of(COURSE.resolve("tour.ipynb"), COURSE.resolve("service-that-stays-up.ipynb"));
    List<Path> chapters =
        notebooks().stream().filter(it -> !waiting.contains(it)).toList();
    int half = chapters.size() / 2;
    return Stream.of(chapters.subList(0, half), chapters.subList(half, chapters.size()), waiting);
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("chaptersAndTour")
  @Tag("thorough")
  @Execution(ExecutionMode.CONCURRENT)
  @DisplayName("Notebooks run without an error and give the outputs that are committed with them")
  void outputs(List<Path> all) throws IOException {
    assertThat(NotebooksJvm.summary(NotebooksJvm.start(RunMode.COMPARE, all, folder)))
        .as("./lab notebooks --run --update writes new outputs, if they are meant to be new")
        .matches(withoutErrors(all));
  }

  static String withoutErrors(List<Path> notebooks) {
    return notebooks.size() + " notebooks, [1-9][0-9]* cells, 0 errors";
  }

  static List<String> code(Path file) {
    return Notebook.read(file).cells().stream()
        .filter(NotebookCell::isCode)
        .map(NotebookCell::source)
        .toList();
  }

  @ParameterizedTest
  @Tag("thorough")
  @MethodSource("notebooks")
  @DisplayName("A notebook keeps to what every Java kernel understands")
  void lint(Path notebook) {
    assertThat(NotebookLint.check(notebook)).isEmpty();
    assertThat(code(notebook).stream().skip(1))
        .as("a later import with * resets variables in IJava and JJava")
        .noneMatch(Pattern.compile("(?m)^import .*\\*;").asPredicate());
  }

  @ParameterizedTest
  @Tag("thorough")
  @MethodSource("notebooks")
  @DisplayName(
      "A notebook has three prompts that the build tries, and 25 unfolded code cells at most")
  void shape(Path notebook) throws IOException {
    List<NotebookCell> main = Notebook.read(notebook).cells().stream()
        .takeWhile(cell -> cell.source().lines().noneMatch(line -> line.matches("#+ .*Further:.*")))
        .toList();
    List<String> folded =
        LessonFormTest.foldedCells(notebook).stream().map(NotebookCell::id).toList();
    assertThat(main.stream()
            .filter(cell -> cell.isCode() && !folded.contains(cell.id()))
            .count())
        .as(notebook + ": code cells that are not folded")
        .isLessThanOrEqualTo(notebook.endsWith("tour.ipynb") ? 30 : 25);
    assertThat(main.stream().map(NotebookCell::source).toList().toString())
        .contains("**Try it 1.**", "**Try it 2.**", "**Try it 3.**");
    String trials = notebook.getFileName().toString().replace(".ipynb", ".txt");
    assertThat(COURSE.resolve("answers").resolve(trials)).exists(); // the lint compares the two
  }
}
