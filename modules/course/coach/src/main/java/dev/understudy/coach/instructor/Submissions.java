package dev.understudy.coach.instructor;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The submissions of a class: decides whose each file of an export is. */
public final class Submissions {
  /** {@code Pat Lee_11_assignsubmission_file_}, as a folder or before the name of a file. */
  private static final Pattern MOODLE = Pattern.compile("(.+?)_(\\d+)_assignsubmission_.*");

  /** {@code leepat_LATE_11_501_Name.java}: the numbers of the person and of the upload. */
  private static final Pattern CANVAS =
      Pattern.compile("(?i)(.+?)(?:_late)?_(\\d+)_(?:\\d+_.+\\.\\w+|(?:text|link)\\.html)");

  /** {@code LATE_anon_Xk3fQ_501_Name.java}, from an assignment that is graded anonymously. */
  private static final Pattern ANONYMOUS_CANVAS =
      Pattern.compile("(?:LATE_)?(anon)_(?!LATE_)(\\p{Alnum}+)_(?:\\d+_.+|(?:text|link)\\.html)");

  /** The folder around the repositories of GitHub Classroom. */
  private static final Pattern CLASSROOM =
      Pattern.compile("(?i)(.*submissions|.*-\\d\\d-\\d\\d-\\d{4}(-\\d\\d){3})(\\.zip)?");

  private final List<Exercise> exercises;
  private final List<Exercise> needed; // also those that they build on
  private final Map<String, Submission> people = new TreeMap<>();
  private final List<String> leftOut = new ArrayList<>();
  private final List<Upload> unassigned = new ArrayList<>();

  private Submissions(List<Exercise> exercises, List<Exercise> needed) {
    this.exercises = exercises;
    this.needed = needed;
  }

  /**
   * Reads a folder or a zip.
   *
   * @throws ExerciseException if it is unreadable, too large or has no submission
   */
  public static Submissions in(Path export, List<Exercise> exercises) {
    List<Exercise> needed = new ArrayList<>(exercises);
    exercises.forEach(one -> one.foundation().ifPresent(earlier -> needed.add(earlier.exercise())));
    Submissions all = new Submissions(exercises, needed);
    all.assign(Export.read(export, needed), 0, !Files.isDirectory(export));
    all.addAuthors();
    all.unassigned.forEach(all::assignAnswer);
    if (all.people.isEmpty()) {
      throw new ExerciseException("there are no submissions in " + export + ": it must have a"
          + " folder or a zip for each person, or files such as pat_"
          + exercises.get(0).className() + ".java");
    }
    return all;
  }

  /** Everybody who appears in the export, by name. */
  public List<Submission> people() {
    return List.copyOf(people.values());
  }

  /** The files that were not graded although they may be somebody's work, each with the reason. */
  public List<String> leftOut() {
    return Stream.concat(leftOut.stream(), people.values().stream().flatMap(Submission::leftOut))
        .toList();
  }

  /** The files that may hold a solution, but that belong to no person. So nobody has their mark. */
  public List<String> withoutOwner() {
    return unassigned.stream()
        .filter(file -> file.mayHideSources() || exercises.stream().anyMatch(file::isFor))
        .map(Upload::shown)
        .toList();
  }

  /** The people who handed in the same code, by exercise. */
  public List<IdenticalFiles> identical() {
    return exercises.stream()
        .flatMap(one -> IdenticalFiles.among(people(), one).stream())
        .toList();
  }

  private void assign(List<Upload> uploads, int level, boolean isZipped) {
    Map<String, List<Upload>> entries = byName(uploads, level);
    boolean hasOneFolder =
        entries.values().stream().filter(files -> isFolder(files, level)).count() == 1;
    entries.forEach((name, files) -> {
      boolean isInZip = isZipped || Export.isZip(name);
      if (name.equals("..")) {
        unassigned.addAll(files);
      } else if (name.startsWith(".")) {
        leftOut.add(files.get(0).shown() + ": its path is hidden");
      } else if (holdsAClass(name, byName(files, level + 1), hasOneFolder, isInZip)) {
        assign(files, level + 1, isInZip);
      } else if (Export.isZip(name)) {
        add(onPlatform(name).orElse(name.substring(0, name.lastIndexOf('.'))), files);
      } else if (isFolder(files, level)) {
        add(name, files);
      } else {
        assignLoose(files);
      }
    });
  }

