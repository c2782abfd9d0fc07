package dev.understudy.exam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.understudy.exam.ExamQuestion.Part;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("thorough")
class KindsTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 60);
  private static final List<ExamQuestion> ALL = IntStream.rangeClosed(1, SEEDS)
      .mapToObj(seed -> new Exam(seed, kinds(), List.of()).paper("1"))
      .flatMap(List::stream)
      .toList();

  static List<String> kinds() {
    return List.copyOf(Exam.allNotebooks().keySet());
  }

  private static List<ExamQuestion> questions(String kind) {
    return ALL.stream().filter(question -> question.kind().equals(kind)).toList();
  }

  private static Student student(ExamQuestion question) {
    return new Student(question.html().replaceAll("base64,[^\"]+", ""));
  }

  /** The share of the points that this way of answering earns. */
  private static double score(String kind, BiFunction<ExamQuestion, Part, String> guess) {
    long points = questions(kind).stream()
        .flatMap(question -> question.parts().stream()
            .filter(part -> part.answer().equals(guess.apply(question, part))))
        .count();
    return points / (5.0 * SEEDS);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  @DisplayName("Each answer is what an independent calculation finds from the page alone")
  void answersAreRight(String kind) {
    List<ExamQuestion> questions = questions(kind);
    for (ExamQuestion question : questions) {
      assertThat(question.parts()).hasSize(5).extracting(Part::prompt).doesNotHaveDuplicates();
      for (Part part : question.parts()) {
        String where = "seed " + (questions.indexOf(question) + 1) + ", " + part;
        if (part.isNumber()) {
          assertThat(Double.parseDouble(student(question).answer(kind, part.prompt())))
              .as(where)
              .isCloseTo(
                  Double.parseDouble(part.answer()), within(part.tolerance().doubleValue() / 5));
          assertThat(part.unit()).as(where).isNotEmpty();
          continue;
        }
        assertThat(part.answer())
            .as(where)
            .isEqualTo(student(question).answer(kind, part.prompt()));
        assertThat(part.choices())
            .as(where)
            .doesNotHaveDuplicates()
            .contains(part.answer())
            .hasSizeGreaterThan(1);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  @DisplayName("No fixed answer, fixed box or neighbour's sheet earns much more than half")
  void guessingFails(String kind) {
    List<ExamQuestion> questions = questions(kind);
    assertThat(questions).doesNotHaveDuplicates();
    assertThat(questions)
        .allSatisfy(
            question -> assertThat(question.parts().stream().map(Part::answer).distinct())
                .hasSizeGreaterThan(1));
    assertThat(score(
            kind, (question, part) -> part.isNumber() ? "0" : part.choices().get(0)))
        .isLessThan(0.6);
    assertThat(score(
            kind,
            (question, part) ->
                part.isNumber() ? "1" : part.choices().get(part.choices().size() - 1)))
        .isLessThan(0.6);
    assertThat(score(
            kind,
            (question, part) -> questions
                .get((questions.indexOf(question) + 1) % SEEDS)
                .parts()
                .get(question.parts().indexOf(part))
                .answer()))
        .isLessThan(0.6);
    for (int place = 0; place < 5; place++) {
      int at = place;
      List<String> answers =
          questions.stream().map(question -> question.parts().get(at).answer()).toList();
      assertThat(answers).allMatch(answer -> Collections.frequency(answers, answer) < 0.7 * SEEDS);
    }
  }

  @Test
  @DisplayName("The longest log does not always win, nor does the latest term")
  void elections() {
    Comparator<List<Integer>> byLength = Comparator.comparingInt(List::size);
    Comparator<List<Integer>> byTerm = Comparator.comparing(log -> log.get(log.size() - 1));
    assertThat(score(
            "election", (question, part) -> student(question).election(part.prompt(), byLength)))
        .isLessThanOrEqualTo(0.6);
    assertThat(score(
            "election", (question, part) -> student(question).election(part.prompt(), byTerm)))
        .isLessThanOrEqualTo(0.8);
  }

  @Test
  @DisplayName("Two candidates win about as often as three, so counting the answers does not help")
  void electionsAreBalanced() {
    List<Long> winners = questions("election").stream()
        .map(question -> question.parts().stream().filter(Part::isYes).count())
        .toList();
    assertThat(winners).containsOnly(2L, 3L);
    assertThat(Collections.frequency(winners, 2L)).isBetween(SEEDS / 3, 2 * SEEDS / 3);
  }

  @Test
  @DisplayName("A student who learns the best answer for each look of a prompt still fails often")
  void promptsTellLittle() {
    assertThat(bestScore("versions", prompt -> "" + (prompt.charAt(10) - prompt.charAt(4))))
        .isLessThan(0.7);
    assertThat(
            bestScore("history", prompt -> "" + Student.all("nothing", prompt).size()))
        .isLessThan(0.7);
    assertThat(bestScore("failover", prompt -> prompt.substring(0, prompt.indexOf('.'))))
        .isLessThan(0.5);
    assertThat(bestScore("fence", prompt -> prompt)).isLessThan(0.7);
    assertThat(bestScore("commit", prompt -> prompt)).isLessThan(0.5);
    assertThat(bestScore("broadcast", prompt -> prompt.substring(0, 4))).isLessThan(0.5);
  }

  private static double bestScore(String kind, Function<String, String> look) {
    Map<String, List<String>> answers = new TreeMap<>();
    questions(kind).stream()
        .flatMap(question -> question.parts().stream())
        .forEach(part -> answers.merge(
            look.apply(part.prompt()),
            List.of(part.answer()),
            (a, b) -> Stream.concat(a.stream(), b.stream()).toList()));
    return answers.values().stream()
            .mapToInt(some -> some.stream()
                .mapToInt(one -> Collections.frequency(some, one))
                .max()
                .orElseThrow())
            .sum()
        / (5.0 * SEEDS);
  }

  @Test
  @DisplayName("The reason of a history gives an order exactly if the checker finds one")
  void reasonsAgree() {
    assertThat(questions("history").stream().flatMap(question -> question.parts().stream()))
        .allMatch(part -> part.isYes() == part.reason().startsWith("This order"));
  }

  @Test
  @DisplayName("No practice question is on a paper")
  void practiceIsApart() {
    List<ExamQuestion> practice = Exam.practice(3);
    assertThat(practice).hasSize(48).doesNotHaveDuplicates().doesNotContainAnyElementsOf(ALL);
  }
}
