package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Hunts every twin of the catalogue with one search, where the command line makes nine. */
@Execution(ExecutionMode.CONCURRENT)
class LessonsBrokenTwinTest {
  private static final List<String> SLOW = List.of(
      "storage",
      "stateless",
      "backup",
      "replication",
      "quorum",
      "fencing",
      "failover",
      "activeactive");

  static Stream<Arguments> quickTwins() {
    return twins(LessonsChaosTest.chosenLessons().filter(lesson -> !SLOW.contains(lesson.name())));
  }

  static Stream<Arguments> slowTwins() {
    return twins(LessonsChaosTest.chosenLessons().filter(lesson -> SLOW.contains(lesson.name())));
  }

  private static Stream<Arguments> twins(Stream<Lesson> lessons) {
    return lessons.flatMap(lesson -> lesson.twins().stream()
        .map(twin ->
            Arguments.argumentSet(twin.number() + " " + twin.twin(), twin, maxSeeds(lesson))));
  }

  private static int maxSeeds(Lesson lesson) {
    return switch (lesson.name()) {
      case "election" -> 100;
      case "activeactive", "failover" -> 200;
      default -> 500;
    };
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
