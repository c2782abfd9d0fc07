package dev.understudy.coach;

import dev.understudy.coach.Verdict.Failure;
import dev.understudy.coach.Verdict.Test;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes a verdict for the learner. */
public final class Report {
  private Report() {}

  /** The verdict without its picture, and without a line break at the end. */
  public static String of(Exercise exercise, Verdict verdict) {
    String text = verdict.passed() ? passed(exercise, verdict) : notPassed(exercise, verdict);
    return verdict.printed().isBlank()
        ? text
        : text + "\n\nit printed:\n" + indented(verdict.printed().strip());
  }

  private static String passed(Exercise exercise, Verdict verdict) {
    return exercise.isProject()
        ? levels(verdict) + exercise.name() + ": " + earned(exercise, verdict)
        : exercise.name() + ": passed, all " + verdict.tests().size() + " tests.";
  }

  private static String notPassed(Exercise exercise, Verdict verdict) {
    if (verdict.firstFailure().isEmpty()) {
      return String.join("\n", verdict.problems()) + "\n" + exercise.name() + ": not passed, "
          + many(verdict.problems().size(), "problem") + ".";
    }
    Test test = verdict.firstFailure().get();
    if (exercise.isProject()) {
      return levels(verdict) + exercise.name() + ": " + earned(exercise, verdict)
          + " This level failed:\n\n" + indented(failure(exercise, test));
    }
    return exercise.name() + ": " + verdict.passes() + " of " + verdict.tests().size()
        + " tests passed, then this one did not:\n\n" + indented(failure(exercise, test));
  }

  /** A line for each level that ran. */
  private static String levels(Verdict verdict) {
    return verdict.tests().stream()
        .filter(test -> test.result() != Verdict.Result.NOT_RUN)
        .map(test -> (test.failure().isEmpty() ? "passed  " : "FAILED  ") + test.moral() + "\n")
        .collect(Collectors.joining("", "", "\n"));
  }

  private static String earned(Exercise project, Verdict verdict) {
    int points = project.groups().stream()
        .filter(verdict::hasEarned)
        .mapToInt(Exercise.Group::points)
        .sum();
    return points + " of " + project.points() + " points"
        + (project.groups().size() == 1 ? " for this level." : ".");
  }

  /** The moral of a failed test, the reason, and the command that reproduces it. */
  static String failure(Exercise exercise, Test test) {
    Failure failure = test.failure().orElseThrow();
    StringBuilder text = new StringBuilder(test.moral()).append("\n\n").append(failure.text());
    if (!failure.place().isEmpty()) {
      text.append("\nat ").append(failure.place());
    }
    if (!failure.lastEvents().isEmpty() && !exercise.isProject()) { // its evidence is in the text
      text.append("\n\nthe last events were\n").append(failure.lastEvents());
    }
    replay(exercise, test).ifPresent(command -> text.append("\n\nreplay   ").append(command));
    return text.toString();
  }

  /** The command that reproduces a failure. */
  public static String replay(Exercise exercise, long seed) {
    return "./lab exercises run " + exercise.number() + " --seed " + seed;
  }

  /** The same for a failed test, with its level in a project; empty if it names no seed. */
  public static Optional<String> replay(Exercise exercise, Test test) {
    String level = exercise.isProject() ? test.group().replace("level", " --level ") : "";
    return test.failure().flatMap(Failure::seed).map(seed -> replay(exercise, seed) + level);
  }

  private static String many(int number, String word) {
    return number + " " + word + (number == 1 ? "" : "s");
  }

  private static String indented(String text) {
    List<String> lines = text.lines().toList();
    return lines.stream()
        .map(line -> line.isEmpty() ? "" : "  " + line)
        .collect(Collectors.joining("\n"));
  }
}
