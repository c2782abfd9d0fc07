package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.Saves;
import dev.understudy.coach.Verdict;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.WrongInput;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Judges the solution whenever the learner saves it, until it is interrupted. */
@Command(
    name = "watch",
    description = {
      "Judges what you have written whenever you save it; Ctrl-C ends that.",
      "Without a number: the first exercise that you have not passed."
    })
final class WatchExercise implements Callable<Integer> {
  @Parameters(arity = "0..1", paramLabel = "NN", description = "the exercise")
  private String name;

  @Option(names = "--level", paramLabel = "N", description = "judge only this level of a project")
  private Integer level;

  private final ExerciseDesk desk;

  WatchExercise(ExerciseDesk desk) {
    this.desk = desk;
  }

  @Override
  public Integer call() throws InterruptedException {
    Exercise exercise = desk.named(name == null ? firstNotPassed().id() : name, level);
    ExecutorService pool = Executors.newSingleThreadExecutor();
    Thread watching = Thread.currentThread();
    Interruption.Duty duty = desk.interruption().duty(() -> {
      watching.interrupt();
      Jobs.stop(pool);
    });
    try (Judge judge = Judge.forWatching(Judge.DEFAULT_LIMIT);
        Saves saves = Saves.of(exercise)) {
      desk.console().tell("watching " + desk.shown(exercise.learnersFile()) + "; Ctrl-C ends that");
      Future<?> running = null;
      while (true) {
        String text = saves.next();
        if (running != null) {
          running.cancel(true); // the previous version no longer matters
        }
        running = pool.submit(() -> judge(judge, exercise, text));
      }
    } finally {
      Jobs.stop(pool);
      duty.done();
    }
  }

  private void judge(Judge judge, Exercise exercise, String text) {
    try {
      Verdict verdict = desk.judge(judge, exercise, text, Question.FIRST_FAILURE);
      desk.announce(exercise, text, verdict);
      if (verdict.passed() && desk.isWholeProject(exercise)) {
        desk.console()
            .answer("./lab exercises run " + exercise.number()
                + " shows your scorecard, and runs your class for real.");
      }
      judge.prepare();
    } catch (ExerciseException problem) {
      desk.console().answer(problem.getMessage());
    } catch (InterruptedException savedAgain) {
      Thread.currentThread().interrupt();
    }
  }

  private Exercise firstNotPassed() {
    List<Exercise> all = desk.all();
    return all.stream()
        .filter(exercise -> desk.memory(exercise).passed().isEmpty())
        .findFirst()
        .orElseThrow(() -> new WrongInput("you have passed them all; name one to watch it"));
  }
}
