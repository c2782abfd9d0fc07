package dev.understudy.coach.instructor;

import dev.understudy.coach.Exercise;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Which of a person's files counts for an exercise. Names decide, and never times, because copying
 * and unpacking change those.
 */
final class FileChoice {
  private final Exercise exercise;
  private final String person;
  private final String stub;
  private final List<Upload> unopened;

  /** The file that counts comes first. */
  private final Comparator<Upload> order;

  private final List<Upload> candidates;

  FileChoice(Exercise exercise, String person, List<Upload> files) {
    this.exercise = exercise;
    this.person = person;
    stub = withoutBlanks(exercise.stub());
    List<Upload> own = files.stream().filter(Upload::isOwnWork).toList();
    unopened = own.stream().filter(Upload::mayHideSources).toList();
    order = Comparator.comparing(this::isChanged)
        .thenComparing(this::isInYours)
        .thenComparing(this::hasExactName)
        .thenComparingLong(Upload::zipNumber)
        .thenComparingInt(file -> -file.path().size())
        .thenComparingLong(file -> file.number(exercise))
        .thenComparingLong(Upload::canvasNumber)
        .reversed();
    candidates = own.stream()
        .filter(file -> file.isFor(exercise))
        .sorted(order.thenComparing(Upload::shown))
        .toList();
  }

  /** The file to grade. Empty if there is none, or if there is a {@link #doubt}. */
  Optional<Upload> file() {
    return doubt().isPresent() ? Optional.empty() : candidates.stream().findFirst();
  }

  /** The other files for the exercise, which lose to that one. */
  List<Upload> passedOver() {
    return file().isEmpty() ? List.of() : candidates.subList(1, candidates.size());
  }

  /** Why no mark can be given: the file that counts was not read, or it is unknown which one does. */
  Optional<String> doubt() {
    List<Upload> best = candidates.stream()
        .filter(file -> order.compare(file, candidates.getFirst()) == 0)
        .toList();
    return best.stream()
        .filter(file -> file.text().isEmpty())
        .findFirst()
        .or(() -> unopened.stream().filter(this::mayHideABetterFile).findFirst())
        .map(Upload::withProblem)
        .or(() -> rivalry(best));
  }

  private Optional<String> rivalry(List<Upload> best) {
    return best.stream()
        .filter(file -> isChanged(file) && !code(file).equals(code(best.getFirst())))
        .findFirst()
        .map(rival -> best.getFirst().shown() + " and " + rival.shown()
            + " differ, and their names do not say which counts: remove one, and grade again");
  }

  private boolean mayHideABetterFile(Upload closed) {
    if (candidates.isEmpty()) {
      return true;
    }
    Upload found = candidates.getFirst();
    boolean isFinal = isInYours(found) || (isChanged(found) && hasExactName(found));
    return !isFinal || closed.zipNumber() > found.zipNumber();
  }

  /** A file that was not read may be the person's work, so it counts as changed. */
  private boolean isChanged(Upload file) {
    return file.text()
        .map(text -> !text.isBlank() && !withoutBlanks(text).equals(stub))
        .orElse(true);
  }

  private boolean isInYours(Upload file) {
    return file.shown().endsWith("/yours/" + exercise.className() + ".java");
  }

  private boolean hasExactName(Upload file) {
    return file.hasExactName(exercise, person);
  }

  private static String code(Upload file) {
    return SourceText.code(file.text().orElseThrow());
  }

  private static String withoutBlanks(String text) {
    return text.replaceAll("\\s", "");
  }
}
