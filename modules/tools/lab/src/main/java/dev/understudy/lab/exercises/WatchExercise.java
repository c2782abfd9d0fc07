package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.Saves;
import dev.understudy.coach.Verdict;
import dev.understudy.lab.cli.Browser;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Jobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Judges the solution whenever the learner saves it. */
@Command(
    name = "watch",
    description = {
      "Judges what you have written whenever you save it; Ctrl-C ends that.",
      "Without a number: the first exercise that you have not passed, then the next.",
      "Keys in a terminal: h hint, l list, p picture, q quit."
    })
final class WatchExercise implements Callable<Integer> {
  private static final String KEYS = "h hint   l list   p picture   q quit";

  private record Judged(String text, Verdict verdict) {}

  @Parameters(arity = "0..1", paramLabel = "NN", description = "the exercise")
  private String name;

  @Option(names = "--level", paramLabel = "N", description = "judge only this level of a project")
  private Integer level;

  private final ExerciseDesk desk;
  private Terminal terminal;
  private String lastPass = ""; // repeated below the next verdict, which pushes it off the screen

  WatchExercise(ExerciseDesk desk) {
    this.desk = desk;
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    Exercise exercise = desk.named(name == null ? desk.current().id() : name, level);
    try (Terminal opened = new Terminal(desk)) {
      terminal = opened;
      while (watch(exercise)) {
        if (desk.firstNotPassed().isEmpty()) {
          desk.console().answer("You have passed them all.");
          break;
        }
        lastPass = exercise.label() + " has passed. ";
        exercise = desk.current();
      }
    }
    return Exit.HOLDS;
  }

  /** Returns true to move on to the next exercise, and false if the learner quits. */
  private boolean watch(Exercise exercise) throws InterruptedException, IOException {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    Judge judge = Judge.forWatching(Judge.DEFAULT_LIMIT);
    Runnable stop = () -> {
      Jobs.stop(pool);
      judge.close();
    };
    Thread watching = Thread.currentThread();
    Interruption.Duty duty = desk.interruption().duty(() -> {
      watching.interrupt();
      stop.run();
    });
    try (Saves saves = Saves.of(exercise)) {
      desk.console().tell("watching " + desk.shown(exercise.learnersFile()) + "; Ctrl-C ends that");
      Future<Judged> running = null;
      for (long tick = 0; handleKey(exercise); tick++) {
        if (saves.hasChanged()) {
          if (running != null) {
            running.cancel(true); // the previous version no longer matters
          }
          if (lastPass.isEmpty()) {
            terminal.clear();
          }
          running = pool.submit(() -> judge(judge, exercise));
        } else if (running != null && running.isDone()) {
          announce(exercise, running);
          if (name == null && desk.memory(exercise).passed().isPresent()) {
            return true;
          }
          showPlace(exercise);
          running = null;
          judge.prepare();
        }
        String working = "judging " + exercise.label() + " " + ".".repeat((int) (tick / 8 % 4));
        terminal.status(running == null ? KEYS : working);
      }
      return false;
    } finally {
      stop.run();
      duty.done();
    }
  }

  private Judged judge(Judge judge, Exercise exercise) throws InterruptedException {
    String text = exercise.learnersText();
    return new Judged(text, desk.judge(judge, exercise, text, Question.FIRST_FAILURE));
  }

  private void announce(Exercise exercise, Future<Judged> done) throws InterruptedException {
    terminal.status("");
    try {
      Verdict verdict = done.get().verdict();
      desk.announce(exercise, done.get().text(), verdict);
      if (verdict.passed() && desk.isWholeProject(exercise)) {
        desk.console()
            .answer("./lab exercises run " + exercise.number()
                + " shows your scorecard, and runs your class for real.");
      }
    } catch (ExecutionException failure) {
      desk.interruption().check();
      if (!(failure.getCause() instanceof ExerciseException problem)) {
        throw new IllegalStateException(failure);
      }
      desk.console().answer(problem.getMessage());
    }
  }

  private void showPlace(Exercise exercise) {
    if (terminal.isOpen()) {
      desk.console()
          .answer(lastPass + "Your task: " + desk.shown(exercise.folder()) + "/README.md\n"
              + "Edit and save " + desk.shown(exercise.learnersFile()));
    }
    lastPass = "";
  }

  /** Returns false if the learner quits. */
  private boolean handleKey(Exercise exercise) throws IOException {
    int key = terminal.key();
    if ("hlp".indexOf(key) >= 0) {
      terminal.status("");
      desk.console().answer("");
      switch (key) {
        case 'h' -> new HintCommand(desk).give(exercise);
        case 'l' -> new ExercisesCommand(desk).list(around(exercise));
        default -> openPicture(desk.memory(exercise).picture());
      }
    }
    return key != 'q';
  }

  /** As many exercises as fit on a screen of 24 rows. */
  private List<Exercise> around(Exercise exercise) {
    int place = desk.all().stream().map(Exercise::id).toList().indexOf(exercise.id());
    return desk.all().stream().skip(Math.max(0, place - 14)).limit(18).toList();
  }

  private void openPicture(Path picture) {
    if (Files.exists(picture)) {
      desk.console().answer("If no window opens, open this file: " + desk.shown(picture));
      Browser.open(picture.toUri());
    } else {
      desk.console().answer("This verdict has no picture.");
    }
  }
}
