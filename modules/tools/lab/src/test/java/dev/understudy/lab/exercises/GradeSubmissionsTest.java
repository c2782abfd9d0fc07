package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
        .contains("Carol/one/Tiny.java: ambiguous");
  }

  @Test
  @Tag("thorough")
  @DisplayName("As JSON each person has what a single grade has")
  void json() throws IOException {
    handIn("Bob/Tiny.java", HALF);
    JsonNode json = new ObjectMapper().readTree(grade("--json").out());
    assertThat(json.path("schema").asText()).isEqualTo("understudy-submissions-1");
    JsonNode bob = json.path("submissions").path(0);
    assertThat(bob.path("name").asText()).isEqualTo("Bob");
    assertThat(bob.path("points").asInt()).isEqualTo(1);
    assertThat(bob.path("exercises").path(0).path("groups").findValuesAsText("result"))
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
}
