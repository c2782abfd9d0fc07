package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.internal.EarlierParts;
import dev.understudy.coach.internal.FailureText;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Plays the finale of an exercise with the learner's class. It records no progress. */
@Command(
    name = "live",
    description =
        "Plays a short story with your class on real event loops, and draws it. No points.",
    footer = "%nExit code: 0 it survived, 1 it did not, 2 wrong usage or input, 130 interrupted.")
final class LiveCommand implements Callable<Integer> {
  /** Longer than the waits of a story, which can say what they have waited for. */
  static final Duration LIMIT = Duration.ofMinutes(10);

  @Parameters(
      arity = "0..1",
      paramLabel = "NN|DIR",
      description = "the exercise; without it, the command names those that have a story")
  private String name;

  private final ExerciseDesk desk;
  private boolean hasTold;

  LiveCommand(ExerciseDesk desk) {
    this.desk = desk;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (name == null || !desk.named(name).hasFinaleSuite()) {
      throw new WrongInput((name == null ? "which exercise?" : noStory(desk.named(name)))
          + " These exercises have a story on event loops: "
          + desk.all().stream()
              .filter(Exercise::hasFinaleSuite)
              .map(Exercise::number)
              .collect(Collectors.joining(", ")));
    }
    return play(desk.named(name));
  }

  /** Returns the exit code. */
  private int play(Exercise exercise) throws InterruptedException {
    String text = exercise.learnersText();
    String watch = "./lab exercises watch " + exercise.argument();
    if (text.equals(exercise.stub())) {
      say(desk.shown(exercise.learnersFile()) + " is still as you got it. Complete it first: "
          + watch);
      return Exit.of(false);
    }
    say(exercise.name() + ": first a rehearsal in virtual time, then real event loops.\n");
    SuiteVerdict verdict = new Jobs(desk.interruption())
        .run(() -> desk.judge(
            Judge.telling(LIMIT, this::tell),
            exercise.only(Exercise.FINALE),
            EarlierParts.withoutFinal(exercise, text),
            Question.FIRST_FAILURE));
    if (!hasTold && !verdict.printed().isBlank()) {
      tell(verdict.printed()); // the output of a class whose story has not begun
    }
    savePictures(exercise, verdict);
    if (!verdict.passed()) {
      explain(verdict);
      say("\nThat costs no points. This tests your class rule by rule: " + watch);
      desk.unfinishedFoundation(exercise).ifPresent(this::say);
    } else {
      say((exercise.className().startsWith("Your") ? "" : "Your ") + exercise.className()
          + " survived this story on real event loops. That earns no points.");
      if (!desk.memory(exercise).passed().equals(Optional.of(text))) {
        say("One story misses most mistakes, so run the tests on this version too: " + watch);
      }
    }
    return Exit.of(verdict.passed());
  }

  private static String noStory(Exercise exercise) {
    return exercise.isProject()
        ? "./lab exercises run " + exercise.argument()
            + " runs a project in real time after a pass."
        : exercise.name() + " has no story.";
  }

  private void tell(String step) {
    hasTold = true;
    say(step.indent(2).replaceAll("(?m) +$", "").stripTrailing());
  }

  /** Saves the pictures of the story as far as it got, or else that of the failure. */
  private void savePictures(Exercise exercise, SuiteVerdict verdict) {
    List<String> pictures = verdict.pictures().isEmpty()
        ? verdict.firstFailure().flatMap(SuiteVerdict.Test::failure).stream()
            .map(SuiteVerdict.Failure::picture)
            .filter(picture -> !picture.isEmpty())
            .toList()
        : verdict.pictures();
    List<Path> files = desk.memory(exercise).rememberStory(pictures);
    if (!files.isEmpty()) {
      say(files.stream()
          .map(file -> "  picture  " + desk.shown(file) + "\n")
          .collect(Collectors.joining()));
    }
  }

  private void explain(SuiteVerdict verdict) {
    if (!verdict.problems().isEmpty()) {
      boolean hasErrors = verdict.problems().stream().anyMatch(FailureText::isCompileError);
      say(hasErrors ? "Your class does not compile:" : "The story could not be played:");
      verdict.problems().forEach(this::say);
    }
    for (SuiteVerdict.Test test : verdict.tests()) {
      test.failure()
          .ifPresent(failure -> say("It failed in " + test.moral()
              + (failure.place().isEmpty() ? "" : ", at " + failure.place()) + ":\n"
              + failure.text().indent(2).stripTrailing()));
    }
  }

  private void say(String text) {
    desk.console().answer(text);
  }
}
