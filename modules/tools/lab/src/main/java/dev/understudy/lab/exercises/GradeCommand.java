package dev.understudy.lab.exercises;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.Seeds;
import dev.understudy.coach.instructor.Feedback;
import dev.understudy.coach.instructor.Grades;
import dev.understudy.coach.instructor.Grades.Grade;
import dev.understudy.coach.instructor.Submission;
import dev.understudy.coach.instructor.SubmissionGrades;
import dev.understudy.coach.instructor.Submissions;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Grades the exercises of this project, or all submissions of a class. */
@Command(
    name = "grade",
    description = {
      "Runs all tests of all exercises, or of those named, and counts the points.",
      "",
      "With --submissions it does so for each person in a folder or zip, as Moodle, Canvas and"
          + " GitHub Classroom export them. Files are found by name, such as LogShipping.java.",
      "",
      "Seeds in the variable UNDERSTUDY_SEEDS, separated by commas, add to the usual ones and are"
          + " never printed. A file that uses files, sockets, threads or reflection is refused."
          + " That check is no sandbox: grade strangers in a container."
    },
    footer = {
      "",
      "Exit code: 0 all points, or all submissions graded; 1 fewer points; 2 wrong usage or input;"
          + " 3 a file was not read or judged, and has no mark; 130 interrupted."
    })
final class GradeCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-grade-1";
  private static final String SUBMISSIONS_SCHEMA = "understudy-submissions-1";

  @Parameters(
      paramLabel = "NN|DIR",
      description = "which exercises; all but E22 and E23 unless given")
  private List<String> names = List.of();

  @Mixin
  private final Output output;

  @Option(
      names = "--submissions",
      paramLabel = "DIR|ZIP",
      description = "grade the submissions of a class")
  private Path submissions;

  @Option(names = "--csv", description = "with --submissions: print a table for a spreadsheet")
  private boolean csv;

  @Option(
      names = "--feedback",
      paramLabel = "DIR",
      description = "with --submissions: write each person's page and Gradescope results.json")
  private Path feedback;

  private final ExerciseDesk desk;

  GradeCommand(ExerciseDesk desk) {
    this.desk = desk;
    this.output = new Output(desk.console());
  }

  @Override
  public Integer call() throws InterruptedException {
    if (csv && (output.isJson() || submissions == null)) {
      throw new WrongInput("--csv is a table of submissions: give it with --submissions DIR, and"
          + " without --json");
    }
    if (feedback != null && submissions == null) {
      throw new WrongInput("--feedback is for a class: give it with --submissions DIR");
    }
    String secret = desk.environment().getOrDefault(Seeds.SECRET_VARIABLE, "");
    List<Long> seeds = secret.isBlank() ? List.of() : Seeds.parse(Seeds.SECRET_VARIABLE, secret);
    List<Exercise> meant =
        names.isEmpty() ? new Catalogue(desk.project().exercises()).required() : desk.named(names);
    List<Exercise> chosen = meant.stream().filter(one -> one.points() > 0).toList();
    if (chosen.isEmpty()) {
      throw new WrongInput("the warm-up earns no points; ./lab exercises run 00 judges it");
    }
    if (chosen.stream().map(Exercise::number).distinct().count() < chosen.size()) {
      throw new WrongInput("two of these exercises have the same number: grade them one by one");
    }
    if (submissions != null) {
      return gradePeople(chosen.stream().map(Exercise::handedOut).toList(), seeds);
    }
    List<Callable<Grade>> jobs = new ArrayList<>();
    chosen.forEach(exercise -> jobs.add(() -> grade(exercise, seeds)));
    Grades grades = new Grades(new Jobs(desk.interruption()).run(1, jobs));
    output.answer(() -> grades.writeTo(object(SCHEMA, seeds)), grades::text);
    return grades.hasMark() ? Exit.of(grades.points() == grades.mostPoints()) : Exit.UNKNOWN;
  }

  /**
   * Grades an exercise. A missing or empty file earns no points, and one that cannot be judged gets
   * no mark. Neither prevents the others from being graded.
   */
  private Grade grade(Exercise exercise, List<Long> seeds) throws InterruptedException {
    try {
      Grade grade =
          Grade.of(exercise, exercise.learnersText(), desk.shown(exercise.learnersFile()), seeds);
      if (!grade.verdict().passed()) {
        desk.warnOfFoundation(exercise.learnersFile());
      }
      return grade;
    } catch (ExerciseException problem) {
      return Files.notExists(exercise.learnersFile())
          ? Grade.none(exercise, problem.getMessage())
          : Grade.withoutMark(exercise, problem.getMessage());
    }
  }

  private int gradePeople(List<Exercise> chosen, List<Long> seeds) throws InterruptedException {
    Submissions export = Submissions.in(submissions, chosen);
    Optional<Feedback> pages = Optional.ofNullable(feedback).map(Feedback::in);
    List<Submission> people = export.people();
    desk.console().tell("submissions to grade: " + people.size());
    AtomicInteger done = new AtomicInteger();
    List<Callable<Grades>> jobs = new ArrayList<>();
    people.forEach(person -> jobs.add(() -> {
      Grades grades = person.grade(seeds);
      desk.console()
          .tell("[" + done.incrementAndGet() + "/" + people.size() + "] " + person.name() + ": "
              + grades.score());
      return grades;
    }));
    List<Grades> all = new Jobs(desk.interruption())
        .run(Runtime.getRuntime().availableProcessors() / 2, jobs); // each judge starts its own JVM
    SubmissionGrades answer = new SubmissionGrades(export, all);
    output.answer(
        () -> answer.writeTo(object(SUBMISSIONS_SCHEMA, seeds)), csv ? answer::csv : answer::text);
    desk.console().tell(answer.summary());
    pages.ifPresent(folder -> folder.write(answer));
    List<String> open = Stream.concat(answer.withoutMark().stream(), export.withoutOwner().stream())
        .toList();
    if (open.isEmpty()) {
      return Exit.HOLDS;
    }
    desk.console()
        .tell(Judgement.UNKNOWN.line("no mark for " + String.join(", ", open)
            + ": correct what is named above, and grade again"));
    return Exit.UNKNOWN;
  }

  private static ObjectNode object(String schema, List<Long> seeds) {
    return Output.object(schema).put("seeds", seeds.isEmpty() ? "default" : "secret");
  }
}
