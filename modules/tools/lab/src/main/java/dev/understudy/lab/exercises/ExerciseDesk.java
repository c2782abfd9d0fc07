package dev.understudy.lab.exercises;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.Foundation;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.VerdictReport;
import dev.understudy.coach.internal.EarlierParts;
import dev.understudy.coach.internal.FailureText;
import dev.understudy.lab.cli.AtomicFile;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.ExerciseNames;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.TemporaryFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The common parts of the commands about exercises.
 *
 * @param environment the environment variables, which an autograder can use for settings
 */
public record ExerciseDesk(
    Project project, Console console, Interruption interruption, Map<String, String> environment) {
  private static final String WHICH = "which exercise? ./lab exercises list names them";

  List<Exercise> all() {
    return new Catalogue(project.exercises()).all();
  }

  /** Finds the exercise with this name, or in this folder. */
  Exercise named(String name) {
    if (name == null) {
      throw new WrongInput(WHICH);
    }
    return new ExerciseNames(project).one(name);
  }

  /** The same, with only this level of a project unless the level is null. */
  Exercise named(String name, Integer level) {
    return level == null ? named(name) : named(name).level(level);
  }

  /** The first exercise that has not passed. Any pass makes the warm-up unnecessary. */
  Optional<Exercise> firstNotPassed() {
    List<Exercise> all = all();
    List<Exercise> open =
        all.stream().filter(one -> memory(one).passed().isEmpty()).toList();
    return open.stream().filter(one -> one.points() > 0 || open.equals(all)).findFirst();
  }

  /** The exercise that is meant if the learner names none. */
  Exercise current() {
    return firstNotPassed().orElseThrow(() -> new WrongInput("you have passed them all; name one"));
  }

  /** True for a project with all its levels. */
  boolean isWholeProject(Exercise exercise) {
    return exercise.isProject() && exercise.groups().size() > 1;
  }

  /**
   * Finds the exercises with these names, without duplicates; all exercises if there are no names.
   */
  List<Exercise> named(List<String> names) {
    return names.isEmpty()
        ? all()
        : names.stream()
            .flatMap(name -> new ExerciseNames(project).all(name).stream())
            .distinct()
            .toList();
  }

  /** The saved progress with this exercise. One outside the course may have the name of another. */
  ExerciseMemory memory(Exercise exercise) {
    String place = exercise.isInCourse()
        ? ""
        : "@" + Integer.toHexString(exercise.argument().hashCode());
    return new ExerciseMemory(
        project.privateFolder("exercises/" + exercise.id() + place), exercise);
  }

  /** Judges this text as the learner's solution. */
  SuiteVerdict judge(Judge judge, Exercise exercise, String text, Question question)
      throws InterruptedException {
    if (text.isBlank()) {
      throw new ExerciseException(
          shown(exercise.learnersFile()) + " is empty; ./lab exercises reset " + exercise.argument()
              + " restores the initial file");
    }
    PartsDesk parts = new PartsDesk(this, exercise);
    return parts.hasParts()
        ? parts.judge(judge, text, question)
        : judge.judge(exercise, text, shown(exercise.learnersFile()), question);
  }

  /**
   * Judges a solution that may be in any folder, tells the verdict, and records no progress.
   *
   * @param sources its file, and then that of its foundation if it has one
   */
  public boolean passes(String name, List<Path> sources) throws InterruptedException {
    Exercise exercise = sources.size() == 1
        ? named(name)
        : named(name).on(Exercise.textOf(sources.get(1)), shown(sources.get(1)));
    Path file = sources.get(0);
    try (Judge judge = new Judge(Judge.DEFAULT_LIMIT)) {
      SuiteVerdict verdict = new Jobs(interruption)
          .run(() ->
              judge.judge(exercise, Exercise.textOf(file), shown(file), Question.FIRST_FAILURE));
      console.tell(VerdictReport.of(exercise, verdict));
      if (!verdict.passed()) {
        warnOfFoundation(file);
      }
      return verdict.passed();
    }
  }

  /** The parts from the learner's earlier exercises that pass their own tests; none if interrupted. */
  public EarlierParts.Usable usableParts(Exercise exercise) {
    try {
      return new Jobs(interruption).run(new PartsDesk(this, exercise)::usable);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      return new EarlierParts.Usable(List.of(), List.of());
    }
  }

  /** Prints a verdict, saves the picture of a failure, and records the progress. */
  void announce(Exercise exercise, String text, SuiteVerdict verdict) {
    announce(exercise, text, verdict, this::firstNotPassed);
  }

  /** The same for a caller that knows which exercise follows a pass. */
  void announce(
      Exercise exercise,
      String text,
      SuiteVerdict verdict,
      Supplier<Optional<Exercise>> following) {
    StringBuilder answer = new StringBuilder(VerdictReport.of(exercise, verdict));
    answer.append(new PartsDesk(this, exercise).report(verdict));
    if (verdict.passed() && (!exercise.isProject() || isWholeProject(exercise))) {
      memory(exercise).rememberPassed(text);
      answer
          .append("\n./lab exercises solution ")
          .append(exercise.argument())
          .append(" shows our solution.");
      offerOfStory(exercise).ifPresent(offer -> answer.append('\n').append(offer));
      following
          .get()
          .filter(next -> exercise.isInCourse())
          .ifPresent(next -> answer.append("\nNext: ").append(next.name()));
    }
    if (exercise.isProject()) {
      memory(exercise).rememberLevel(verdict);
    }
    console.answer(answer + aids(exercise, verdict));
  }

  /** The line that invites a learner to the story on event loops, if the exercise has one. */
  Optional<String> offerOfStory(Exercise exercise) {
    return Optional.of("./lab exercises live " + exercise.argument()
            + " runs your class on real event loops, and draws what happens.")
        .filter(offer -> exercise.hasFinaleSuite());
  }

  /** Saves the picture of a failure, and returns the lines that follow its report. */
  String aids(Exercise exercise, SuiteVerdict verdict) {
    StringBuilder answer = new StringBuilder();
    Path picture = memory(exercise).picture();
    TemporaryFiles.delete(picture);
    verdict.firstFailure().flatMap(SuiteVerdict.Test::failure).ifPresent(failure -> {
      Path test = exercise.folder().resolve("suite/" + exercise.className() + "Replay.java");
      if (!failure.run().isEmpty() && Files.exists(test)) {
        answer.append("\n  debug    paste that line into ").append(shown(test));
      }
      if (!failure.picture().isEmpty()) {
        AtomicFile.writePrivate(picture, failure.picture());
        answer.append("\n  picture  ").append(shown(picture));
        if (exercise.isProject()) {
          answer.append(play(exercise, verdict.firstFailure().orElseThrow()));
        } else if (!FailureText.showsDiskAlone(failure.picture())) {
          answer.append("\n  play     ./lab play --exercise ").append(exercise.argument());
        }
      }
      answer.append("\n  hint     ./lab exercises hint ").append(exercise.argument());
    });
    if (!verdict.passed()) {
      unfinishedFoundation(exercise).ifPresent(warning -> answer.append("\n\n").append(warning));
    }
    return answer.toString();
  }

  /** The playground has only the runs of the usual seed. */
  private static String play(Exercise project, SuiteVerdict.Test failed) {
    int level =
        1 + project.groups().stream().map(Exercise.Group::name).toList().indexOf(failed.group());
    return failed.failure().flatMap(SuiteVerdict.Failure::seed).equals(Optional.of(1L))
        ? "\n  play     ./lab play --exercise " + project.argument()
            + (level == 0 ? "" : " --level " + level)
        : "";
  }

  /** Warns if this is a learner's file that builds on an exercise that has not passed. */
  public void warnOfFoundation(Path file) {
    if (shown(file).startsWith("exercises/")) {
      all().stream()
          .filter(exercise -> shown(exercise.learnersFile()).equals(shown(file)))
          .forEach(exercise -> unfinishedFoundation(exercise).ifPresent(console::tell));
    }
  }

  Optional<String> unfinishedFoundation(Exercise exercise) {
    return exercise
        .foundation()
        .map(Foundation::exercise)
        .filter(earlier -> !memory(earlier).passed().equals(Optional.of(earlier.learnersText())))
        .map(earlier -> exercise.label() + " builds on your " + earlier.name()
            + ", which has not passed as it is now. Finish that first: ./lab exercises run "
            + earlier.argument());
  }

  /** A path relative to the folder of the project. */
  String shown(Path path) {
    Path absolute = path.toAbsolutePath().normalize();
    return absolute.startsWith(project.root())
        ? project.root().relativize(absolute).toString().replace('\\', '/')
        : absolute.toString();
  }
}
