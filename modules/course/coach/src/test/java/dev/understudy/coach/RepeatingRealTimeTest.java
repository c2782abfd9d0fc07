package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Judge.Question;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A report and its replay agree, or say why they do not. */
class RepeatingRealTimeTest {
  private static final String RIGHT = TinyExercise.with("return 2 * number;");

  @AutoClose
  private static final Judge JUDGE = Judge.keepingItsJvm(Duration.ofMinutes(5));

  private Exercise tiny;

  @BeforeEach
  void writeExercise(@TempDir Path folder) {
    tiny = TinyExercise.in(folder);
  }

  private SuiteVerdict judge(String text) throws InterruptedException {
    return JUDGE.judge(tiny, text, "Tiny.java", Question.FIRST_FAILURE);
  }

  private static String line(SuiteVerdict verdict) {
    return verdict.firstFailure().orElseThrow().failure().orElseThrow().run();
  }

  private String replay(String text, String line) throws InterruptedException {
    return VerdictReport.ofReplay(tiny, JUDGE.replay(tiny, text, "Tiny.java", line));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A false assert fails a run and its replay, and costs no points")
  void asserts() throws InterruptedException {
    String text = TinyExercise.with("assert number < 4 : \"too big\"; return 2 * number;");
    SuiteVerdict verdict = judge(text);

    assertThat(VerdictReport.of(tiny, verdict)).contains("too big", "at Tiny.java:3");
    assertThat(replay(text, line(verdict))).contains("this run fails", "too big");
    assertThat(JUDGE.grade(tiny, text, "Tiny.java", List.of()).passed()).isTrue();
  }

  @Test
  @DisplayName("A replay says 'now' only after an edit, and otherwise names the static field")
  void staticField() throws InterruptedException {
    String text = TinyExercise.with("return 2 * number + calls++; } static int calls; {");
    SuiteVerdict verdict = judge(text);

    assertThat(VerdictReport.of(tiny, verdict)).contains("Tiny.java:3: calls is static");
    assertThat(replay(text.replace("\n", "\r\n"), line(verdict)))
        .contains("calls is static", "Nothing was edited", "not passed");
    assertThat(replay(RIGHT, line(verdict))).contains("keeps all promises now");
  }

  @Tag("thorough")
  @Test
  @DisplayName("Nor does it say 'now' if the cause is one that the compiler does not show")
  void unknownCause() throws InterruptedException {
    String text = TinyExercise.with("enum One { IT; int n; } return 2 * number + One.IT.n++;");

    assertThat(replay(text, line(judge(text)))).contains("Nothing was edited", "static state");
  }

  @Test
  @DisplayName("A random number is named next to a failure, and fails nothing by itself")
  void randomNumber() throws InterruptedException {
    String text = TinyExercise.with("return (int) Math.random();");

    assertThat(replay(text, line(judge(text)))).contains("this run fails", "Math.random()");
    assertThat(judge(text.replace("return", "return 2 * number +")).passed()).isTrue();
  }

  @Test
  @DisplayName("A line of another version plays, with a warning")
  void otherVersion() throws InterruptedException {
    String test = RunName.digest("Twice three is six");
    RunName later = new RunName(test, 1, 1, 0, "", new Origin("99.1.0", "7f3a"));

    assertThat(replay(RIGHT, later.toString()))
        .contains("from version 99.1.0", "keeps all promises, but");
    assertThat(replay(tiny.stub(), later.toString()))
        .contains("from version 99.1.0", "this run fails");
  }
}
