package dev.understudy.coach;

import dev.understudy.coach.SuiteVerdict.Failure;
import dev.understudy.coach.SuiteVerdict.Test;
import dev.understudy.coach.internal.FailureText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes a verdict for the learner. The verdict comes last, so that it stays on the screen. */
public final class VerdictReport {
  private static final int MAX_ROWS = 14; // of 24; the commands that follow need the others
  private static final int COLUMNS = 80;
  private static final int MAX_HEADLINE = 300;

  private VerdictReport() {}

  /** The verdict without its picture, and without a line break at the end. */
  public static String of(Exercise exercise, SuiteVerdict verdict) {
    return printed(exercise, verdict)
        + (verdict.passed() ? passed(exercise, verdict) : notPassed(exercise, verdict));
  }

  /** The same for the verdict of {@link Judge#replay}, which earns no points. */
  public static String ofReplay(Exercise exercise, SuiteVerdict verdict) {
    return printed(exercise, verdict)
        + (verdict.passed()
            ? warnings(verdict.warnings()) + exercise.name() + ": this run keeps all promises"
                + (verdict.warnings().isEmpty() ? " now" : ", but see the warning above")
                + ". ./lab exercises run "
                + exercise.argument() + " plays all runs."
            : verdict
                .firstFailure()
                .map(test -> ending(exercise, verdict, "this run fails:"))
                .orElseGet(() -> notPassed(exercise, verdict)));
  }

  private static String printed(Exercise exercise, SuiteVerdict verdict) {
    return section(
        Catalogue.writesTests(exercise) ? "what your tests caught and printed:" : "it printed:",
        verdict.printed());
  }

  private static String passed(Exercise exercise, SuiteVerdict verdict) {
    return exercise.isProject()
        ? levels(verdict) + exercise.name() + ": " + earned(exercise, verdict)
        : exercise.name() + ": passed, all " + verdict.tests().size() + " tests.";
  }

  private static String notPassed(Exercise exercise, SuiteVerdict verdict) {
    if (verdict.firstFailure().isEmpty()) {
      String problems = String.join("\n", verdict.problems());
      if (verdict.problems().size() > 1 && rows(problems) > MAX_ROWS) {
        problems += "\n\nBegin with the first, which may cause the others:\n"
            + verdict.problems().get(0);
      }
      return warnings(verdict.warnings()) + problems + "\n" + exercise.name() + ": not passed, "
          + many(verdict.problems().size(), "problem") + ".";
    }
    return exercise.isProject()
        ? levels(verdict)
            + ending(exercise, verdict, earned(exercise, verdict) + " This level failed:")
        : ending(exercise, verdict, whichTestFailed(verdict));
  }

  private static String whichTestFailed(SuiteVerdict verdict) {
    int number = verdict.tests().indexOf(verdict.firstFailure().orElseThrow()) + 1;
    return "test " + number + " of " + verdict.tests().size() + " failed:";
  }

  static String warnings(List<String> warnings) {
    return section("warning:", String.join("\n", warnings));
  }

  static String events(Failure failure) {
    return section(
        "what led to it (a <- b: a receives from b; x: lost; ~: after omitted events)",
        failure.lastEvents());
  }

  /** The events, the story, and then the broken promise. One that is too long is told in full before. */
  private static String ending(Exercise exercise, SuiteVerdict verdict, String score) {
    Test test = verdict.firstFailure().orElseThrow();
    String warnings = warnings(verdict.warnings());
    String events = events(test.failure().orElseThrow());
    String text = FailureText.plain(test.failure().orElseThrow().text());
    String promise = FailureText.promise(text);
    String head = exercise.name() + ": " + score + "\n\n";
    String ending = head + indented(failure(exercise, test, promise));
    if (rows(ending) <= MAX_ROWS) {
      String story = text.substring(0, text.length() - promise.length());
      return events + (story.isEmpty() ? "" : story.strip() + "\n\n") + warnings + ending;
    }
    String headline = Bounded.text(promise.split("\\R", 2)[0].replace('\t', ' '), MAX_HEADLINE);
    return events + text + "\n\n" + warnings + head
        + indented(failure(exercise, test, headline + "\n(details above)"));
  }

  /** The rows that a terminal needs at most. Bytes are counted, since some characters are wide. */
  private static int rows(String text) {
    return text.replace("\t", " ".repeat(8))
        .lines()
        .mapToInt(line -> 1 + line.getBytes(StandardCharsets.UTF_8).length / COLUMNS)
        .sum();
  }

  private static String section(String title, String text) {
    return text.isBlank() ? "" : title + "\n" + indented(text.stripTrailing()) + "\n\n";
  }

  /** A line for each level that ran. */
  private static String levels(SuiteVerdict verdict) {
    return verdict.tests().stream()
        .filter(test -> test.result() != SuiteVerdict.Result.NOT_RUN)
        .map(test -> (test.failure().isEmpty() ? "passed  " : "FAILED  ") + test.moral() + "\n")
        .collect(Collectors.joining("", "", "\n"));
  }

  private static String earned(Exercise project, SuiteVerdict verdict) {
    int points = project.groups().stream()
        .filter(verdict::hasEarned)
        .mapToInt(Exercise.Group::points)
        .sum();
    return points + " of " + project.points() + " points"
        + (project.groups().size() == 1 ? " for this level." : ".");
  }

  /** The moral of a failed test, the reason, and the command that reproduces it. */
  static String failure(Exercise exercise, Test test, String reason) {
    Failure failure = test.failure().orElseThrow();
    StringBuilder text = new StringBuilder(test.moral()).append("\n\n").append(reason);
    if (!failure.place().isEmpty()) {
      text.append("\nat ").append(failure.place());
    }
    replay(exercise, test).ifPresent(command -> text.append("\n\nreplay   ").append(command));
    return text.toString();
  }

  /** The command that plays the run of a failed test once; empty if the failure names none. */
  public static Optional<String> replay(Exercise exercise, Test test) {
    return test.failure()
        .filter(failure -> !failure.run().isEmpty())
        .map(failure -> replay(exercise.argument(), failure));
  }

  static String replay(String exercise, Failure failure) {
    return "./lab exercises run " + exercise + " --replay " + failure.run();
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
