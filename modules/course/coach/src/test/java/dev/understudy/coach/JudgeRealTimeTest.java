package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Classes of learners that disturb the judge. They run in other JVMs, so in real time. */
@Execution(ExecutionMode.CONCURRENT)
class JudgeRealTimeTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String RUNNING = "running-";

  @TempDir
  private Path folder;

  private SuiteVerdict judge(String text) throws InterruptedException {
    return judge(text, LIMIT, Question.FIRST_FAILURE);
  }

  private SuiteVerdict judge(String text, Duration limit, Question question)
      throws InterruptedException {
    try (Judge judge = new Judge(limit)) {
      return judge.judge(TinyExercise.in(folder), text, "yours/Tiny.java", question);
    }
  }

  private static List<Result> results(SuiteVerdict verdict) {
    return verdict.tests().stream().map(SuiteVerdict.Test::result).toList();
  }

  @Test
  @DisplayName("A correct class passes every test, even if it prints something")
  void passes() throws InterruptedException {
    SuiteVerdict verdict = judge(TinyExercise.with("System.out.print(number); return 2 * number;"));
    assertThat(verdict.passed()).isTrue();
    assertThat(verdict.printed()).as("of the last run").isEqualTo("1000");
    assertThat(VerdictReport.of(TinyExercise.in(folder), verdict))
        .contains("passed, all 3 tests", "it printed:\n  1000");
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The first failure ends the run; its text has moral, promise, seed, events and command")
  void stopsAtFirst() throws InterruptedException {
    SuiteVerdict verdict = judge(TinyExercise.with("return Math.min(7, 2 * number);"));
    assertThat(results(verdict)).containsExactly(Result.PASSED, Result.FAILED, Result.NOT_RUN);
    assertThat(verdict.passed()).isFalse();
    assertThat(VerdictReport.of(TinyExercise.in(folder), verdict))
        .contains("test 2 of 3 failed:")
        .contains("Twice four is eight")
        .contains("T4 twice 4 is 8 — but it is 7 [seed 1, virtual time 0.000000 s]")
        .contains("./lab exercises run 01 --replay ");
  }

  @Test
  @Tag("thorough")
  @DisplayName("On request it continues after a failure, and uses the given seeds")
  void goesOn() throws InterruptedException {
    Question question = new Question(List.of(17L), false);
    SuiteVerdict verdict =
        judge(TinyExercise.with("return number == 4 ? 7 : 2 * number;"), LIMIT, question);
    assertThat(results(verdict)).containsExactly(Result.PASSED, Result.FAILED, Result.PASSED);
    assertThat(verdict.firstFailure().orElseThrow().failure().orElseThrow().seed())
        .contains(17L);
    Exercise tiny = TinyExercise.in(folder);
    assertThat(tiny.groups().stream().map(verdict::hasEarned)).containsExactly(false, true);
  }

  @Test
  @DisplayName("Compiler errors are shown as javac prints them, with file and line")
  void compileError() throws InterruptedException {
    SuiteVerdict verdict = judge(TinyExercise.with("retrun number;"));
    assertThat(verdict.passed()).isFalse();
    assertThat(verdict.problems().get(0)).startsWith("yours/Tiny.java:3: error: ");
    assertThat(verdict.problems().get(0)).contains("\n    retrun number;\n").contains("^");
    assertThat(VerdictReport.of(TinyExercise.in(folder), verdict)).contains("not passed");
  }

  @Test
  @Tag("thorough")
  @DisplayName("For a class with a package or another name, the message says what must not change")
  void otherPackage() throws InterruptedException {
    for (String text :
        List.of("package mine;\n" + TinyExercise.with("return 0;"), "class Other {}")) {
      SuiteVerdict verdict = judge(text);
      assertThat(verdict.problems()).hasSize(1);
      assertThat(verdict.problems().get(0))
          .startsWith("yours/Tiny.java: the suite finds no class Tiny that it can use")
          .doesNotContain("TinyTrial.java");
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("An infinite loop is ended, and its line is reported")
  void endlessLoop() throws InterruptedException {
    String text = TinyExercise.with("while (number == 3) {} return 2 * number;");
    SuiteVerdict verdict = judge(text);

    assertThat(results(verdict)).containsExactly(Result.FAILED, Result.NOT_RUN, Result.NOT_RUN);
    assertThat(VerdictReport.of(TinyExercise.in(folder), verdict))
        .contains(
            "has computed for 4 s, and has not returned: look for an infinite loop\n  at Tiny.java:3",
            "--replay");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A run whose nodes keep taking turns is called slow, and not a loop")
  void slowIsNoLoop() throws InterruptedException {
    String text = TinyExercise.with("Outside.play(1, cluster -> {"
        + " cluster.outsider(\"a\"); record Tick() {}"
        + " while (true) { cluster.tell(\"b\", \"a\", new Tick());"
        + " cluster.runFor(java.time.Duration.ofMillis(5)); } }); return 0;");
    SuiteVerdict verdict = judge(text, Duration.ofSeconds(6), Question.FIRST_FAILURE);

    assertThat(VerdictReport.of(TinyExercise.in(folder), verdict))
        .contains("it still ran after 6 s")
        .doesNotContain("loop", "--replay");
  }

  @Test
  @Tag("thorough")
  @DisplayName("At the time limit no call is said to hang, and an earlier failure is named first")
  void timeLimit() throws InterruptedException {
    Question all = new Question(List.of(), false);
    String busy = "while (number == 4) {} return ";
    SuiteVerdict first = judge(TinyExercise.with(busy + "6;"), Duration.ofSeconds(3), all);
    SuiteVerdict second = judge(TinyExercise.with(busy + "0;"), Duration.ofSeconds(3), all);

    assertThat(first.tests().get(1).failure().orElseThrow().text())
        .contains("still ran after 3 s")
        .doesNotContain("not returned", "earlier test");
    assertThat(second.tests().get(1).failure().orElseThrow().text())
        .contains("an earlier test has failed")
        .doesNotContain("work that grows");
  }

  @Test
  void aMergeConflictIsTheOnlyProblem() throws InterruptedException {
    SuiteVerdict verdict =
        judge(TinyExercise.with("\n<<<<<<< ours\nreturn 1;\n=======\n>>>>>>> theirs\n"));
    assertThat(verdict.problems()).singleElement().asString().contains("merge conflict in line 4");
  }

  @Test
  void aMissingClassIsExplainedInTheFirstLineOfItsError() throws InterruptedException {
    SuiteVerdict verdict =
        judge(TinyExercise.with("new Helper(); return Times.TWO * Outer.Inner.ONE * numbr;"));
    assertThat(verdict.problems())
        .map(problem -> problem.lines().findFirst().orElseThrow().contains("only this one file"))
        .containsExactly(true, true, true, false);
  }

  @Test
  @Tag("thorough")
  void aSleepingClassIsStoppedBeforeTheTimeLimit() throws InterruptedException {
    SuiteVerdict verdict = judge(
        TinyExercise.with(
            "while (true) { try { synchronized (this) { wait(200); } } catch (InterruptedException e) { return 0; } }"));
    assertThat(VerdictReport.of(TinyExercise.in(folder), verdict))
        .contains("your code sleeps", "at Tiny.java:3")
        .doesNotContain("still ran");
  }

  @Test
  @Tag("thorough")
  void noOutputOfAWatchedClassChangesItsVerdict() throws InterruptedException {
    Exercise tiny = TinyExercise.in(folder);
    try (Judge judge = Judge.forWatching(LIMIT)) {
      for (String output : List.of("System.err.println(\"{}\");", "System.out.close();", "")) {
        String text = TinyExercise.with(output + " return 2 * number;");
        assertThat(judge.judge(tiny, text, "Tiny.java", Question.FIRST_FAILURE).passed())
            .as(output)
            .isTrue();
      }
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A class whose JVM ends has not passed, whatever the exit status")
  void endOfJvm() throws InterruptedException {
    SuiteVerdict verdict = judge(TinyExercise.with("Outside.endJvm(); return 2 * number;"));
    assertThat(results(verdict)).containsExactly(Result.FAILED, Result.NOT_RUN, Result.NOT_RUN);
    assertThat(VerdictReport.of(TinyExercise.in(folder), verdict))
        .contains("its JVM ended (status 0) before the suite was done");
  }

  @Test
  @DisplayName("A watched class that uses what is not allowed is refused before it runs")
  void refusedBeforeItRuns() throws InterruptedException {
    Path ran = folder.resolve("ran");
    String text = TinyExercise.with("Outside.mkdir(\"" + ran + "\"); System.exit(0); return 0;");
    try (Judge judge = Judge.forWatching(LIMIT)) {
      assertThat(judge
              .judge(TinyExercise.in(folder), text, "Tiny.java", Question.FIRST_FAILURE)
              .problems())
          .singleElement()
          .asString()
          .startsWith("Tiny.java:3: java.lang.System.exit(int) is not allowed.");
    }
    assertThat(ran).doesNotExist();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Excessive output is truncated, and does not block the class")
  void flood() throws InterruptedException {
    SuiteVerdict verdict = judge(
        TinyExercise.with(
            "for (int i = 0; i < 300; i++) System.out.print(\"x\".repeat(10_000)); return 2 * number;"));
    assertThat(verdict.passed()).isTrue();
    assertThat(verdict.printed()).hasSizeLessThan(9_000).endsWith(" bytes more");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName(
      "The judge survives exceptions, infinite recursion, and threads that are left behind")
  void otherMischief() throws InterruptedException {
    SuiteVerdict thrown = judge(TinyExercise.with("int[] one = {1}; return one[7];"));
    assertThat(VerdictReport.of(TinyExercise.in(folder), thrown))
        .contains("ArrayIndexOutOfBoundsException: Index 7")
        .contains("at Tiny.java:3");
    SuiteVerdict deep = judge(TinyExercise.with("return twice(number) + 1;"));
    assertThat(VerdictReport.of(TinyExercise.in(folder), deep)).contains("StackOverflowError");
    SuiteVerdict threads =
        judge(TinyExercise.with("Outside.inThread(() -> { while (true) {} }); return 2 * number;"));
    assertThat(threads.passed()).isTrue();
  }

  @Test
  @Tag("thorough")
  @DisplayName("An interrupted judge leaves no JVM behind")
  void interrupted() throws InterruptedException, IOException {
    Exercise tiny = TinyExercise.in(folder);
    String text = TinyExercise.with(
        "Outside.mkdir(\"" + folder.resolve(RUNNING) + "\" + Outside.pid()); while (true) {}");
    Thread caller = new Thread(() -> {
      try (Judge judge = new Judge(LIMIT)) {
        judge.judge(tiny, text, "yours/Tiny.java", Question.FIRST_FAILURE);
      } catch (InterruptedException expected) {
        Thread.currentThread().interrupt();
      }
    });
    try (WatchService watch = folder.getFileSystem().newWatchService()) {
      folder.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
      caller.start();
      while (running().isEmpty()) {
        watch.take().reset();
      }
    }
    ProcessHandle child = ProcessHandle.of(running().get()).orElseThrow();
    caller.interrupt();
    caller.join();
    assertThat(child.isAlive()).isFalse();
  }

  /** The process that has created a file to show that it runs. */
  private Optional<Long> running() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith(RUNNING))
          .map(name -> Long.valueOf(name.substring(RUNNING.length())))
          .findFirst();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A call that is interrupted while it compiles reports no errors that are not there")
  void interruptedCompilation() throws InterruptedException {
    String right = TinyExercise.with("return 2 * number;");
    try (Judge judge = new Judge(LIMIT)) {
      Thread.currentThread().interrupt();
      assertThatThrownBy(
              () -> judge.judge(TinyExercise.in(folder), right, "right", Question.FIRST_FAILURE))
          .isInstanceOf(InterruptedException.class);
      assertThat(judge
              .judge(TinyExercise.in(folder), right, "right", Question.FIRST_FAILURE)
              .passed())
          .isTrue();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "In a reused JVM the next class is loaded again, with its own output and its own seeds")
  void keptJvm() throws InterruptedException {
    Exercise tiny = TinyExercise.in(folder);
    String pid = "System.out.print(Outside.pid() + \" \"); ";
    String endsSoon = "if (number > 4) { long begun = System.nanoTime(); Outside.inThread(() -> {"
        + " while (System.nanoTime() - begun < 500_000_000L) {} }); } ";
    String right = TinyExercise.with(pid + endsSoon + "return 2 * number;");
    String wrong = TinyExercise.with(pid + "return 0;");
    String ends = TinyExercise.with(pid + "Outside.endJvm(); return 0;");
    try (Judge judge = Judge.keepingItsJvm(LIMIT)) {
      SuiteVerdict first =
          judge.judge(tiny, right, "right", new Question(List.of(17L, 18L), false));
      assertThat(first.passed()).isTrue();
      assertThat(processes(first)).hasSize(6);
      SuiteVerdict second = judge.judge(tiny, wrong, "wrong", Question.FIRST_FAILURE);
      assertThat(results(second)).containsExactly(Result.FAILED, Result.NOT_RUN, Result.NOT_RUN);
      assertThat(second.firstFailure().orElseThrow().failure().orElseThrow().seed())
          .contains(1L);
      assertThat(processes(second)).hasSize(1).isSubsetOf(processes(first));
      assertThat(judge.judge(tiny, "no java", "none", Question.FIRST_FAILURE).problems())
          .isNotEmpty();
      SuiteVerdict ended = judge.judge(tiny, ends, "ends", Question.FIRST_FAILURE);
      assertThat(VerdictReport.of(tiny, ended)).contains("its JVM ended (status 0)");
      SuiteVerdict last = judge.judge(tiny, right, "right", Question.FIRST_FAILURE);
      assertThat(last.passed()).isTrue();
      assertThat(processes(last)).hasSize(1).doesNotContainAnyElementsOf(processes(first));
    }
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("A learner's next save gets a new JVM if the last one has left a thread running")
  void leftoverThread() throws InterruptedException {
    Exercise tiny = TinyExercise.in(folder);
    String pid = "System.out.print(Outside.pid() + \" \"); return 2 * number;";
    String spins = "if (number > 4) Outside.inThread(() -> { while (true) {} }); ";
    try (Judge judge = Judge.forWatching(LIMIT)) {
      SuiteVerdict first =
          judge.judge(tiny, TinyExercise.with(spins + pid), "", Question.FIRST_FAILURE);
      SuiteVerdict second = judge.judge(tiny, TinyExercise.with(pid), "", Question.FIRST_FAILURE);
      assertThat(List.of(first, second)).allMatch(SuiteVerdict::passed);
      assertThat(processes(second)).doesNotContainAnyElementsOf(processes(first));
    }
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  @DisplayName("The prints that are shown are those of the run that failed")
  void printsOfTheFailure() throws InterruptedException {
    String threeRuns = "int[] run = {0}; Outside.play(3, cluster -> {"
        + " System.out.print(++run[0]); if (run[0] == 2) throw new AssertionError(); }); return 0;";
    try (Judge judge = Judge.forWatching(LIMIT)) {
      SuiteVerdict verdict = judge.judge(
          TinyExercise.in(folder), TinyExercise.with(threeRuns), "", Question.FIRST_FAILURE);
      assertThat(verdict.printed()).isEqualTo("2");
    }
  }

  private static List<String> processes(SuiteVerdict verdict) {
    return List.of(verdict.printed().strip().split(" "));
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName(
      "In a reused JVM each class has the full time limit, and no earlier one applies to it")
  void keptJvmWatchesOne() throws InterruptedException {
    Exercise tiny = TinyExercise.in(folder);
    String text = TinyExercise.with("long watches; long begun = System.nanoTime();"
        + " do { watches = Outside.threadsNamed(\"watch\");"
        + " } while (watches > 1 && System.nanoTime() - begun < 20_000_000_000L);"
        + " return watches == 1 ? 2 * number : 0;");
    try (Judge judge = Judge.keepingItsJvm(LIMIT)) {
      for (int time = 1; time <= 2; time++) {
        SuiteVerdict verdict = judge.judge(tiny, text, "watched", Question.FIRST_FAILURE);
        assertThat(verdict.passed()).as("time %s", time).isTrue();
      }
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("The two-way check accepts the expected verdicts, and no others")
  void twoWays() throws InterruptedException {
    Exercise tiny = TinyExercise.in(folder);
    List<TwoWayCheck.Case> cases = TwoWayCheck.casesOf(tiny);
    assertThat(cases).hasSize(5);
    TwoWayCheck.Case stub = cases.get(0);
    TwoWayCheck.Case solution = cases.get(1);
    TwoWayCheck.Case mutant = cases.get(2);
    try (TwoWayCheck check = new TwoWayCheck(LIMIT)) {
      for (TwoWayCheck.Case one : cases) {
        assertThat(check.problem(one)).as(one.name()).isEmpty();
      }
      assertThat(check.problem(with(stub, solution.text())))
          .hasValueSatisfying(problem -> assertThat(problem).contains("must refuse it"));
      assertThat(check.problem(with(solution, stub.text())))
          .hasValueSatisfying(problem -> assertThat(problem).contains("does not pass"));
      assertThat(check.problem(with(mutant, solution.text())))
          .hasValueSatisfying(problem -> assertThat(problem).contains("must refuse it"));
      assertThat(check.problem(with(mutant, cases.get(3).text())))
          .hasValueSatisfying(problem ->
              assertThat(problem).contains("does not say 'T3 twice 3 is 6 — but it is 0'"));
      assertThat(check.problem(with(mutant, "no java")))
          .hasValueSatisfying(problem -> assertThat(problem).contains("no test of the suite"));
    }
  }

  private static TwoWayCheck.Case with(TwoWayCheck.Case one, String text) {
    return new TwoWayCheck.Case(one.exercise(), one.kind(), text, one.mutant());
  }
}
