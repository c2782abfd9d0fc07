package dev.understudy.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The guide for instructors says which solutions a student can read in the lessons. */
class ReadableSolutionsTest {
  private static final Pattern LEARNERS_PART =
      Pattern.compile("(?s)// begin: yours.*?// end: yours");
  private static final Pattern LABEL = Pattern.compile("\\b(E\\d\\d|P\\d)\\b");

  /** Its lesson classes are what it tests, and not its solution. */
  private static final String WRITES_TESTS = "E22";

  /** Shorter lines, such as a return or a brace, are in every class. */
  private static final int MIN_LINE = 13;

  @Test
  @DisplayName(
      "The guide lists the exercises that a lesson solves, word for word or in other words")
  void guide() throws IOException {
    List<Set<String>> lessons = linesOfLessons();
    String ours = Files.readString(Path.of("README.md"));
    List<String> wordForWord = new ArrayList<>();
    List<String> inOtherWords = new ArrayList<>();
    for (Exercise exercise : new Catalogue(Path.of("").toAbsolutePath()).all()) {
      if (!ours.contains("(" + exercise.id() + "/")) {
        continue; // a teacher's own
      }
      List<String> solution = linesOfLearner(exercise);
      if (lessons.stream().anyMatch(lesson -> hasHalfOf(lesson, solution))) {
        wordForWord.add(exercise.label());
      } else if (!exercise.lessonClasses().isEmpty() && !exercise.label().equals(WRITES_TESTS)) {
        inOtherWords.add(exercise.label());
      }
    }
    assertThat(listedAfter("word for word in a lesson")).hasSameElementsAs(wordForWord);
    assertThat(listedAfter("solves the task in other words")).hasSameElementsAs(inOtherWords);
  }

  private static boolean hasHalfOf(Set<String> lesson, List<String> solution) {
    long same = solution.stream().filter(lesson::contains).count();
    return same > 0 && 2 * same >= solution.size();
  }

  /** The exercises in the rest of the guide's sentence with these words. */
  private static List<String> listedAfter(String words) throws IOException {
    String guide = Files.readString(Path.of("../docs/INSTRUCTOR.md")).replaceAll("\\s+", " ");
    assertThat(guide).containsOnlyOnce(words);
    int start = guide.indexOf(words);
    String sentence = guide.substring(start, guide.indexOf(". ", start));
    return LABEL.matcher(sentence).results().map(MatchResult::group).toList();
  }

  private static List<String> linesOfLearner(Exercise exercise) throws IOException {
    String text =
        Files.readString(exercise.folder().resolve("solution/" + exercise.className() + ".java"));
    Stream<String> parts = exercise.isProject()
        ? Stream.of(text)
        : LEARNERS_PART.matcher(text).results().map(MatchResult::group);
    return parts.flatMap(ReadableSolutionsTest::linesOfCode).toList();
  }

  /** One set for each class. */
  private static List<Set<String>> linesOfLessons() throws IOException {
    List<Set<String>> lessons = new ArrayList<>();
    try (Stream<Path> modules = Files.walk(Path.of("../modules"), 2)) {
      for (Path main : modules
          .filter(it -> it.getParent().toString().matches(".*(concepts|extensions|studies)"))
          .map(it -> it.resolve("src/main"))
          .filter(Files::exists)
          .toList()) {
        try (Stream<Path> files = Files.walk(main)) {
          for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
            lessons.add(linesOfCode(Files.readString(file)).collect(Collectors.toSet()));
          }
        }
      }
    }
    return lessons;
  }

  private static Stream<String> linesOfCode(String text) {
    return text.lines()
        .map(line -> line.replaceFirst("//.*", "").strip())
        .filter(line -> line.length() >= MIN_LINE);
  }
}
