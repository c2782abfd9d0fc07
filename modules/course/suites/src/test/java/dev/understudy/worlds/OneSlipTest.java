package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.SuiteVerdict;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("thorough")
class OneSlipTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"23|stored.add(own);|''|rule"})
  @DisplayName("A slip in a function costs only the group that tests it")
  void costsOnce(String number, String right, String slip, String lost)
      throws InterruptedException {
    Exercise exercise = LiveStoriesTest.EXERCISES.find(number).orElseThrow();
    assertThat(lostGroups(exercise, exercise.solution().text().replace(right, slip)))
        .isEqualTo(lost);
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource(
      delimiter = '|',
      value = {
        "23|Collectors.joining())|Collectors.joining()).replaceAll(\",$\", \"\")|merge",
        "23|stored.add(own);|while (own >= 0) {}|rule",
        "23|.withCommitRule(this::committed)|''|shop",
        "19|new TreeSet<>(List.of(item))|null|merges"
      })
  @DisplayName("That also holds for a function that throws or never returns")
  void otherSlips(String number, String right, String slip, String lost)
      throws InterruptedException {
    costsOnce(number, right, slip, lost);
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("A second mistake still costs its points, and its own failure is reported")
  void secondMistake() throws InterruptedException {
    Exercise exercise = LiveStoriesTest.EXERCISES.find("23").orElseThrow();
    String text = exercise
        .solution()
        .text()
        .replace("stored.add(own);", "")
        .replace("Outage.LONGER", "Outage.UNDER_100_MS");
    assertThat(grade(exercise, text).tests())
        .filteredOn(test -> !test.group().equals("rule") && test.failure().isPresent())
        .singleElement()
        .satisfies(test -> assertThat(test.failure().orElseThrow().text())
            .contains("you predict Outage", "without your code"));
  }

  private static String lostGroups(Exercise exercise, String text) throws InterruptedException {
    SuiteVerdict verdict = grade(exercise, text);
    return exercise.groups().stream()
        .filter(group -> !verdict.hasEarned(group))
        .map(Exercise.Group::name)
        .collect(Collectors.joining(" "));
  }

  private static SuiteVerdict grade(Exercise exercise, String text) throws InterruptedException {
    try (Judge judge = new Judge(Duration.ofMinutes(10))) {
      SuiteVerdict verdict = judge.grade(exercise, text, "a hand-in", List.of());
      assertThat(verdict.problems()).isEmpty();
      return verdict;
    }
  }
}
