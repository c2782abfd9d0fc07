package dev.understudy.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Mutant;
import dev.understudy.coach.SuiteVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The marks for the exercises of the six-week schedule are in proportion to the mistake. */
@Tag("thorough")
class MarksTest {
  private static final Catalogue EXERCISES = new Catalogue(Path.of("").toAbsolutePath());

  @AutoClose
  private static final Judge JUDGE = Judge.keepingItsJvm(Duration.ofMinutes(10));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "03|checkStandsOn(parent, link)|checkStandsOn(link, parent)|chain parents",
        "05|Math.min(append.committed(), index)|index|stores",
        "10|message.term() < term|message.term() <= term|elects follows",
        "17|votes > voters|votes >= voters|counts",
        "19|found.context());|Context.NONE);|merges",
        "23|.sorted()|''|merge"
      })
  @DisplayName("A slip keeps the points for what works")
  void slip(String number, String right, String wrong, String lost) throws InterruptedException {
    Exercise exercise = EXERCISES.find(number).orElseThrow();
    String solution = exercise.solution().text();
    assertThat(solution).containsOnlyOnce(right);
    assertThat(lostGroups(exercise, solution.replace(right, wrong)))
        .containsExactly(lost.split(" "));
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource(
      delimiter = '|',
      value = {
        "03|disk.delete(MARKER);|''|power-failure",
        "03|checkEmpty(disk);|''|restores",
        "05|commit(Math.min(append.committed(), index));|''|stores catches-up survives-chaos",
        "10|reply(new Answer());|''|answers waits",
        "17|epoch++;|''|epochs",
        "17|send(leader, new Lead|send(old, new Lead|promotes",
        "19|!sync.known().contains|sync.known().contains|siblings sends numbers survives-chaos"
      })
  @DisplayName("That also holds for a slip in a step on which all later ones depend")
  void otherSlips(String number, String right, String wrong, String lost)
      throws InterruptedException {
    slip(number, right, wrong, lost);
  }

  @ParameterizedTest
  @CsvSource({
    "03, 13-believes-the-checksums, verifies",
    "05, 6-waits-for-a-follower, answers ships",
    "10, 1-takes-the-next-number, terms survives-chaos",
    "17, 12-shoots-before-the-vote, votes-first",
    "19, 4-last-writer-wins, keeps siblings sends accepts survives-chaos",
    "23, 11-no-fence, shop"
  })
  @DisplayName("The central misconception of a chapter loses points")
  void misconception(String number, String name, String lost)
      throws IOException, InterruptedException {
    Exercise exercise = EXERCISES.find(number).orElseThrow();
    Path file = exercise.folder().resolve("mutants").resolve(name + ".txt");
    String text = Mutant.parse(name, Files.readString(file)).of(exercise.solution());
    assertThat(lostGroups(exercise, text)).containsExactly(lost.split(" "));
  }

  /** {@link ExercisesTest} judges all stubs, but grades no group a second time. */
  @ParameterizedTest
  @ValueSource(strings = {"03", "19", "23"})
  @DisplayName("An untouched stub earns nothing, even where a slip is graded again")
  void stub(String number) throws InterruptedException {
    Exercise exercise = EXERCISES.find(number).orElseThrow();
    assertThat(lostGroups(exercise, exercise.stub())).hasSameSizeAs(exercise.groups());
  }

  private static List<String> lostGroups(Exercise exercise, String text)
      throws InterruptedException {
    SuiteVerdict verdict = JUDGE.grade(exercise, text, "a hand-in", List.of());
    assertThat(verdict.problems()).isEmpty();
    return exercise.groups().stream()
        .filter(group -> !verdict.hasEarned(group))
        .map(Exercise.Group::name)
        .toList();
  }
}
