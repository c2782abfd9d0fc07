package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Execution(ExecutionMode.CONCURRENT)
class ExercisesCommandTest extends InEmptyProject {
  private static final String RIGHT = "return 2 * number;";

  private TinyExercise tiny;

  @BeforeEach
  void writeExercise() {
    tiny = TinyExercise.in(folder);
  }

  private CommandLineOnTrial.Result exercises(String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = "exercises";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return lab.call(all);
  }

  @Test
  @DisplayName("hint and watch are short for those of exercises, with their flags and numbers")
  void shortForms() {
    assertThat(lab.call("hint", "E01").err()).contains("hint 1 of");
    assertThat(exercises("hint", "01").err()).contains("hint 2 of");
    assertThat(lab.call("hint", "1", "--level", "1"))
        .isEqualTo(exercises("hint", "01", "--level", "1"));
    lab.call("watch", "99").assertRefused("there is no exercise '99'");
  }

  @Test
  @Tag("thorough")
  @DisplayName("The list tells how far one is, with and without its name")
  void progress() throws IOException {
    assertThat(exercises().out()).contains("01-tiny").contains(" 5 min  not begun");
    tiny.learnerWrites(RIGHT);
    assertThat(exercises("list").out()).contains("  begun ");
    exercises("run", "01");
    assertThat(exercises().out()).contains("  passed ").contains("1 exercises, 1 passed");
    tiny.learnerWrites("return 1;");
    assertThat(exercises().out()).contains("passed, edited since");
    Files.delete(tiny.yours());
    assertThat(exercises().out()).contains("no file");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A failure says what, with which seed, how to see it again, and where it is drawn")
  void failure() throws IOException {
    tiny.learnerWrites("return 6;");
    var result = exercises("run", "tiny");
    assertThat(result.out())
        .contains("E01 tiny: test 2 of 2 failed:")
        .contains("Twice a thousand is two thousand")
        .contains("T1000 twice is twice [seed 1, ")
        .contains("replay   ./lab exercises run 01 --replay ")
        .contains("play     ./lab play --exercise 01")
        .contains("hint     ./lab exercises hint 01")
        .contains("picture  .lab/exercises/01-tiny/failure.svg");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(Files.readString(folder.resolve(".lab/exercises/01-tiny/failure.svg")))
        .startsWith("<svg")
        .contains("seed 1");
    assertThat(exercises("run", "01", "--seed", "-9").out()).contains("[seed -9, ");

    String run = result.out().replaceFirst("(?s).*--replay (\\S+).*", "$1");
    tiny.learnerWrites("return 2000;"); // mends that run, and breaks the other test
    var replayed = exercises("run", "01", "--replay", run);
    assertThat(replayed.out()).contains("this run keeps all promises now");
    assertThat(replayed.status()).isEqualTo(Exit.HOLDS);
    assertThat(exercises().out()).contains("0 passed");
    assertThat(exercises("run", "01", "--replay", run.substring(1)).err()).contains("names no run");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A pass opens the solution, which --spoil opens before")
  void passOpensSolution() {
    exercises("solution", "01").assertRefused("is available when you have passed");
    String spoiled = exercises("solution", "01", "--spoil").out();
    assertThat(spoiled).contains("return number + number;").doesNotContain("yours", "// >");
    tiny.learnerWrites(RIGHT);
    var passed = exercises("run", "01");
    assertThat(passed.out()).contains("E01 tiny: passed, all 2 tests.");
    assertThat(passed.status()).isEqualTo(Exit.HOLDS);
    assertThat(exercises("solution", "01").out()).isEqualTo(spoiled);
  }

  @Test
  @Tag("thorough")
  @DisplayName("One level of a project is judged alone, and does not open the solution")
  void level() throws IOException {
    exercises("run", "01", "--level", "1").assertRefused("--level is for projects");
    exercises("solution", "01", "--spoil", "--other").assertRefused("has only one solution");
    tiny.learnerWrites("return 6;");
    Path project =
        Files.move(folder.resolve("exercises/01-tiny"), folder.resolve("exercises/p1-tiny"));
    Files.copy(
        project.resolve("yours/Tiny.java"),
        Files.createDirectory(project.resolve("stub")).resolve("Tiny.java"));
    assertThat(exercises("run", "p1", "--level", "1").status()).isEqualTo(Exit.HOLDS);
    exercises("solution", "p1").assertRefused("is available when you have passed");
    exercises("run", "p1", "--level", "3").assertRefused("--level 3: give 1 to 2");
    exercises("run", "1").assertRefused("there is no exercise");
  }

  @Test
  @DisplayName("What does not compile is shown with file and line, and has not passed")
  void compileError() {
    tiny.learnerWrites("return number number;");
    var result = exercises("run", "01");
    assertThat(result.out()).contains("exercises/01-tiny/yours/Tiny.java:4: error: ");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("A loop without end, System.exit and a flood of output do not harm the lab")
  void mischief() {
    tiny.learnerWrites("while (true) {}");
    int seconds = 2;
    var loop = exercises("run", "01", "--timeout", "" + seconds);
    while (!loop.out().contains("at Tiny") && seconds < 60) { // a busy machine was not there yet
      assertThat(loop.out()).contains("it still ran after ");
      System.out.println("REPEATED the endless loop: it was not reached within " + seconds + " s");
      seconds *= 2;
      loop = exercises("run", "01", "--timeout", "" + seconds);
    }
    assertThat(loop.out()).contains("still ran after " + seconds + " s").contains("at Tiny.java:4");
    assertThat(loop.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    tiny.learnerWrites("System.exit(0); return 2 * number;");
    var exit = exercises("run", "01");
    assertThat(exit.out()).contains("System.exit(int) is not allowed");
    assertThat(exit.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    tiny.learnerWrites(
        "for (int i = 0; i < 99999; i++) System.out.println(\"a\" + i); return 2 * number;");
    var flood = exercises("run", "01");
    assertThat(flood.status()).isEqualTo(Exit.HOLDS);
    assertThat(flood.out()).contains("a17\n").hasSizeLessThan(20_000);
    assertThat(folder.resolve(".lab/tmp"))
        .satisfiesAnyOf(
            tmp -> assertThat(tmp).doesNotExist(), tmp -> assertThat(tmp).isEmptyDirectory());
  }

  @Test
  @DisplayName("A file that is missing or empty is told in one line, with what to do")
  void noFile() throws IOException {
    tiny.write("yours/Tiny.java", " \n");
    exercises("run", "01").assertRefused("Tiny.java is empty; ./lab exercises reset 01");
    Files.delete(tiny.yours());
    exercises("run", "01").assertRefused("Tiny.java is missing; ./lab exercises reset 01");
    assertThat(exercises("reset", "01").status()).isEqualTo(Exit.HOLDS);
    assertThat(tiny.yours()).hasContent(TinyExercise.STUB);
  }

  @Test
  @DisplayName("Hints come one by one, and an earlier one again on request")
  void hints() {
    for (int hint : new int[] {1, 2, 3, 3}) {
      assertThat(exercises("hint", "01").out()).isEqualTo("hint number " + hint + "\n");
    }
    assertThat(exercises("hint", "01", "--level", "1").out()).isEqualTo("hint number 1\n");
    assertThat(exercises("hint", "01").out()).isEqualTo("hint number 3\n");
    assertThat(exercises("hint", "01", "--level", "4").err()).contains("give 1 to 3");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A project gives the hints of the level that the learner is at, each from its first")
  void hintsOfLevels() {
    TinyExercise project = TinyExercise.projectIn(folder).learnerWrites("return 6;");
    assertThat(exercises("hint", "p1").out()).isEqualTo("small 1\n");
    assertThat(exercises("p1", "--level", "1").status()).isEqualTo(Exit.HOLDS);
    assertThat(exercises("hint", "p1").out()).isEqualTo("large 1\n");
    assertThat(exercises("hint", "p1", "--level", "3").err()).contains("hint 3 of 3 for level 2");
    project.learnerWrites("return 0;");
    exercises("P1");
    assertThat(exercises("hint", "p1").out()).isEqualTo("small 2\n");
  }

  @Test
  @DisplayName("The warm-up comes first until anything has passed, and changes no grade")
  void warmUp() throws IOException {
    Files.delete(tiny.yours());
    var before = exercises("grade", "--json");
    TinyExercise.warmUpIn(folder);
    assertThat(exercises("grade", "--json")).isEqualTo(before);
    exercises("grade", "00").assertRefused("the warm-up earns no points");
    assertThat(lab.call("hint").err()).contains("for E00");
    Path memory = Files.createDirectories(folder.resolve(".lab/exercises/01-tiny"));
    Files.writeString(memory.resolve("Tiny.passed.java"), RIGHT);
    lab.call("watch").assertRefused("you have passed them all");
  }

  @Test
  @DisplayName("A reset puts the beginning back and loses nothing, however often")
  void reset() throws IOException {
    assertThat(exercises("reset", "01").out()).contains("has its initial content");
    for (int time = 1; time <= 2; time++) {
      tiny.learnerWrites("return " + time + ";");
      String written = Files.readString(tiny.yours());
      String name = ".lab/exercises/01-tiny/Tiny." + time + ".java";
      assertThat(exercises("reset", "01").out()).contains("kept yours in " + name);
      assertThat(folder.resolve(name)).hasContent(written);
      assertThat(Files.readString(tiny.yours())).isEqualTo(TinyExercise.STUB);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A grade counts the points of each group, which earns them as a whole")
  void grade() throws IOException {
    tiny.learnerWrites("return 6;");
    JsonNode json = new ObjectMapper().readTree(exercises("grade", "--json").out());
    assertThat(json.path("schema").asString()).isEqualTo("understudy-grade-1");
    assertThat(json.path("seeds").asString()).isEqualTo("default");
    assertThat(json.path("points").asInt()).isEqualTo(1);
    assertThat(json.path("mostPoints").asInt()).isEqualTo(3);
    JsonNode groups = json.path("exercises").path(0).path("groups");
    assertThat(groups.findValuesAsString("name")).containsExactly("small", "large");
    assertThat(groups.findValuesAsString("points")).containsExactly("1", "0");
    assertThat(groups.findValuesAsString("result")).containsExactly("passed", "failed");
    assertThat(groups.findValuesAsString("failure").get(0)).contains("T1000", "[seed 1,");
    assertThat(exercises("grade").out()).contains("1 of 3 points");
    tiny.learnerWrites(RIGHT);
    var full = exercises("grade", "01");
    assertThat(full.lastLine()).isEqualTo("3 of 3 points");
    assertThat(full.status()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("Secret seeds add to the usual ones and are not told, and a wrong one is refused")
  void secretSeeds() throws IOException {
    tiny.learnerWrites("return 0;");
    lab.with("UNDERSTUDY_SEEDS", "4711,-4712");
    var result = exercises("grade", "--json");
    assertThat(result.out()).contains("\"seeds\":\"secret\"", "[seed 1,").doesNotContain("471");
    assertThat(exercises("run", "01").out()).contains("[seed 1,");
    lab.with("UNDERSTUDY_SEEDS", "47,eleven");
    exercises("grade").assertRefused("UNDERSTUDY_SEEDS: 'eleven' is not a seed");
  }

  @Test
  @DisplayName("A learner's file that cannot be read gets no mark")
  void gradesUnread() throws IOException {
    Files.write(tiny.yours(), new byte[] {(byte) 0xFC});
    var result = exercises("grade");
    assertThat(result.out()).contains("UTF-8", "no mark").doesNotContain("0 of");
    assertThat(result.status()).isEqualTo(Exit.UNKNOWN);
  }

  @Test
  @DisplayName("A file that cannot be graded earns nothing, and says why")
  void gradesNothing() throws IOException {
    Files.delete(tiny.yours());
    var missing = exercises("grade");
    assertThat(missing.out()).contains("is missing", "0 of 3 points");
    assertThat(missing.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    tiny.learnerWrites("no java");
    JsonNode json = new ObjectMapper().readTree(exercises("grade", "--json").out());
    assertThat(json.path("points").asInt()).isZero();
    assertThat(json.path("exercises").path(0).path("problems")).isNotEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("The check ends with its sum, and a mutant that lives fails it")
  void check() {
    var well = exercises("check");
    assertThat(well.lastLine())
        .isEqualTo("1 exercises: 1 stubs fail, 1 solutions pass, 3 mutants killed");
    assertThat(well.status()).isEqualTo(Exit.HOLDS);
    assertThat(exercises("check", "02").status()).isEqualTo(Exit.WRONG_INPUT);
    tiny.mutant(2, "number << 1", "never");
    tiny.mutant(3, "0", "T4 twice is twice");
    var alive = exercises("check", "01");
    assertThat(alive.out())
        .contains("It is number << 1: it passes the suite, which must refuse it")
        .contains("It is 0: the text of its failure does not say 'T4 twice is twice'");
    assertThat(alive.lastLine())
        .isEqualTo("1 exercises: FAILED for 2 of 5 sources, see above. Of the others,"
            + " 1 stubs fail, 1 solutions pass, 1 mutants killed");
    assertThat(alive.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A pass with one seed is no pass of the exercise")
  void oneSeed() {
    tiny.learnerWrites(RIGHT);
    var result = exercises("run", "01", "--seed", "7");
    assertThat(result.lastLine()).startsWith("Only the seed 7 was played");
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(exercises().out()).contains("0 passed");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("A sweep fails if a mutant lives, and refuses to judge nothing")
  void sweep() {
    TinyExercise project = TinyExercise.projectIn(folder);
    project.write("stub/Tiny.java", TinyExercise.STUB);
    project.mutant(2, "number << 1", "never");
    exercises("check", "p1", "--sweep", "--only", "stub").assertRefused("matches only stubs");

    var alive = exercises("check", "p1", "--sweep", "--only", "<<");
    assertThat(alive.out()).contains("fails with 0 of 10 seeds: NOT AS IT MUST BE");
    assertThat(alive.lastLine()).isEqualTo("0 of 1 sources fare as they must");
    assertThat(alive.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A project whose levels pass and whose finale fails says so, and exits with 1")
  void finale() {
    TinyExercise.projectIn(folder).learnerWrites(RIGHT).write("suite/TinyFinale.java", """
        import org.junit.jupiter.api.*;

        class TinyFinale {
          @Test @Tag("finale") @DisplayName("It works for real")
          void real() { throw new IllegalStateException("it does not"); }
        }
        """);
    var result = exercises("run", "p1");
    assertThat(result.out()).contains("This failed, which costs no points: It works for real");
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
  }
}
