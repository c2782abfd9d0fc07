package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Execution(ExecutionMode.CONCURRENT)
class GradeSubmissionsTest {
  private static final String RIGHT = TinyExercise.STUB.replace("return 0;", "return 2 * number;");
  private static final String HALF = TinyExercise.STUB.replace("return 0;", "return 6;");

  @TempDir
  private Path folder;

  private Path submissions;
  private CommandLineOnTrial lab;

  @BeforeEach
  void writeExercise() throws IOException {
    Path project = Files.createDirectory(folder.resolve("project"));
    submissions = Files.createDirectory(folder.resolve("handed in"));
    lab = new CommandLineOnTrial(project);
    TinyExercise.in(project);
  }

  private void handIn(String file, String text) throws IOException {
    Path path = submissions.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  private CommandLineOnTrial.Result grade(String... options) {
    String[] all = new String[options.length + 4];
    System.arraycopy(
        new String[] {"exercises", "grade", "--submissions", submissions.toString()}, 0, all, 0, 4);
    System.arraycopy(options, 0, all, 4, options.length);
    return lab.call(all);
  }

  @Test
  @Tag("thorough")
  @DisplayName("Everybody's file is found and judged, wherever it lies in the folder")
  void table() throws IOException {
    handIn("Bob/Tiny.java", HALF);
    handIn("Alice/course/exercises/01-tiny/yours/Tiny.java", "\uFEFF" + RIGHT);
    handIn("Alice/course/exercises/01-tiny/stub/Tiny.java", TinyExercise.STUB);
    handIn("=1+1/notes.txt", "I was ill");
    handIn("Carol/one/Tiny.java", RIGHT);
    handIn("Carol/two/Tiny.java", RIGHT);
    var csv = grade("--csv");
    assertThat(csv.out())
        .hasLineCount(5)
        .containsSubsequence(
            "name,01-tiny,points,mostPoints,files,notes\n",
            "\"'=1+1\",0,0,3,\"\",\"E01 there is no Tiny.java",
            "\"Alice\",3,3,3,",
            "\"Bob\",1,1,3,\"Bob/Tiny.java\",\"E01 large (-2): ",
            "\"Carol\",3,3,3,");
    assertThat(csv.err()).contains("[4/4]", "4 graded; left out:");
    assertThat(csv.status()).isEqualTo(Exit.HOLDS);
    assertThat(grade("01").out())
        .contains("   1 of    3  Bob\n")
        .contains("there is no Tiny.java")
        .contains("Carol/two/Tiny.java: Carol/one/Tiny.java was graded instead");
  }

  @Test
  @Tag("thorough")
  @DisplayName("As JSON each person has what a single grade has")
  void json() throws IOException {
    handIn("Bob/Tiny.java", HALF);
    JsonNode json = new ObjectMapper().readTree(grade("--json").out());
    assertThat(json.path("schema").asString()).isEqualTo("understudy-submissions-1");
    JsonNode bob = json.path("submissions").path(0);
    assertThat(bob.path("name").asString()).isEqualTo("Bob");
    assertThat(bob.path("points").asInt()).isEqualTo(1);
    assertThat(bob.path("exercises").path(0).path("groups").findValuesAsString("result"))
        .containsExactly("passed", "failed");
  }

  @Test
  @DisplayName("A folder without submissions, or none at all, is refused in one line")
  void nothing() throws IOException {
    Files.writeString(submissions.resolve("readme.txt"), "unpack me");
    grade().assertRefused("there are no submissions in");
    lab.call("exercises", "grade", "--submissions", folder + "/nowhere")
        .assertRefused("cannot read");
    assertThat(lab.call("exercises", "grade", "--csv").status()).isEqualTo(Exit.WRONG_INPUT);
  }

  @Test
  @DisplayName("A file that was not read has no mark in any format, and the exit code says so")
  void unread() throws IOException {
    handIn("al/notes.txt", "I was ill");
    handIn("jo/Tiny.java", "\0");
    var csv = grade("--csv", "--feedback", folder + "/back");
    assertThat(csv.out()).contains("\"al\",0,0,3,", "\"jo\",,,3,");
    assertThat(csv.err()).contains("1 graded", "unknown: no mark for jo:");
    assertThat(csv.status()).isEqualTo(Exit.UNKNOWN);
    assertThat(folder.resolve("back/jo/results.json"))
        .content()
        .contains("UTF-8")
        .doesNotContain("score");
    assertThat(folder.resolve("back/jo/feedback.html"))
        .content()
        .contains("jo: no mark")
        .doesNotContain("0 of");
    assertThat(grade().out()).contains("? of    3  jo");
    assertThat(new ObjectMapper()
            .readTree(grade("--json").out())
            .at("/submissions/1")
            .findValues("points"))
        .hasSize(2)
        .allMatch(JsonNode::isNull);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Tiny.java", "jo.7z"})
  @DisplayName("Work that belongs to no person is no success either")
  void withoutOwner(String file) throws IOException {
    handIn("al/notes.txt", "I was ill");
    handIn("index.html", "from the platform");
    assertThat(grade().status()).isEqualTo(Exit.HOLDS);
    handIn(file, RIGHT);
    var result = grade();
    assertThat(result.err()).contains("no mark for " + file);
    assertThat(result.status()).isEqualTo(Exit.UNKNOWN);
  }
}
