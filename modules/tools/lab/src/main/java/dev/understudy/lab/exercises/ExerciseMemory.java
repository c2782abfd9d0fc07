package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.lab.cli.AtomicFile;
import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The saved progress with an exercise.
 *
 * @param folder in the project's private folder
 */
record ExerciseMemory(Path folder, Exercise exercise) {
  /** The last solution that passed. */
  Optional<String> passed() {
    return read(passedFile());
  }

  void rememberPassed(String text) {
    AtomicFile.writePrivate(passedFile(), text);
  }

  /** Whose parts the last pass has run, and what was wrong with those of the learner. */
  String parts() {
    return read(folder.resolve("parts")).orElse("");
  }

  void rememberParts(String report) {
    AtomicFile.writePrivate(folder.resolve("parts"), report);
  }

  /** What failed when a later exercise tested this text: "" if nothing; empty if none has. */
  Optional<String> faultAsPart(String text) {
    return read(folder.resolve("as-a-part"))
        .map(kept -> kept.split("\n", 2))
        .filter(kept -> kept.length == 2 && kept[1].equals(text))
        .map(kept -> kept[0]);
  }

  /** The fault is one line. */
  void rememberFaultAsPart(String text, String fault) {
    AtomicFile.writePrivate(folder.resolve("as-a-part"), fault + "\n" + text);
  }

  /** The level of a project at which the learner works; beyond the last if all have passed. */
  int level() {
    return number(folder.resolve("level")).orElse(1);
  }

  /** The learner is at the first level that failed, or else beyond those that passed. */
  void rememberLevel(SuiteVerdict verdict) {
    int reached = verdict.tests().stream()
        .filter(test -> test.result() == SuiteVerdict.Result.PASSED)
        .mapToInt(test -> levelOf(test) + 1)
        .reduce(level(), Math::max);
    int level = verdict.firstFailure().map(ExerciseMemory::levelOf).orElse(reached);
    AtomicFile.writePrivate(folder.resolve("level"), level + "\n");
  }

  private static int levelOf(SuiteVerdict.Test test) {
    return Integer.parseInt("0" + test.group().replaceAll("\\D", ""));
  }

  /** The number of hints that were given. Each level of a project has its own. */
  int hintsGiven() {
    return number(hintsFile()).orElse(0);
  }

  void rememberHints(int given) {
    AtomicFile.writePrivate(hintsFile(), given + "\n");
  }

  /** The file for the picture of the last verdict; it is missing if that had none. */
  Path picture() {
    return folder.resolve("failure.svg");
  }

  /** Replaces the pictures of the last story on event loops, and returns the new files. */
  List<Path> rememberStory(List<String> pictures) {
    for (int old = 1; Files.exists(storyFile(old)); old++) {
      TemporaryFiles.delete(storyFile(old));
    }
    List<Path> files = new ArrayList<>();
    for (String picture : pictures) {
      Path file = storyFile(files.size() + 1);
      AtomicFile.writePrivate(file, picture);
      files.add(file);
    }
    return files;
  }

  private Path storyFile(int number) {
    return folder.resolve(number == 1 ? "live.svg" : "live-" + number + ".svg");
  }

  /** Saves a text in a new file, which no later call overwrites. */
  Path keepAside(String text) {
    for (int number = 1; ; number++) {
      Path file = folder.resolve(exercise.className() + "." + number + ".java");
      if (!Files.exists(file)) {
        AtomicFile.writePrivate(file, text);
        return file;
      }
    }
  }

  private Path passedFile() {
    return folder.resolve(exercise.className() + ".passed.java");
  }

  private Path hintsFile() {
    return folder.resolve(
        exercise.isProject() ? "hints-" + exercise.groups().get(0).name() : "hints");
  }

  private static Optional<Integer> number(Path file) {
    return read(file)
        .map(String::strip)
        .filter(text -> text.matches("[1-9]\\d?"))
        .map(Integer::parseInt);
  }

  private static Optional<String> read(Path file) {
    try {
      return Optional.of(Files.readString(file));
    } catch (IOException notThere) {
      return Optional.empty();
    }
  }
}
