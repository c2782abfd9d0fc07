package dev.understudy.coach.instructor;

import dev.understudy.coach.Bounded;
import dev.understudy.coach.Exercise;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prose that a person handed in for the teacher to read, such as the answer to the question that no
 * test asks.
 *
 * @param text empty for a file that was not read, such as a PDF
 */
public record WrittenAnswer(String file, Optional<String> text) {
  private static final int MAX_SHOWN = 50_000;
  private static final String TEXT = "md|markdown|txt|html?";
  private static final String DOCUMENT = TEXT + "|pdf|docx?|odt|rtf|pages|tex";
  private static final Pattern IS_TEXT = Pattern.compile("(?is).*\\.(" + TEXT + ")");
  private static final Pattern IS_DOCUMENT =
      Pattern.compile("(?is).*(?<!\\.java)\\.(" + DOCUMENT + ")");

  /** {@code pat.md} or {@code pat_answer.txt}. */
  private static final Pattern LOOSE =
      Pattern.compile("(?is)(.+?)([ _.-]+(answer|report)s?([ _.(-].*)?)?\\.(" + DOCUMENT + ")");

  /** Our own pages, and what a build writes, in a copy of the project. */
  private static final Pattern OURS =
      Pattern.compile("/(modules|notebooks|benchmarks|dist|target|\\.\\w+|exercises/src)/"
          + "|/docs/(?!(?i:answer|report))"
          + "|/[\\dp]\\d-[a-z0-9-]+/(hints|mutants|solution|stub)/"
          + "|/exercises/([^/]+/)?README\\.md$|/(CHANGELOG|CONTRIBUTING|SECURITY)\\.md$");

  private static final Pattern EXERCISE_FOLDER = Pattern.compile("/exercises/([^/]+)/");

  /** Those among the files of one person. Of a copy of the project, only these exercises count. */
  static List<WrittenAnswer> among(List<Upload> files, List<Exercise> exercises) {
    boolean isCopy = files.stream().anyMatch(file -> file.name().equals("exercise.json"));
    return files.stream()
        .filter(WrittenAnswer::mayBe)
        .filter(file -> !isCopy || isTheirsInACopy(file, exercises))
        .map(file ->
            new WrittenAnswer(file.shown(), file.text().map(text -> Bounded.text(text, MAX_SHOWN))))
        .toList();
  }

  private static boolean isTheirsInACopy(Upload file, List<Exercise> exercises) {
    Matcher folder = EXERCISE_FOLDER.matcher(file.shown());
    return folder.find()
        ? exercises.stream()
            .anyMatch(one -> one.folder().getFileName().toString().equals(folder.group(1)))
        : !file.name().equals("README.md");
  }

  /** Whether the path may be that of an answer that a page can show. */
  static boolean isWorthReading(Upload file) {
    return IS_TEXT.matcher(file.name()).matches() && mayBe(file);
  }

  /** The person after whom an answer outside of any folder is named. */
  static Optional<String> author(Upload file) {
    return Optional.of(LOOSE.matcher(file.name()))
        .filter(Matcher::matches)
        .map(name -> name.group(1));
  }

  /** The author, if the name also says that it is an answer: {@code notes.md} names nobody. */
  static Optional<String> statedAuthor(Upload file) {
    return Optional.of(LOOSE.matcher(file.name()))
        .filter(name -> name.matches() && name.group(2) != null)
        .map(name -> name.group(1));
  }

  static boolean isDocument(Upload file) {
    return IS_DOCUMENT.matcher(file.name()).matches();
  }

  private static boolean mayBe(Upload file) {
    return isDocument(file) && !OURS.matcher(file.shown()).find();
  }
}
