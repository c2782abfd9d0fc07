package dev.understudy.coach.instructor;

import dev.understudy.coach.Bounded;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.instructor.Grades.Grade;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one person handed in: decides which file counts for each exercise. */
public final class Submission {
  /** The places in a copy of the project with files that the learner has not written. */
  private static final Pattern NOT_THEIRS = Pattern.compile(
      "/([\\dp]\\d-[a-z0-9-]+/(solution|stub)|exercises/(src|target)|modules/.*/dev/understudy)/");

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

  /** Grades each exercise with the usual seeds and these. A missing file earns no points. */
  public Grades grade(List<Long> secretSeeds) throws InterruptedException {
    List<Grade> grades = new ArrayList<>();
    for (Exercise exercise : exercises) {
      grades.add(grade(exercise, secretSeeds));
    }
    return new Grades(grades);
  }

  private Grade grade(Exercise exercise, List<Long> secretSeeds) throws InterruptedException {
    List<Upload> candidates = candidates(exercise);
    List<String> remarks = Stream.concat(unread(), passedOver(exercise)).toList();
    if (candidates.isEmpty()) {
      String reason = missing(exercise);
      return Grade.none(exercise, reason)
          .withRemarks(remarks.stream().filter(remark -> !remark.equals(reason)).toList());
    }
    Upload chosen = candidates.get(0);
    Grade grade = exercise.foundation().isPresent()
        ? gradeOnFoundation(exercise, chosen, secretSeeds)
        : gradeFile(exercise, chosen, secretSeeds);
    return grade.withRemarks(remarks);
  }

  /**
   * Builds on the person's own earlier exercise. If that is missing or costs points here, our
   * solution replaces it, so that a mistake is paid for once.
   */
  private Grade gradeOnFoundation(Exercise exercise, Upload file, List<Long> secretSeeds)
      throws InterruptedException {
    Exercise earlier = exercise.foundation().orElseThrow().exercise();
    String flaw = earlier.className() + ".java "
        + (hasHandedIn(earlier) ? "cannot be read" : "was not handed in");
    Grade own = Grade.none(exercise, "it builds on " + earlier.name() + ", and " + flaw);
    List<Upload> found = candidates(earlier);
    if (!found.isEmpty()) {
      Upload below = found.get(0);
      own = gradeFile(exercise.on(below.text().orElseThrow(), below.shown()), file, secretSeeds)
          .withRemarks(List.of("built on " + below.shown()));
      flaw = below.shown() + " is unfinished or does not fit (" + own.points() + " points with it)";
    }
    if (own.verdict().passed() || !earlier.hasSolution()) {
      return own;
    }
    Grade ours = gradeFile(exercise.onOurSolution(), file, secretSeeds)
        .withRemarks(List.of("built on our solution of " + earlier.name() + ": " + flaw));
    return found.isEmpty() || ours.points() > own.points() ? ours : own;
  }

  private static Grade gradeFile(Exercise exercise, Upload file, List<Long> secretSeeds)
      throws InterruptedException {
    return Grade.of(exercise, file.text().orElseThrow(), file.shown(), secretSeeds);
  }

  void add(List<Upload> uploads) {
    uploads.stream().filter(upload -> !upload.isFolder()).forEach(files::add);
  }

  Stream<String> leftOut() {
    Stream<String> absent = exercises.stream()
        .filter(exercise -> !hasHandedIn(exercise))
        .map(exercise -> name + ": " + missing(exercise));
    return Stream.of(unread(), exercises.stream().flatMap(this::passedOver), absent)
        .flatMap(lines -> lines);
  }

  /** The files for an exercise, beginning with the one that counts. */
  List<Upload> candidates(Exercise exercise) {
    Optional<String> stub = Optional.of(exercise.stub());
    return filesFor(exercise)
        .filter(file -> file.text().isPresent())
        .sorted(Comparator.comparing((Upload file) -> !file.text().equals(stub))
            .thenComparing(
                file -> file.shown().endsWith("/yours/" + exercise.className() + ".java"))
            .thenComparingInt(file -> file.version(exercise))
            .thenComparingLong(Upload::savedMillis)
            .thenComparing(Upload::shown)
            .reversed())
        .toList();
  }

  private Stream<String> passedOver(Exercise exercise) {
    List<Upload> candidates = candidates(exercise);
    return firstFew(candidates.stream()
        .skip(1)
        .map(other ->
            other.shown() + ": ambiguous, " + candidates.get(0).shown() + " was graded instead"));
  }

  private Stream<String> unread() {
    return firstFew(
        files.stream().filter(file -> !file.problem().isEmpty()).map(Submission::withProblem));
  }

  private static String withProblem(Upload file) {
    return file.shown() + ": " + file.problem();
  }

  private Stream<String> firstFew(Stream<String> remarks) {
    List<String> all = remarks.toList();
    return all.size() <= MAX_REMARKS
        ? all.stream()
        : Stream.concat(
            all.stream().limit(MAX_REMARKS),
            Stream.of(name + ": " + (all.size() - MAX_REMARKS) + " more such files"));
  }

  private boolean hasHandedIn(Exercise exercise) {
    return filesFor(exercise).findAny().isPresent();
  }

  private Stream<Upload> filesFor(Exercise exercise) {
    return files.stream()
        .filter(
            file -> file.isFor(exercise) && !NOT_THEIRS.matcher(file.shown()).find());
  }

  private String missing(Exercise exercise) {
    Optional<Upload> unread = filesFor(exercise).findFirst();
    if (unread.isPresent()) {
      return withProblem(unread.get());
    }
    String found =
        files.stream().limit(MOST_NAMED).map(Upload::shown).collect(Collectors.joining(", "));
    String more = files.size() > MOST_NAMED ? " and " + (files.size() - MOST_NAMED) + " more" : "";
    return "there is no " + exercise.className() + ".java to grade (handed in: "
        + (files.isEmpty() ? "nothing" : found + more) + ")";
  }
}