  private void assignLoose(List<Upload> files) {
    for (Upload file : files) {
      onPlatform(file.name())
          .or(() -> needed.stream().flatMap(one -> file.prefix(one).stream()).findFirst())
          .ifPresentOrElse(name -> add(name, List.of(file)), () -> unassigned.add(file));
    }
  }

  /** Adds the pat of {@code pat_answer.txt}, unless that may be another name of somebody known. */
  private void addAuthors() {
    List<String> authors = unassigned.stream()
        .flatMap(file -> WrittenAnswer.statedAuthor(file).stream())
        .filter(author -> !beginsWithAPerson(author))
        .toList();
    authors.forEach(author -> add(author, List.of()));
  }

  private boolean beginsWithAPerson(String name) {
    return people.keySet().stream()
        .anyMatch(person -> name.regionMatches(true, 0, person, 0, person.length())
            && (name.length() == person.length()
                || !Character.isLetterOrDigit(name.charAt(person.length()))));
  }

  /** A file such as {@code pat.txt} counts only if other files show that there is a pat. */
  private void assignAnswer(Upload file) {
    String unclear = file.name().endsWith(".java") && beginsWithAPerson(file.name())
        ? "its name is not that of a class that is graded, such as "
            + exercises.get(0).className()
        : "its name does not say whose it is, or for which exercise";
    String reason = file.problem().isEmpty() ? unclear : file.problem();
    WrittenAnswer.author(file)
        .map(people::get)
        .ifPresentOrElse(
            person -> person.add(List.of(file)), () -> leftOut.add(file.shown() + ": " + reason));
  }

  private void add(String name, List<Upload> files) {
    people
        .computeIfAbsent(onPlatform(name).orElse(name), key -> new Submission(name, exercises))
        .add(files);
  }

  /** Whether a folder is the wrapping around several people, and not one person's. */
  private boolean holdsAClass(
      String name, Map<String, List<Upload>> inside, boolean isAlone, boolean isZipped) {
    if (inside.isEmpty() || onPlatform(name).isPresent() || inside.containsKey("exercises")) {
      return false;
    }
    long named = inside.keySet().stream()
        .flatMap(one -> onPlatform(one).stream())
        .distinct()
        .count();
    if (named > 1 || (isAlone && CLASSROOM.matcher(name).matches())) {
      return true;
    }
    return isAlone && isZipped && exercises.stream().anyMatch(one -> owners(inside, one) > 1);
  }

  /** Counts the files for this exercise that a folder or a prefix can assign to a person. */
  private static long owners(Map<String, List<Upload>> entries, Exercise exercise) {
    return entries.entrySet().stream()
        .flatMap(entry -> entry.getValue().stream()
            .filter(file -> file.isFor(exercise))
            .filter(file ->
                !file.name().equals(entry.getKey()) || file.prefix(exercise).isPresent()))
        .count();
  }

  /** The person in a name that a platform made. The number keeps namesakes apart. */
  private static Optional<String> onPlatform(String name) {
    return Stream.of(ANONYMOUS_CANVAS.matcher(name), MOODLE.matcher(name), CANVAS.matcher(name))
        .filter(Matcher::matches)
        .findFirst()
        .map(match -> match.group(1) + "_" + match.group(2));
  }

  private static boolean isFolder(List<Upload> files, int level) {
    return files.stream().anyMatch(file -> file.isFolder() || file.path().size() > level + 1);
  }

  private static Map<String, List<Upload>> byName(List<Upload> uploads, int level) {
    return uploads.stream()
        .filter(upload -> upload.path().size() > level)
        .collect(Collectors.groupingBy(
            upload -> upload.path().get(level), TreeMap::new, Collectors.toList()));
  }
}
