package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.SeedSweep;
import dev.understudy.coach.TwoWayCheck;
import dev.understudy.coach.TwoWayCheck.Case;
import dev.understudy.coach.TwoWayCheck.Kind;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks the suites of the exercises. */
@Command(
    name = "check",
    description =
        "Checks that every stub fails, every solution passes, and every mutant is killed.")
final class CheckCommand implements Callable<Integer> {
  private record Outcome(Case judged, Optional<String> problem) {
    boolean isRight(Kind kind) {
      return judged.kind() == kind
          && problem.isEmpty()
          && judged.isRight() == (kind == Kind.SOLUTION);
    }
  }

  @Parameters(paramLabel = "NN|DIR", description = "which exercises; all unless given")
  private List<String> names = List.of();

  @Option(
      names = "--sweep",
      description = "for projects: each solution must pass with 20 seeds, and each mutant must fail"
          + " with 9 of 10")
  private boolean sweeps;

  @Option(
      names = "--only",
      paramLabel = "TEXT",
      description = "only the sources whose line in the output contains this text")
  private String only = "";

  private final ExerciseDesk desk;

  CheckCommand(ExerciseDesk desk) {
    this.desk = desk;
  }

  @Override
  public Integer call() throws InterruptedException {
    List<Exercise> exercises = desk.named(names);
    if (sweeps) {
      try (TwoWayCheck check = new TwoWayCheck(Judge.DEFAULT_LIMIT)) {
        return sweep(check, exercises);
      }
    }
    List<Outcome> outcomes = outcomes(exercises);
    for (Outcome outcome : outcomes) {
      outcome
          .problem()
          .ifPresent(problem -> desk.console().answer(outcome.judged().name() + ": " + problem));
    }
    String right = String.format(
        Locale.ROOT,
        "%d stubs fail, %d solutions pass, %d mutants killed",
        count(outcomes, Kind.STUB),
        count(outcomes, Kind.SOLUTION),
        count(outcomes, Kind.MUTANT));
    long wrong =
        outcomes.stream().filter(outcome -> outcome.problem().isPresent()).count();
    String verdict = wrong == 0
        ? ""
        : "FAILED for " + wrong + " of " + outcomes.size() + " sources, see above. Of the others, ";
    long checked =
        outcomes.stream().map(one -> one.judged().exercise()).distinct().count();
    desk.console().answer(checked + " exercises: " + verdict + right);
    return Exit.of(wrong == 0);
  }

  private List<Outcome> outcomes(List<Exercise> exercises) throws InterruptedException {
    try (TwoWayCheck check = new TwoWayCheck(Judge.DEFAULT_LIMIT)) {
      List<Callable<Outcome>> jobs = new ArrayList<>();
      cases(exercises).forEach(one -> jobs.add(() -> judge(check, one)));
      return onAllCores(jobs);
    }
  }

  private int sweep(TwoWayCheck check, List<Exercise> exercises) throws InterruptedException {
    List<Exercise> projects = exercises.stream().filter(Exercise::isProject).toList();
    if (projects.isEmpty() || (!names.isEmpty() && !projects.equals(exercises))) {
      throw new WrongInput("--sweep is for projects: name only those, such as p1");
    }
    List<Callable<SeedSweep>> jobs = new ArrayList<>();
    for (Case one : cases(projects)) {
      if (one.kind() != Kind.STUB) {
        jobs.add(() -> {
          SeedSweep sweep = check.sweep(one);
          desk.console().answer(sweep.text());
          return sweep;
        });
      }
    }
    if (jobs.isEmpty()) {
      throw new WrongInput("--only " + only
          + " matches only stubs, which --sweep leaves out: try solution or mutant");
    }
    long right = onAllCores(jobs).stream().filter(SeedSweep::isAsExpected).count();
    desk.console().answer(right + " of " + jobs.size() + " sources fare as they must");
    return Exit.of(right == jobs.size());
  }

  private List<Case> cases(List<Exercise> exercises) {
    List<Case> cases = exercises.stream()
        .flatMap(exercise -> TwoWayCheck.casesOf(exercise).stream())
        .filter(one -> one.name().contains(only))
        .toList();
    for (Exercise exercise : exercises) {
      Path task = exercise.folder().resolve("README.md");
      if (!Files.isRegularFile(task)) {
        throw new WrongInput(task + " is missing: write the task there, for students to read");
      }
    }
    if (cases.isEmpty()) {
      throw new WrongInput("--only " + only + " matches no source: try solution or mutant");
    }
    return cases;
  }

  private <T> List<T> onAllCores(List<Callable<T>> jobs) throws InterruptedException {
    return new Jobs(desk.interruption()).run(Runtime.getRuntime().availableProcessors(), jobs);
  }

  private Outcome judge(TwoWayCheck check, Case one) throws InterruptedException {
    Optional<String> problem = check.problem(one);
    desk.console().tell(one.name() + (problem.isEmpty() ? ": ok" : ": NOT AS IT MUST BE"));
    return new Outcome(one, problem);
  }

  private static long count(List<Outcome> outcomes, Kind kind) {
    return outcomes.stream()
        .filter(outcome -> outcome.isRight(kind))
        .filter(outcome -> kind != Kind.MUTANT || !outcome.judged().isRight()) // it is not killed
        .count();
  }
}
