package dev.understudy.coach;

import static dev.understudy.coach.TinyExercise.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.instructor.Grades.Grade;
import dev.understudy.coach.instructor.Submissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An exercise whose class extends that of an earlier one. */
class FoundationRealTimeTest {
  private static final String MORE = "class More extends Tiny { int four = twice(2); }";

  @TempDir
  private Path folder;

  private Exercise tiny;
  private Exercise more;

  @BeforeEach
  void twoExercises() throws IOException {
    tiny = TinyExercise.in(folder);
    String facts = Files.readString(tiny.folder().resolve("exercise.json"));
    write(
        folder.resolve("02-more/exercise.json"),
        facts.replace("\"Tiny\"", "\"More\", \"buildsOn\": \"01-tiny\""));
    write(folder.resolve("02-more/suite/MoreTrial.java"), tiny.trialText().replace("Tiny", "More"));
    more = new Catalogue(folder).find("02").orElseThrow();
    write(more.learnersFile(), MORE);
    write(more.stubFile(), "");
  }

  private List<String> problems(Exercise exercise, String text) {
    return Compilation.of(exercise, text, "More.java", folder).problems();
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  void theLearnersEarlierFileIsCompiledToo() {
    write(tiny.learnersFile(), TinyExercise.with("return nothing;"));
    assertThat(problems(more, MORE).get(0)).startsWith("exercises/01-tiny/yours/Tiny.java:3:");
    assertThat(problems(more.onOurSolution(), MORE)).isEmpty();
  }

  @Test
  @Tag("thorough")
  void privateMembersOfTheEarlierFileAreExplained() {
    write(tiny.learnersFile(), tiny.stub().replace("public int", "private int size; int"));
    assertThat(problems(more, MORE.replace("2", "size")).get(0))
        .contains("remove the word private");
  }

  @Test
  @Timeout(600)
  void savingTheEarlierFileCountsAsASave() throws InterruptedException {
    Saves saves = Saves.of(more);
    assertThat(saves.hasChanged()).as("at first").isTrue();
    write(tiny.learnersFile(), tiny.solution().text());
    assertThat(saves.hasChanged()).isTrue();
  }

  @Test
  @Tag("thorough")
  void aSubmissionSaysWhatItWasBuiltOn() throws InterruptedException {
    write(folder.resolve("in/pat_More.java"), MORE);
    expectAllPoints("built on our solution of E01 tiny: Tiny.java was not handed in");
    write(folder.resolve("in/pat_Tiny.java"), tiny.stub());
    expectAllPoints("pat_Tiny.java is unfinished");
    write(folder.resolve("in/pat_Tiny.java"), tiny.solution().text());
    write(folder.resolve("in/pat_Tiny_v2.java"), TinyExercise.with("return 1;"));
    expectAllPoints("built on pat_Tiny.java");
  }

  @Test
  void withoutOurSolutionAnEarlierFileThatWasNotReadLeavesNoMark() throws Exception {
    write(tiny.stubFile(), tiny.stub());
    Files.delete(tiny.folder().resolve("solution/Tiny.java"));
    write(folder.resolve("in/pat_More.java"), MORE);
    Files.write(folder.resolve("in/pat_Tiny.java"), new byte[] {(byte) 0xFC});
    assertThat(Submissions.in(folder.resolve("in"), List.of(more))
            .people()
            .getFirst()
            .grade(List.of())
            .text())
        .contains("pat_Tiny.java: is not text in UTF-8")
        .endsWith("no mark");
  }

  private void expectAllPoints(String remark) throws InterruptedException {
    Submissions export = Submissions.in(folder.resolve("in"), List.of(more));
    Grade grade = export.people().get(0).grade(List.of()).grades().get(0);
    assertThat(grade.points()).isEqualTo(more.points());
    assertThat(grade.remarks()).singleElement().asString().contains(remark);
  }
}
