package dev.understudy.coach.instructor;

import dev.understudy.coach.Bounded;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.instructor.Grades.Grade;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of one person. For each exercise, it grades the one that counts. */
public final class Submission {
  private static final int MOST_NAMED = 5;
  private static final int MAX_REMARKS = 10;

  private final String name;
  private final List<Exercise> exercises;
  private final List<Upload> files = new ArrayList<>();

  Submission(String name, List<Exercise> exercises) {
    this.name = Bounded.text(name.replaceAll("\\p{Cntrl}", "?"), Upload.MAX_SHOWN);
    this.exercises = exercises;
  }

  /** The name of the person's folder or zip, or the prefix of their files. */
  public String name() {
    return name;
  }

  /** The prose among the person's files. */
  public List<WrittenAnswer> writtenAnswers() {
    return WrittenAnswer.among(files, exercises);
  }

  /** Grades each exercise with the usual seeds and these. A missing file earns no points, and one that was not read gets no mark. */
  public Grades grade(List<Long> secretSeeds) throws InterruptedException {
    List<Grade> grades = new ArrayList<>();
    for (Exercise exercise : exercises) {
      grades.add(grade(exercise, secretSeeds));
    }
    return new Grades(grades);
  }

  private Grade grade(Exercise exercise, List<Long> secretSeeds) throws InterruptedException {
    FileChoice choice = choice(exercise);
    Optional<Upload> file = choice.file();
    Grade grade;
    if (file.isEmpty()) {
      grade = choice
          .doubt()
          .map(doubt -> Grade.withoutMark(exercise, doubt))
          .orElseGet(() -> Grade.none(exercise, missing(exercise)));
    } else if (exercise.foundation().isPresent()) {
      grade = gradeOnFoundation(exercise, file.get(), secretSeeds);
    } else {
      grade = gradeFile(exercise, file.get(), secretSeeds);
    }
    return grade.withRemarks(Stream.concat(unread(), passedOver(exercise))
        .filter(remark -> !grade.verdict().problems().contains(remark))
        .toList());
  }

  /**
   * Builds on the person's own earlier exercise. If that is missing or costs points here, our
   * solution replaces it, so that a mistake is paid for once. If it was not read, only full points are certain.
   */
  private Grade gradeOnFoundation(Exercise exercise, Upload file, List<Long> secretSeeds)
      throws InterruptedException {
    Exercise earlier = exercise.foundation().orElseThrow().exercise();
    FileChoice choice = choice(earlier);
    String flaw = choice.doubt().orElse(earlier.className() + ".java was not handed in");
    String reason = "it builds on " + earlier.name() + ", and " + flaw;
    Grade own = choice.doubt().isPresent()
        ? Grade.withoutMark(exercise, reason)
        : Grade.none(exercise, reason);
    Optional<Upload> found = choice.file();
    if (found.isPresent()) {
      Upload below = found.get();
      own = gradeFile(exercise.on(sourceOf(earlier, below), below.shown()), file, secretSeeds)
          .withRemarks(List.of("built on " + below.shown()));
      flaw = below.shown() + " is unfinished or does not fit (" + own.points() + " points with it)";
    }
    if (own.verdict().passed() || !earlier.hasSolution()) {
      return own;
    }
    Grade ours = gradeFile(exercise.onOurSolution(), file, secretSeeds)
        .withRemarks(List.of("built on our solution of " + earlier.name() + ": " + flaw));
    if (!ours.verdict().passed() && !(own.hasMark() && ours.hasMark())) {
      return own.hasMark() ? ours : own;
    }
    return found.isEmpty() || !own.hasMark() || ours.points() > own.points() ? ours : own;
  }

  private static Grade gradeFile(Exercise exercise, Upload file, List<Long> secretSeeds)
      throws InterruptedException {
    return Grade.of(exercise, sourceOf(exercise, file), file.shown(), secretSeeds);
  }

  /** An upload has lost its package line. That of the exercise takes no line of its own. */
  private static String sourceOf(Exercise exercise, Upload file) {
    String name = exercise.packageName();
    return (name.isEmpty() ? "" : "package " + name + "; ") + file.text().orElseThrow();
  }

  void add(List<Upload> uploads) {
    uploads.stream().filter(upload -> !upload.isFolder()).forEach(files::add);
  }

  Stream<String> leftOut() {
    Stream<String> absent = exercises.stream()
        .filter(exercise -> choice(exercise).file().isEmpty())
        .map(exercise -> choice(exercise).doubt().orElseGet(() -> name + ": " + missing(exercise)));
    return Stream.of(unread(), exercises.stream().flatMap(this::passedOver), absent)
        .flatMap(lines -> lines)
        .distinct();
  }

  FileChoice choice(Exercise exercise) {
    return new FileChoice(exercise, name, files);
  }

  private Stream<String> passedOver(Exercise exercise) {
    FileChoice choice = choice(exercise);
    return choice.file().stream()
        .flatMap(graded -> firstFew(choice.passedOver().stream()
            .map(other -> other.shown() + ": " + graded.shown() + " was graded instead")));
  }

  private Stream<String> unread() {
    return firstFew(
        files.stream().filter(file -> !file.problem().isEmpty()).map(Upload::withProblem));
  }

  private Stream<String> firstFew(Stream<String> remarks) {
    List<String> all = remarks.toList();
    return all.size() <= MAX_REMARKS
        ? all.stream()
        : Stream.concat(
            all.stream().limit(MAX_REMARKS),
            Stream.of(name + ": " + (all.size() - MAX_REMARKS) + " more such files"));
  }

  private String missing(Exercise exercise) {
    String found =
        files.stream().limit(MOST_NAMED).map(Upload::shown).collect(Collectors.joining(", "));
    String more = files.size() > MOST_NAMED ? " and " + (files.size() - MOST_NAMED) + " more" : "";
    return "there is no " + exercise.className() + ".java to grade (handed in: "
        + (files.isEmpty() ? "nothing" : found + more) + ")";
  }
}
