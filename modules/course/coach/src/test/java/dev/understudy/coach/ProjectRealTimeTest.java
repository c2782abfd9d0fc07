package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.TwoWayCheck.Case;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String WRONG_WHEN_LARGE = "return Math.min(100, 2 * number);";

  @AutoClose
  private static final Judge JUDGE = Judge.keepingItsJvm(LIMIT);

  @TempDir
  private Path folder;

  private static SuiteVerdict judge(Exercise project, String line) throws InterruptedException {
    return JUDGE.judge(project, TinyExercise.with(line), "Tiny.java", Question.FIRST_FAILURE);
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  void eachLevelEarnsItsPointsAndAFailureIsShrunkToOneMove() throws InterruptedException {
    Exercise project = TinyProject.in(folder);
    assertThat(VerdictReport.of(project, judge(project, WRONG_WHEN_LARGE)))
        .contains("passed  Level 1: small\nFAILED  Level 2: large", "P1 tiny: 30 of 100 points.")
        .containsOnlyOnce("it is asked for")
        .contains("We promised \"it doubles\"", "./lab exercises run p1 --replay ");
    assertThat(judge(project.only("level1"), WRONG_WHEN_LARGE).passed()).isTrue();
  }

  @Test
  @Tag("thorough")
  void anExceptionGetsItsLine() throws InterruptedException {
    SuiteVerdict verdict = judge(TinyProject.in(folder), "return number / (number - number);");
    assertThat(verdict.firstFailure().orElseThrow().failure().orElseThrow().place())
        .isEqualTo("Tiny.java:3");
  }

  @Tag("thorough")
  @Test
  void theFinaleRunsOnlyOnRequestAndPrintingDoesNotCrowdItOut() throws InterruptedException {
    Exercise project = TinyProject.in(folder);
    String noisy = "System.out.println(\"debug\"); return 2 * number;";
    assertThat(judge(project, noisy).tests()).hasSize(2);
    assertThat(judge(project.only(Exercise.FINALE), noisy).printed()).isEqualTo("par is 4");
  }

  @Test
  @Tag("thorough")
  void aSecretSeedBringsOtherRunsAndIsNotTold() throws InterruptedException {
    String wrongAfterTheUsualRuns = "return ++CALLS.get(0)[0] > 40 ? -1 : 2 * number; }"
        + " static int[] cell() { return new int[1]; }"
        + " static final java.util.List<int[]> CALLS = java.util.Collections.singletonList(cell());"
        + " void unused() {";
    Exercise level = TinyProject.in(folder).only("level1");
    SuiteVerdict verdict =
        JUDGE.grade(level, TinyExercise.with(wrongAfterTheUsualRuns), "Tiny.java", List.of(4711L));
    assertThat(verdict.firstFailure().orElseThrow().toString())
        .contains("a secret seed")
        .doesNotContain("4711");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  void aSweepRefusesAMutantThatFewSeedsCatch() throws InterruptedException {
    List<Case> cases = TwoWayCheck.casesOf(TinyProject.in(folder));
    assertThat(cases.get(2).name()).isEqualTo("p1-tiny, other solution");
    assertThat(SeedSweep.of(cases.get(3), JUDGE).text())
        .endsWith("10 of 10 seeds (level2; \"it doubles\")");
    assertThat(SeedSweep.of(cases.get(4), JUDGE).isAsExpected()).isFalse();
    assertThat(SeedSweep.of(cases.get(5), JUDGE).text()).endsWith("fails with 0 of 10 seeds");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      static int count;                                                     | count is static
      static final java.util.List<String> ALL = new java.util.ArrayList<>(); | ALL is static
      static final int[] CELL = {0};                                        | CELL is static
      interface Shared { StringBuilder TEXT = new StringBuilder(); }        | TEXT is static
      long began = System.nanoTime();                                       | System reaches outside
      double chance = Math.random();                                        | Math reaches outside
      java.util.Random chance = new java.util.Random();                     | Random reaches outside
      java.time.Instant date = java.time.Instant.now();                     | Instant reaches outside
      Object file = new java.io.File("x");                                  | new java.io.File(
      static final java.time.Duration TIMEOUT = java.time.Duration.ofMillis(5); |
      static final java.util.List<String> NAMES = java.util.List.of("a");   |
      record Ballot(int n) { static final Ballot NONE = new Ballot(0); }    |
      enum Role { LEADER, FOLLOWER }                                        |
      static final java.util.function.Supplier<Object> NEW = () -> new Object(); |
      java.util.Random seeded = new java.util.Random(7);                    |
      """)
  @Tag("thorough")
  void nodesShareNothingAndStayInTheirWorld(String member, String problem) {
    String source = TinyExercise.with("return 0; } " + member + " void unused() {");
    List<String> problems =
        Compilation.of(TinyProject.in(folder), source, "Tiny.java", folder).problems();
    assertThat(problems)
        .hasSize(problem == null ? 0 : 1)
        .allMatch(found -> found.startsWith("Tiny.java:3: " + problem));
  }
}
