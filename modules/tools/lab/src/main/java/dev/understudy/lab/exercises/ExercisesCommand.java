package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.lab.cli.ExerciseNames;
import dev.understudy.lab.cli.Exit;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Lists the exercises. Its subcommands judge solutions, give hints and grade. */
@Command(
    name = "exercises",
    description = {
      "Lists the exercises and how far you are with each.",
      "",
      "You write in exercises/NN-name/yours. An exercise is named by its number (05), its name or its folder."
    },
    footer = {"", "Exit code: 0 passed, 1 not passed, 2 wrong usage or input, 130 interrupted."})
public final class ExercisesCommand implements Callable<Integer> {
  private final ExerciseDesk desk;

  ExercisesCommand(ExerciseDesk desk) {
    this.desk = desk;
  }

  /** Runs the store in a source file as processes, whose data are in a new folder. */
  @FunctionalInterface
  public interface Tour {
    /** Returns when the processes have ended. */
    void run(Path source, Path data) throws InterruptedException;
  }

  /** The command with its subcommands. */
  public static CommandLine over(ExerciseDesk desk, Tour tour) {
    CommandLine line = new CommandLine(new ExercisesCommand(desk));
    line.getCommandSpec().preprocessor((arguments, command, option, info) -> {
      if (!arguments.isEmpty() && isExercise(arguments.peek())) {
        arguments.push("run"); // "exercises 01" is short for "exercises run 01"
      }
      return false;
    });
    return line.addSubcommand(new ListOf(new ExercisesCommand(desk)))
        .addSubcommand(new RunExercise(desk, new Finale(desk, tour)))
        .addSubcommand(new WatchExercise(desk))
        .addSubcommand(new LiveCommand(desk))
        .addSubcommand(new HintCommand(desk))
        .addSubcommand(new ResetCommand(desk))
        .addSubcommand(new SolutionCommand(desk))
        .addSubcommand(new GradeCommand(desk))
        .addSubcommand(new CheckCommand(desk))
        .addSubcommand(new StudentEditionCommand(desk));
  }

  private static boolean isExercise(String argument) {
    return argument.matches("[eEpP]?\\d.*") || ExerciseNames.isPath(argument);
  }

  /** The same as a subcommand. */
  @Command(name = "list", description = "Lists the exercises and how far you are with each.")
  private record ListOf(ExercisesCommand exercises) implements Callable<Integer> {
    @Override
    public Integer call() {
      return exercises.call();
    }
  }

  @Override
  public Integer call() {
    List<Exercise> all = desk.all();
    for (Exercise exercise : all) {
      desk.console()
          .answer(String.format(
              Locale.ROOT,
              "%-31s %3d min  %-12s %s",
              exercise.id(),
              exercise.minutes(),
              progress(exercise),
              exercise.title()));
    }
    long passed =
        all.stream().filter(one -> desk.memory(one).passed().isPresent()).count();
    desk.console()
        .answer(
            all.size() + " exercises, " + passed + " passed; ./lab watch continues with the next");
    return Exit.HOLDS;
  }

  String progress(Exercise exercise) {
    String text;
    try {
      text = exercise.learnersText();
    } catch (ExerciseException missing) {
      return "no file";
    }
    Optional<String> passed = desk.memory(exercise).passed();
    if (passed.isPresent()) {
      return passed.get().equals(text) ? "passed" : "passed, edited since";
    }
    return text.equals(exercise.stub()) ? "not begun" : "begun";
  }
}
