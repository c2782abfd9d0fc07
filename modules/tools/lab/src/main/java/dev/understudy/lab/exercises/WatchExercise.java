package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.Saves;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.lab.cli.Browser;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Jobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Judges the solution whenever the learner saves it. */
@Command(
    name = "watch",
    description = {
      "Judges what you have written whenever you save it; Ctrl-C ends that.",
      "Without a number: the first exercise that you have not passed, then the next.",
      "Keys in a terminal: h hint, l list (arrows and Enter choose), n next, p picture, q quit."
    })
final class WatchExercise implements Callable<Integer> {
  private static final String KEYS = "h hint   l list   n next   p picture   q quit";
  private static final Pattern WRITTEN = Pattern.compile(
      "(?s)\n## (A question that no test asks|The design report)(?:(?<=asks).*?\\*\\*(.*?)\\*\\*)?");

  private record Judged(String text, SuiteVerdict verdict) {}

  @Parameters(arity = "0..1", paramLabel = "NN|DIR", description = "the exercise")
  private String name;

  @Option(names = "--level", paramLabel = "N", description = "judge only this level of a project")
  private Integer level;

  private ExerciseDesk desk;
  private Terminal terminal;
  private int cursor = -1; // in the list of all exercises, while that is on the screen
  private String lastPass = ""; // repeated below the next verdict, which pushes it off the screen

  WatchExercise(ExerciseDesk desk) {
    this.desk = desk;
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    Exercise exercise = name == null ? desk.current() : desk.named(name);
    exercise = level == null ? exercise : exercise.level(level);
    try (Terminal opened = new Terminal(desk)) {
      terminal = opened;
      desk = new ExerciseDesk(
          desk.project(), opened.wrapping(), desk.interruption(), desk.environment());
      for (Optional<Exercise> next = Optional.of(exercise); next.isPresent(); ) {
        next = watch(next.get());
      }
    }
    return Exit.HOLDS;
  }

  /** Returns the exercise to watch next; none if the learner quits or has passed them all. */
  private Optional<Exercise> watch(Exercise exercise) throws InterruptedException, IOException {
    boolean movesOn = name == null && desk.memory(exercise).passed().isEmpty();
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
    try {
      Saves saves = Saves.of(exercise);
      desk.console().tell("watching " + desk.shown(exercise.learnersFile()) + "; Ctrl-C ends that");
      Future<Judged> running = null;
      for (long tick = 0; true; tick++) {
        int key = terminal.key();
        if (key == 'q') {
          return Optional.empty();
        } else if (key == 'n' && after(exercise).isPresent()) {
          return after(exercise);
        } else if (key == '\n' && cursor >= 0) {
          return Optional.of(desk.all().get(cursor));
        } else if (key >= 0) {
          handleKey(key, exercise);
        } else if (saves.hasChanged()) {
          cursor = -1;
          if (running != null) {
            running.cancel(true); // the previous version no longer matters
          }
          if (lastPass.isEmpty()) {
            terminal.clear();
          }
          running = pool.submit(() -> judge(judge, exercise));
        } else if (running != null && running.isDone()) {
          announce(exercise, running);
          if (movesOn && desk.memory(exercise).passed().isPresent()) {
            lastPass = exercise.label() + " has passed. " + writtenQuestion(exercise) + "\n"
                + desk.offerOfStory(exercise).map(offer -> offer + "\n").orElse("");
            if (after(exercise).isEmpty()) {
              desk.console().answer("You have passed them all.");
            }
            return after(exercise);
          }
          showPlace(exercise);
          running = null;
          judge.prepare();
        }
        String working = "judging " + exercise.label() + " " + ".".repeat((int) (tick / 8 % 4));
        String keys = cursor < 0 ? KEYS : "arrows and Enter choose   " + KEYS;
        terminal.status(running == null ? keys : working);
      }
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
      SuiteVerdict verdict = done.get().verdict();
      desk.announce(exercise, done.get().text(), verdict, () -> after(exercise));
      if (verdict.passed() && !writtenQuestion(exercise).isEmpty()) {
        desk.console().answer(writtenQuestion(exercise));
      }
      if (verdict.passed() && desk.isWholeProject(exercise)) {
        desk.console()
            .answer("./lab exercises run " + exercise.argument()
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

  /** Where the exercise's page asks for a written answer, and what it asks; "" if it does not. */
  private String writtenQuestion(Exercise exercise) {
    Path page = exercise.folder().resolve("README.md");
    Matcher found = WRITTEN.matcher(Files.exists(page) ? Exercise.textOf(page) : "");
    return found.find()
        ? "To answer in writing: \"" + found.group(1) + "\" in " + desk.shown(page)
            + (found.group(2) == null ? "" : "\n  " + found.group(2).replaceAll("\\s+", " "))
        : "";
  }

  /** The next exercise that has not passed. Those that were skipped come after the last one. */
  private Optional<Exercise> after(Exercise exercise) {
    return desk.all().stream()
        .skip(place(exercise) + 1L)
        .filter(later -> desk.memory(later).passed().isEmpty())
        .findFirst()
        .or(desk::firstNotPassed);
  }

  private int place(Exercise exercise) {
    return desk.all().stream().map(Exercise::folder).toList().indexOf(exercise.folder());
  }

  private void handleKey(int key, Exercise exercise) {
    if (key == 'l') {
      showList(Math.max(0, place(exercise)));
    } else if (cursor >= 0 && "AkBj".indexOf(key) >= 0) { // the arrow keys send ESC [ A and ESC [ B
      int step = key == 'A' || key == 'k' ? -1 : 1;
      showList(Math.floorMod(cursor + step, desk.all().size()));
    } else if (key == 'h' || key == 'p') {
      terminal.status("");
      desk.console().answer("");
      if (key == 'h') {
        giveHint(exercise);
      } else {
        openPicture(desk.memory(exercise).picture());
      }
    }
  }

  private void giveHint(Exercise exercise) {
    try {
      new HintCommand(desk).give(exercise);
    } catch (ExerciseException missing) {
      desk.console().answer(missing.getMessage());
    }
  }

  /** Shows as many exercises as fit on a screen of 24 rows, and marks one. */
  private void showList(int marked) {
    cursor = marked;
    terminal.clear();
    desk.all().stream().skip(Math.max(0, marked - 14)).limit(20).forEach(one -> {
      String progress = new ExercisesCommand(desk).progress(one);
      String mark = place(one) == marked ? ">" : " ";
      desk.console().answer("%s %-46s %s".formatted(mark, one.name(), progress));
    });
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
