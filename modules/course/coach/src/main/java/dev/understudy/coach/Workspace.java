package dev.understudy.coach;

import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The learner's source as a suite finds it under Maven or in an IDE, which run it in the folder of
 * its exercise.
 *
 * @param exercise empty if the suite runs elsewhere
 */
record Workspace(Optional<Exercise> exercise) {
  static Workspace of(Class<?> suite) {
    return new Workspace(Optional.of(Path.of("").toAbsolutePath())
        .filter(folder -> Files.exists(folder.resolve("exercise.json")))
        .map(Catalogue::read)
        .filter(found -> found.fullTrialName().equals(suite.getName())));
  }

  Origin origin() {
    return exercise.map(its -> Origin.of(its, its.learnersText())).orElse(Origin.WITHOUT_SOURCE);
  }

  /** What {@code ./lab} would refuse, and what may keep a run from repeating. */
  List<String> warnings() {
    return exercise
        .filter(any -> ToolProvider.getSystemJavaCompiler() != null)
        .map(Workspace::warnings)
        .orElse(List.of());
  }

  private static List<String> warnings(Exercise exercise) {
    try {
      Path classes = Files.createTempDirectory("understudy-warnings");
      try {
        Compilation compilation = Compilation.of(
            exercise, exercise.learnersText(), exercise.className() + ".java", classes);
        return Stream.concat(compilation.problems().stream(), compilation.warnings().stream())
            .toList();
      } finally {
        TemporaryFiles.delete(classes);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
