package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Mutant;
import dev.understudy.coach.Stories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each story on event loops can fail, already in its rehearsal. */
@Tag("thorough")
class LiveStoriesTest {
  static final Catalogue EXERCISES =
      new Catalogue(Path.of("../../../exercises").toAbsolutePath().normalize());

  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "05|1-leaves-gaps|a follower's log is a prefix",
        "06|2-counts-the-leader|did not happen within 15 s: athens notes that it is alone",
        "06|6-sync-without-one|which cyrene lacks",
        "07|2-newest-by-arrival|a read returns the last acknowledged write",
        "08|06-asks-the-first-alone|did not happen within 15 s: delphi gets new entries",
        "10|1-takes-the-next-number|have both led term",
        "11|1-votes-twice|have both led term",
        "12|5-half-is-enough|no acknowledged write is lost",
        "14|3-takes-the-first|a committed entry is never lost",
        "16|2-epoch-in-memory|accepts no write of an old epoch",
        "17|1-assumes-success|before the old leader is off",
        "18|5-done-when-asked|has not led since its crash",
        "19|4-last-writer-wins|no acknowledged write is lost",
        "20|2-adds-when-merging|all three nodes show 10",
        "20|4-takes-everything|all three nodes show [eggs, tea]"
      })
  @DisplayName("Each story fails with a mutant, and says why")
  void mutant(String number, String name, String words) throws IOException {
    Exercise exercise = EXERCISES.find(number).orElseThrow();
    Path file = exercise.folder().resolve("mutants/" + name + ".txt");
    String text = Mutant.parse(name, Files.readString(file)).of(exercise.solution());
    assertThat(rehearse(exercise, text).orElse("it passes")).contains(words);
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource(
      delimiter = '|',
      value = {
        "10|4-forgets-its-term|before and after a crash",
        "10|8-announces-before-it-takes-a-term|have both announced term",
        "11|2-forgets-its-vote|have both led term",
        "11|5-counts-old-votes|have both led term",
        "11|7-own-vote-in-memory|a term has one leader at most"
      })
  @DisplayName("The rehearsal finds the other ways in which terms collide")
  void collision(String number, String name, String words) throws IOException {
    mutant(number, name, words);
  }

  /** Returns the first failure. The last test of a finale is the one in real time. */
  private Optional<String> rehearse(Exercise exercise, String text) throws IOException {
    Exercise copy = new Exercise(
        folder.resolve(exercise.id()),
        exercise.title(),
        exercise.minutes(),
        exercise.className(),
        exercise.groups(),
        exercise.lessonClasses(),
        exercise.onOurSolution().foundation());
    Path finale = Path.of("suite", exercise.className() + "Finale.java");
    Files.createDirectories(copy.folder().resolve("suite"));
    Files.copy(exercise.folder().resolve(finale), copy.folder().resolve(finale));
    Files.createDirectories(copy.learnersFile().getParent());
    Files.writeString(copy.learnersFile(), text);
    try (Stories stories =
        new Stories(copy.only(Exercise.FINALE), List.of(), UnaryOperator.identity())) {
      assertThat(stories.size()).isGreaterThan(1);
      return IntStream.range(0, stories.size() - 1)
          .mapToObj(test -> stories.run(test).failure())
          .filter(Optional::isPresent)
          .findFirst()
          .orElse(Optional.empty());
    }
  }
}
