package dev.understudy.lab.notebooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.TwoWayCheck;
import dev.understudy.coach.TwoWayCheck.Case;
import dev.understudy.coach.TwoWayCheck.Kind;
import dev.understudy.notebook.RunMode;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The notebooks and the finished exercises of the last release still work, after the changelog's
 * steps. A step is a line {@code -old} and a line {@code +new} in a code block of the kind {@code
 * diff}, and replaces that text wherever it stands.
 */
@Order(1) // it takes long
class ReleasedCourseTest {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

  private static final Pattern DIFF = Pattern.compile("(?s)```diff\\R.*?```");
  private static final Pattern STEP = Pattern.compile("(?m)^-(.+)\\R\\+(.*)$");

  /** Notebooks and exercises take minutes, so all run only on request, and otherwise a sample. */
  private static final boolean RUNS_ALL = Boolean.getBoolean("understudy.exhaustive");

  private static final String SAMPLE = "(00|05|09|13|15)-.*";

  private record Step(String before, String after) {
    /** Those above the section of this release, whose own programs already follow its steps. */
    static List<Step> since(String release, String changelog) {
      String later = changelog.split("(?m)^## " + Pattern.quote(release) + "$", 2)[0];
      return DIFF.matcher(later)
          .results()
          .map(MatchResult::group)
          .flatMap(block -> STEP.matcher(block).results())
          .map(pair -> new Step(pair.group(1), pair.group(2)))
          .toList();
    }

    String appliedTo(String name, String text) {
      return name.endsWith(".ipynb")
          ? text.replace(inJson(before), inJson(after))
          : text.replace(before, after);
    }

    private static String inJson(String code) {
      return code.replace("\\", "\\\\").replace("\"", "\\\"");
    }
  }

  @TempDir
  private Path folder;

  @Test
  @Tag("thorough")
  @Execution(ExecutionMode.CONCURRENT)
  @DisplayName("The notebooks of the last release still run")
  void notebooks() throws IOException {
    Path copies = unpack("notebooks");
    List<List<String>> today =
        NotebooksTest.notebooks().stream().map(NotebooksTest::code).toList();
    List<Path> released = NotebooksTest.in(copies).stream()
        .filter(file -> RUNS_ALL || file.getFileName().toString().matches(SAMPLE))
        .filter(file -> !today.contains(NotebooksTest.code(file)))
        .toList();
    assumeFalse(released.isEmpty(), "their code is that of today's notebooks, which run anyway");
    assertThat(NotebooksJvm.summary(NotebooksJvm.start(RunMode.RUN, released, folder)))
        .as("keep what they use, or write the upgrade step into CHANGELOG.md, as a diff")
        .matches(NotebooksTest.withoutErrors(released));
  }

  @TestFactory
  @Tag("thorough")
  @Execution(ExecutionMode.CONCURRENT)
  @DisplayName("What learners finished with the last release still passes")
  Stream<DynamicTest> solutions() throws IOException {
    List<Exercise> all = new Catalogue(ROOT.resolve("exercises")).all();
    List<Path> solutions = filesIn(unpack("solutions"));
    assertThat(solutions).isNotEmpty();
    return solutions.stream()
        .map(file -> dynamicTest(file.getFileName().toString(), () -> stillPasses(all, file)));
  }

  @Test
  @DisplayName("Only a diff of a later release is a step, and it also fits code in a notebook")
  void steps() {
    String changelog = """
        ## 3.0.0
        - a list
        + that is no diff
        ```diff
        -say("hi")
        +greet("hi")
        ```
        ## 2.0.0
        ```diff
        -a
        +b
        ```
        """;
    Step step = new Step("say(\"hi\")", "greet(\"hi\")");
    assertThat(Step.since("2.0.0", changelog.replace("\n", "\r\n"))).containsExactly(step);
    assertThat(Step.since("1.6.0", changelog)).containsExactly(step, new Step("a", "b"));
    assertThat(step.appliedTo("A.java", "say(\"hi\");")).isEqualTo("greet(\"hi\");");
    assertThat(step.appliedTo("a.ipynb", "say(\\\"hi\\\");")).isEqualTo("greet(\\\"hi\\\");");
  }

  private static void stillPasses(List<Exercise> all, Path file)
      throws IOException, InterruptedException {
    String name = file.getFileName().toString();
    String text = Files.readString(file);
    Exercise exercise = all.stream()
        .filter(one -> name.equals(one.className() + ".java"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no exercise asks for " + name + " any more"));
    assumeTrue(
        RUNS_ALL || exercise.folder().getFileName().toString().matches(SAMPLE),
        "only the exhaustive tests judge all");
    assumeFalse(
        text.equals(Files.readString(exercise.folder().resolve("solution").resolve(name))),
        "it is today's solution, which is judged anyway");
    try (TwoWayCheck check = new TwoWayCheck(Duration.ofMinutes(10))) {
      SuiteVerdict verdict = check.verdict(
          new Case(exercise, Kind.SOLUTION, text, null), new Question(List.of(1L), true));
      assertThat(verdict.problems()).isEmpty();
      assertThat(verdict.firstFailure()).isEmpty();
    }
  }

  /** Unpacks a folder of the release's zip, and takes the changelog's steps in its files. */
  private Path unpack(String part) throws IOException {
    List<Path> zips = filesIn(ROOT.resolve("exercises/src/test/resources/released"));
    assertThat(zips).as("a release replaces the zip of the one before").hasSize(1);
    String release = zips.get(0).getFileName().toString().replace(".zip", "");
    List<Step> steps = Step.since(release, Files.readString(ROOT.resolve("CHANGELOG.md")));
    try (FileSystem zip = FileSystems.newFileSystem(zips.get(0))) {
      copy(zip.getPath(part), folder.resolve(part), steps);
    }
    return folder.resolve(part);
  }

  private static void copy(Path from, Path to, List<Step> steps) throws IOException {
    for (Path file : filesIn(from)) {
      String name = from.relativize(file).toString();
      String text = Files.readString(file);
      for (Step step : steps) {
        text = step.appliedTo(name, text);
      }
      Files.createDirectories(to.resolve(name).getParent());
      Files.writeString(to.resolve(name), text);
    }
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
