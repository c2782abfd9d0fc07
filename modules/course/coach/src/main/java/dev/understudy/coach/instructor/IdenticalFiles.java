package dev.understudy.coach.instructor;

import dev.understudy.coach.Exercise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * People whose graded files for an exercise differ only in white space and comments.
 *
 * @param exercise its id
 */
public record IdenticalFiles(String exercise, List<String> names) {
  /** Leaves out files in which nobody has written any code: empty ones, and the stub. */
  static List<IdenticalFiles> among(List<Submission> people, Exercise exercise) {
    Map<String, List<String>> byCode = new LinkedHashMap<>();
    for (Submission person : people) {
      person
          .choice(exercise)
          .file()
          .flatMap(Upload::text)
          .map(SourceText::code)
          .ifPresent(
              code -> byCode.computeIfAbsent(code, first -> new ArrayList<>()).add(person.name()));
    }
    byCode.remove("");
    byCode.remove(SourceText.code(exercise.stub()));
    return byCode.values().stream()
        .filter(names -> names.size() > 1)
        .map(names -> new IdenticalFiles(exercise.id(), List.copyOf(names)))
        .toList();
  }
}
