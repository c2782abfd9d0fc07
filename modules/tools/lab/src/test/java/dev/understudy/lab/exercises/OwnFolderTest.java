package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.cli.Exit;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A teacher's folder next to the course, as docs/AUTHORING.md describes it. */
@DisabledOnOs(OS.WINDOWS)
class OwnFolderTest {
  private static final String SECRET = "only for the teacher";

  private Path folder;
  private Path mine;
  private Path edition;
  private CommandLineOnTrial lab;

  @BeforeEach
  void writeCourse(@TempDir Path temporary) throws IOException {
    folder = temporary.toRealPath().resolve("my term");
    mine = folder.resolve("mine");
    edition = folder.resolve("edition");
    TinyExercise.in(folder.resolve("course"));
    write("course/README.md", "# Course");
    lab = new CommandLineOnTrial(folder.resolve("course"));
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private static String onThePage(String language) throws IOException {
    String page = Files.readString(Path.of("../../../docs/AUTHORING.md"));
    return page.split("```" + language + "\n", -1)[1].split("```", -1)[0];
  }

  /** Runs the recipe up to its commands of lab, and returns the folder of its exercise. */
  private String followRecipe() throws Exception {
    String files = onThePage("sh").replaceAll("(?m)^\\./lab .*", "");
    assertThat(Program.of("sh", "-ec", files)
            .in(folder.resolve("course"))
            .answer(Duration.ofMinutes(1)))
        .isPresent();
    return mine.resolve("exercises/24-majority").toString();
  }

  private CommandLineOnTrial.Result handOut(String... options) {
    return lab.call(Stream.concat(
            Stream.of("exercises", "student-edition", "" + edition, "--with", "" + mine),
            Stream.of(options))
        .toArray(String[]::new));
  }

  @Test
  @Tag("thorough")
  @DisplayName("The recipe leads to a graded exercise, which a student can solve in an edition")
  void recipe() throws Exception {
    String exercise = followRecipe();
    List<CommandLineOnTrial.Result> results = onThePage("sh")
        .lines()
        .filter(line -> line.startsWith("./lab "))
        .map(line -> Stream.of(line.replaceFirst(" +#.*", "").split(" "))
            .skip(1)
            .map(word -> word.replace("\"$e\"", exercise).replace("../in", folder + "/in")))
        .map(words -> lab.call(words.toArray(String[]::new)))
        .toList();
    assertThat(results).hasSize(2).allMatch(result -> result.status() == Exit.HOLDS);
    assertThat(results.get(0).out()).contains("1 stubs fail, 1 solutions pass, 1 mutants killed");
    assertThat(results.get(1).err()).contains("pat: 10 of 10 points");

    lab.call("watch", exercise).assertRefused("./lab exercises reset '" + exercise + "'");
    lab.call("exercises", "reset", exercise);
    assertThat(lab.call("exercises", exercise).out())
        .contains("./lab exercises run '" + exercise + "' --replay", "hint '" + exercise + "'");

    handOut();
    Files.writeString(
        edition.resolve("exercises/24-majority/yours/Majority.java"),
        Files.readString(folder.resolve("in/pat/Majority.java")));
    assertThat(new CommandLineOnTrial(edition).call("exercises", "24").out())
        .contains("passed, all 1");
  }

  @Test
  @DisplayName("A missing hint gets one line that names its file, and progress is the folder's own")
  void hints() throws IOException {
    TinyExercise.in(mine);
    Path exercise = mine.resolve("exercises/01-tiny");
    Files.delete(exercise.resolve("hints/2.md"));
    assertThat(lab.call("hint", "01").out()).contains("hint number 1");
    assertThat(lab.call("hint", "" + exercise).out()).contains("hint number 1");
    lab.call("hint", "" + exercise).assertRefused(exercise.resolve("hints/2.md") + " is missing");
    Files.move(exercise.resolve("hints"), exercise.resolve("drafts"));
    lab.call("hint", "" + exercise)
        .assertRefused("has no hints; the first would be in " + exercise.resolve("hints/1.md"));
  }

  @Test
  @DisplayName("A misspelt mark stops every command that makes a stub, and check needs the task")
  void incomplete() throws Exception {
    String exercise = followRecipe();
    Files.delete(Path.of(exercise, "README.md"));
    lab.call("exercises", "check", exercise).assertRefused("README.md is missing");

    Path solution = Path.of(exercise, "solution/Majority.java");
    Files.writeString(solution, "// Begin: yours\n// End: yours\n" + Files.readString(solution));
    String complaint = solution + ": line 1 is nearly a mark";
    lab.call("exercises", "check", exercise).assertRefused(complaint);
    lab.call("exercises", "reset", exercise).assertRefused(complaint);
    handOut().assertRefused(complaint);
    assertThat(edition).doesNotExist();
  }

  @Test
  @DisplayName("An exercise is listed after what its first paragraph links to")
  void after() throws Exception {
    Files.writeString(
        Path.of(followRecipe(), "README.md"),
        "# E24\r\n\r\nAfter [fences](../../notebooks/13b-x.ipynb#a), [it](../01-tiny/README.md)"
            + "\r\n\r\nSee [N09](../../notebooks/09-y.ipynb).");
    write("course/exercises/README.md", "| Exercise | Minutes | After |\n|---|---|---|\n");
    handOut();
    assertThat(edition.resolve("exercises/README.md")).content().contains("| 5 | N13b, E01 |");
  }

  @Test
  @DisplayName("A folder that is no exercise, or that collides with one of ours, is refused")
  void refused() throws IOException {
    TinyExercise.in(mine);
    lab.call("exercises", "grade", "01", "" + mine).assertRefused("the same number");
    handOut().assertRefused("has the number of another exercise");
    handOut("--exercises", "02").assertRefused("no exercise '02'");
    lab.call("hint", folder + "/nowhere").assertRefused("there is no folder");
    lab.call("hint", "" + folder).assertRefused("would be left out");
    lab.call("hint", mine + "/exercises/01-tiny/hints").assertRefused("has no exercise.json");
    Path renamed = Files.move(mine.resolve("exercises/01-tiny"), mine.resolve("Tiny"));
    lab.call("hint", "" + renamed).assertRefused("needs another name");
    handOut().assertRefused("Tiny has an exercise.json, and would be left out");
    Files.delete(renamed.resolve("exercise.json"));
    handOut().assertRefused("nothing to hand out");
    mine = folder.resolve("course/exercises");
    handOut().assertRefused("is a part of the course");
    assertThat(edition).doesNotExist();
  }

  @Test
  @DisplayName("Only what students need leaves the teacher's folder")
  void secrets() throws Exception {
    followRecipe();
    String exercise = "mine/exercises/24-majority/";
    for (String name : List.of(
        "mine/marks.csv",
        "mine/docs/exam.md",
        "mine/notebooks/answers/05c.txt",
        "mine/notebooks/questions/exam.json",
        exercise + "ANSWER.md",
        exercise + "answer.svg",
        exercise + "solution/proof.svg",
        exercise + "yours/Majority.java",
        exercise + "suite/Majority.java~",
        exercise + "tests/MyTest.java")) {
      write(name, SECRET);
    }
    write(exercise + "a b.svg", "<svg/>");
    write(
        exercise + "README.md", "# E24\n\n![a](a%20b.svg) ![b](solution/proof.svg) [c](ANSWER.md)");
    Files.createSymbolicLink(folder.resolve(exercise + "hints/2.md"), mine.resolve("marks.csv"));

    assertThat(handOut("--exercises", "none").err())
        .contains("not handed out", "marks.csv", "hints/2.md");
    Path site = folder.resolve("site");
    assertThat(lab.call("site", "--no-javadoc", "" + site, "--with", "" + mine).status())
        .isZero();

    assertThat(edition.resolve("exercises/24-majority/README.md"))
        .content()
        .endsWith("![a](a%20b.svg) b c");
    assertThat(edition.resolve("exercises/01-tiny")).doesNotExist();
    assertThat(site.resolve("exercises/24-majority/index.html")).content().contains("image/svg");
    for (Path result : List.of(edition, site)) {
      try (Stream<Path> files = Files.walk(result)) {
        assertThat(files.filter(Files::isRegularFile))
            .allSatisfy(file ->
                assertThat(file).content().doesNotContain(SECRET, "2 * votes", "b25seSBmb3Ig"));
      }
    }
  }

  @Test
  @DisplayName("A private file, or a notebook without its questions, stops the hand-out")
  void unfit() throws Exception {
    Path page = Path.of(followRecipe(), "README.md");
    Files.setPosixFilePermissions(mine, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(page, PosixFilePermissions.fromString("rw-------"));
    handOut().assertRefused("only its owner may read");
    new CommandLineOnTrial(mine).notebook("05c-chain", "Quiz.check(\\\"05c\\\", 1, 3)");
    handOut().assertRefused(mine.resolve("notebooks/questions/05c.json") + " is missing");
    assertThat(edition).doesNotExist();
  }

  @Test
  @DisplayName(
      "The page's scenario plays from its file, and a mistake in one is told with its line")
  void scenario() throws IOException {
    Path file = write("Crash.java", onThePage("java"));
    assertThat(lab.call("sim", "" + file, "--seed", "3").lastLine())
        .startsWith("crash holds: b followed c");

    write("Crash.java", onThePage("java").replace("cluster.crash(first)", "first.charAt(7)"));
    lab.call("sim", "" + file).assertRefused("Crash.java:9: the scenario ended in");
    write("Crash.java", "class Crash {}");
    lab.call("sim", "" + file).assertRefused("must have one scenario, but has 0");
    lab.call("sim", "Nowhere.java").assertRefused("there is no file Nowhere.java");
  }
}
