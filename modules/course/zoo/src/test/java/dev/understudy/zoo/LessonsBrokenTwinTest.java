package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.Hunt;
import dev.understudy.chaos.hunt.Quarry;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Hunts every twin of the catalogue with one search, where the command line makes nine. */
@Execution(ExecutionMode.CONCURRENT)
class LessonsBrokenTwinTest {
  /** The lessons whose runs take long, each with the one twin that every build hunts. */
  private static final Map<String, String> SLOW = Map.of(
      "storage", "Z14.1",
      "stateless", "stateless-2",
      "backup", "backup-3",
      "replication", "replication-1",
      "quorum", "quorum-2",
      "fencing", "Z8",
      "failover", "Z12",
      "activeactive", "activeactive-1");

  static Stream<Arguments> quickTwins() {
    return twins(true);
  }

  static Stream<Arguments> slowTwins() {
    return twins(false);
  }

  private static Stream<Arguments> twins(boolean quick) {
    return LessonsChaosTest.chosenLessons()
        .flatMap(lesson -> lesson.twins().stream()
            .filter(twin -> isQuick(lesson, twin) == quick)
            .map(twin ->
                Arguments.argumentSet(twin.number() + " " + twin.twin(), twin, maxSeeds(lesson))));
  }

  private static boolean isQuick(Lesson lesson, Exhibit twin) {
    return SLOW.getOrDefault(lesson.name(), twin.number()).equals(twin.number());
  }

  private static int maxSeeds(Lesson lesson) {
    return switch (lesson.name()) {
      case "election" -> 100;
      case "activeactive", "failover" -> 200;
      default -> 500;
    };
  }

  @Test
  @DisplayName("The twin that every build hunts for a slow lesson is one of that lesson")
  void slowLessonsKeepOneTwin() {
    SLOW.forEach((lesson, twin) ->
        assertThat(Lessons.named(lesson).twins()).extracting(Exhibit::number).contains(twin));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("quickTwins")
  @DisplayName("M5 A twin breaks its promise, and the sound one none")
  void isCaught(Exhibit twin, int maxSeeds) {
    Quarry quarry = new Hunt(1, maxSeeds, 1).of(twin);
    assertThat(quarry.isCaught()).as(quarry.why()).isTrue();
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @Tag("thorough")
  @MethodSource("slowTwins")
  @DisplayName("M5 So does a twin whose runs take long")
  void isCaughtLater(Exhibit twin, int maxSeeds) {
    isCaught(twin, maxSeeds);
  }
}
