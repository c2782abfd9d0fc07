package dev.understudy.coach.instructor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Exercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;

/** What grading leaves to the teacher: written answers, and identical files. */
class TeachersReadingTest {
  private static final String STUB = "class Tiny { /* your code */ }";

  @TempDir
  private Path folder;

  private Exercise tiny;

  @BeforeEach
  void writeExercise() throws IOException {
    tiny = new Exercise(
        folder.resolve("01-tiny"),
        "tiny",
        5,
        "Tiny",
        List.of(new Exercise.Group("all", "all", 3)),
        List.of(),
        Optional.empty());
    Files.createDirectories(tiny.stubFile().getParent());
    Files.writeString(tiny.stubFile(), STUB);
  }

  private Path handIn(String file, String text) throws IOException {
    Path path = folder.resolve("in").resolve(file);
    Files.createDirectories(path.getParent());
    return Files.writeString(path, text);
  }

  private SubmissionGrades graded() {
    Submissions export = Submissions.in(folder.resolve("in"), List.of(tiny));
    return new SubmissionGrades(
        export, Collections.nCopies(export.people().size(), new Grades(List.of())));
  }

  private String page(String person) throws IOException {
    Path out = Files.createTempDirectory(folder, "out");
    Feedback.in(out).write(graded());
    return Files.readString(out.resolve(person).resolve("feedback.html"));
  }

  @Test
  @DisplayName("A page shows its own student's prose as text, and names what it cannot show")
  void prose() throws IOException {
    handIn("al/E01 &.md", "\uFEFF</pre><script>é\r\npackage loss;");
    handIn("al/Tiny.java.txt", "class Tiny {}");
    handIn("al/essay.PDF", "%PDF");
    handIn("bo/Tiny.java", STUB);
    assertThat(page("al"))
        .contains("al/E01 &amp;.md", "<pre>&lt;/pre&gt;&lt;script&gt;é\npackage loss;</pre>")
        .containsSubsequence("al/essay.PDF", "cannot show it")
        .doesNotContain("<script>", "%PDF", "class Tiny");
    assertThat(page("bo")).contains("None was found").doesNotContain("script");
    assertThat(graded().summary()).contains("written answers", "from 1 of 2");
  }

  @Test
  @DisplayName(
      "In a copy of the project, our pages and the answers to other exercises do not count")
  void copy() throws IOException {
    for (String file : List.of(
        "README.md",
        "CHANGELOG.md",
        "docs/API.md",
        "notebooks/answers/01.txt",
        "exercises/README.md",
        "exercises/01-tiny/exercise.json",
        "exercises/01-tiny/README.md",
        "exercises/01-tiny/hints/1.md",
        "exercises/01-tiny/solution/ANSWER.md",
        "exercises/01-tiny/yours/ANSWER.md",
        "exercises/02-other/yours/ANSWER.md")) {
      handIn("al/" + file, "text");
    }
    handIn("bo/README.md", "my answer");
    assertThat(graded().answers().stream().flatMap(List::stream).map(WrittenAnswer::file))
        .containsExactly("al/exercises/01-tiny/yours/ANSWER.md", "bo/README.md");
  }

  @Test
  @DisplayName("A loose answer goes to the person whose whole name it has, or is named as left out")
  void loose() throws IOException {
    handIn("pat_Tiny.java", STUB);
    handIn("pat_Answer.txt", "mine");
    handIn("pat_lee_answer.txt", "not pat's");
    handIn("jo_7_501_why.md", "from Canvas");
    assertThat(graded().answers().stream().flatMap(List::stream).map(WrittenAnswer::file))
        .containsExactly("jo_7_501_why.md", "pat_Answer.txt");
    assertThat(graded().summary()).contains("pat_lee_answer.txt: its name does not say");
  }

  @Test
  @DisplayName("A person with only a loose answer has a row and a page")
  void onlyAnAnswer() throws IOException {
    handIn("gus_answer.md", "by Gus");
    handIn("eve_answer.md", "by Eve");
    handIn("eve_Other.java", STUB);
    handIn("notes.md", "by the teacher");
    assertThat(Submissions.in(folder.resolve("in"), List.of(tiny)).people())
        .extracting(Submission::name)
        .containsExactly("eve", "gus");
    assertThat(page("gus")).contains("by Gus").doesNotContain("by Eve");
    assertThat(graded().summary())
        .contains("eve_Other.java: its name is not that of a class", "gus: there is no Tiny.java");
  }

  @Test
  @DisplayName("The summary names the same code in another layout, but no stub, and no page does")
  void identical() throws IOException {
    handIn("al/Tiny.java", "class Tiny { char c = '\"'; String s = \"a\\\"//b\"; }");
    handIn(
        "bob/Tiny.java",
        "package p;\r\n/** \" */class Tiny{\r\n\tchar c='\"';// it's\r\nString s=\"a\\\"//b\";}//");
    handIn("cy/Tiny.java", "class Tiny { char c = '\"'; String s = \"a\\\"//c\"; }");
    handIn("di/Tiny.java", STUB);
    handIn("ed/Tiny.java", "// by ed\n" + STUB);
    handIn("fay/Tiny.java", "");
    handIn("gus/Tiny.java", "/* nothing");
    assertThat(graded().summary())
        .endsWith("identical but for white space and comments:\n  01-tiny: al = bob");
    assertThat(graded().writeTo(JsonNodeFactory.instance.objectNode()).path("identical"))
        .hasToString("[{\"exercise\":\"01-tiny\",\"names\":[\"al\",\"bob\"]}]");
    assertThat(page("al")).doesNotContain("bob");
  }

  @Test
  @DisplayName("No comment begins in a text block")
  void textBlock() {
    assertThat(SourceText.code("s = \"\"\"\n\" // a\"\"\"; // b"))
        .isEqualTo("s=\"\"\"\"//a\"\"\";");
  }
}
