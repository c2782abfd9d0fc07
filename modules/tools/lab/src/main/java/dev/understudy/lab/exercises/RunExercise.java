package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.Verdict;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.SeedConverter;
import dev.understudy.lab.cli.WrongInput;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Judges the learner's solution, up to the first failed test. */
@Command(
    name = "run",
    description = "Judges what you have written, and stops at the first thing that is wrong.",
    footer = {"", "Exit code: 0 passed, 1 not passed, 2 wrong usage or input, 130 interrupted."})
final class RunExercise implements Callable<Integer> {
  @Parameters(arity = "0..1", paramLabel = "NN", description = "the exercise")
  private String name;

  @Option(
      names = "--seed",
      paramLabel = "S",
      converter = SeedConverter.class,
      description = "run every test with this seed alone: replays a failure")
  private Long seed;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "the time limit for all tests together, or for each run of a project; ${DEFAULT-VALUE} unless given")
  private long timeoutSeconds;

  @Option(names = "--level", paramLabel = "N", description = "judge only this level of a project")
  private Integer level;

  private final ExerciseDesk desk;
  private final Finale finale;

  RunExercise(ExerciseDesk desk, Finale finale) {
    this.desk = desk;
    this.finale = finale;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (timeoutSeconds < 1 || timeoutSeconds > 3600) {
      throw new WrongInput("--timeout " + timeoutSeconds + ": give 1 to 3600 seconds");
    }
    Exercise exercise = desk.named(name, level);
    String text = exercise.learnersText();
    Question question = seed == null
        ? Question.FIRST_FAILURE
        : new Question(List.of(seed), Question.FIRST_FAILURE.stopsAtFirst());
    Judge judge = new Judge(Duration.ofSeconds(timeoutSeconds));
    Verdict verdict =
        new Jobs(desk.interruption()).run(() -> desk.judge(judge, exercise, text, question));
    desk.announce(exercise, text, verdict);
    if (verdict.passed() && desk.isWholeProject(exercise) && seed == null) {
      return Exit.of(finale.play(judge, exercise, text));
    }
    return Exit.of(verdict.passed());
  }
}
