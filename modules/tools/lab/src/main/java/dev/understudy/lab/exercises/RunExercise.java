package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.VerdictReport;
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
  @Parameters(arity = "0..1", paramLabel = "NN|DIR", description = "the exercise")
  private String name;

  @Option(
      names = "--seed",
      paramLabel = "S",
      converter = SeedConverter.class,
      description = "run every test with this seed alone; a pass is not recorded")
  private Long seed;

  @Option(
      names = "--replay",
      paramLabel = "RUN",
      description = "play only the run of a report, once; the report gives this line")
  private String run;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "the time limit for all tests together; ${DEFAULT-VALUE} unless given. Each run of a project gets ten times as much")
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
    Duration limit = Duration.ofSeconds(timeoutSeconds);
    boolean hasParts = new PartsDesk(desk, exercise).hasParts(); // their tests need no new JVM
    try (Judge judge = hasParts ? Judge.forWatching(limit) : new Judge(limit)) {
      return judge(judge, exercise);
    }
  }

  private int judge(Judge judge, Exercise exercise) throws InterruptedException {
    String text = exercise.learnersText();
    Question question = seed == null
        ? Question.FIRST_FAILURE
        : new Question(List.of(seed), Question.FIRST_FAILURE.stopsAtFirst());
    if (run != null) {
      return replay(judge, exercise, text);
    }
    SuiteVerdict verdict =
        new Jobs(desk.interruption()).run(() -> desk.judge(judge, exercise, text, question));
    if (verdict.passed() && seed != null) { // a wrong class may pass with one seed
      String parts = new PartsDesk(desk, exercise).report(verdict);
      desk.console()
          .answer(VerdictReport.of(exercise, verdict) + parts + desk.aids(exercise, verdict)
              + "\nOnly the seed "
              + seed + " was played, so no progress is recorded. ./lab exercises run "
              + exercise.argument() + " plays all runs.");
      return Exit.HOLDS;
    }
    desk.announce(exercise, text, verdict);
    if (verdict.passed() && desk.isWholeProject(exercise)) {
      return Exit.of(finale.play(judge, exercise, text));
    }
    return Exit.of(verdict.passed());
  }

  /** One run that passes is no pass of the exercise, so no progress is recorded. */
  private int replay(Judge judge, Exercise exercise, String text) throws InterruptedException {
    if (seed != null || level != null) {
      throw new WrongInput("--replay names its seed and level itself: give it alone");
    }
    String file = desk.shown(exercise.learnersFile());
    SuiteVerdict verdict =
        new Jobs(desk.interruption()).run(() -> judge.replay(exercise, text, file, run));
    desk.console().answer(VerdictReport.ofReplay(exercise, verdict) + desk.aids(exercise, verdict));
    return Exit.of(verdict.passed());
  }
}
