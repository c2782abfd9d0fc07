package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.SuiteVerdict;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("real-time")
@Tag("thorough")
@Tag("exhaustive")
class LiveStoriesRealTimeTest {
  static Stream<String> numbers() {
    return LiveStoriesTest.EXERCISES.all().stream()
        .filter(Exercise::hasFinaleSuite)
        .map(Exercise::number);
  }

  @ParameterizedTest
  @MethodSource("numbers")
  @DisplayName("Our solution survives its story on event loops, which is told and drawn")
  void solution(String number) throws InterruptedException {
    Exercise exercise = LiveStoriesTest.EXERCISES.find(number).orElseThrow().onOurSolution();
    try (Judge judge = new Judge(Duration.ofMinutes(10))) {
      SuiteVerdict verdict = judge.judge(
          exercise.only(Exercise.FINALE),
          exercise.solution().text(),
          "our solution",
          Judge.Question.FIRST_FAILURE);
      assertThat(verdict.passed())
          .as("%s %s", verdict.problems(), verdict.firstFailure())
          .isTrue();
      assertThat(verdict.printed()).isNotBlank();
      assertThat(verdict.pictures()).isNotEmpty().allMatch(svg -> svg.contains("<svg"));
    }
  }
}
