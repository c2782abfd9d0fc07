package dev.understudy.coach.instructor;

import dev.understudy.coach.Bounded;
import dev.understudy.coach.Exercise;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file or folder of an export. A zip counts as a folder.
 *
 * @param path the names that lead to it
 * @param text its content, if it is named after an exercise's class or may be a written answer
 * @param problem why it was not read, or ""
 */
record Upload(List<String> path, boolean isFolder, Optional<String> text, String problem) {
  static final int MAX_SHOWN = 300;

  /** What platforms, browsers and people put around the name of a class. */
  private static final String FILE_NAME =
      "(?is)(?:(?<person>.*?)[ _.-]+)?%s" + "(?<suffix>v?\\d{1,6}|[ _.(-].*?)??\\.java(?:\\.txt)?";

  /** What Canvas, Moodle or a browser adds to the name of a later upload: -2 or (2). */
  private static final Pattern NUMBER = Pattern.compile("(?:(?:-| ?\\()(\\d{1,2})\\)?)?");

  private static final Pattern NUMBERED_ZIP = Pattern.compile("(?is).*?" + NUMBER + "\\.zip");

  private static final Pattern CANVAS_NUMBER = Pattern.compile("(?s).+?_\\d+_(\\d{1,18})_.*");

  /** What Canvas and Moodle put before a name. */
  private static final Pattern OF_PLATFORM =
      Pattern.compile("(?s).*(_\\d+_\\d+|anon_\\p{Alnum}+_\\d+|_assignsubmission_file)");

  /** Editors keep their copies in hidden places, such as {@code .ipynb_checkpoints} or {@code .history}. */
  private static final Pattern OF_EDITOR = Pattern.compile("(?s)\\.[^.].*|.*-checkpoint\\.java");

  /** The places in a copy of the project with files that the learner has not written. */
  private static final Pattern OURS = Pattern.compile(
      "/([\\dp]\\d-[a-z0-9-]+/(solution|stub)|exercises/(src|target)|modules/.*/dev/understudy)/");

  static Upload folder(List<String> path) {
    return new Upload(path, true, Optional.empty(), "");
  }

  static Upload unread(List<String> path, String problem) {
    return new Upload(path, false, Optional.empty(), problem);
  }

  String name() {
    return path.get(path.size() - 1);
  }

  String shown() {
    return Bounded.text(String.join("/", path).replaceAll("\\p{Cntrl}", "?"), MAX_SHOWN);
  }

  String withProblem() {
    return shown() + ": " + problem;
  }

  boolean isOwnWork() {
    return !isOfEditor() && !OURS.matcher(shown()).find();
  }

  private boolean isOfEditor() {
    return path.stream().anyMatch(OF_EDITOR.asMatchPredicate());
  }

  /** True for an archive, a folder or a link that was not opened. */
  boolean mayHideSources() {
    return !problem.isEmpty()
        && !isOfEditor()
        && !WrittenAnswer.isDocument(this)
        && !name().matches("(?is).*\\.java(\\.txt)?");
  }

  boolean isFor(Exercise exercise) {
    return !isFolder && nameFor(exercise).isPresent() && !isOfEditor();
  }

  /** The {@code pat} of {@code pat_LogShipping.java}. */
  Optional<String> prefix(Exercise exercise) {
    return nameFor(exercise).map(name -> name.group("person"));
  }

  /** True if only a platform has added to the name of the class, or the teacher that of the person. */
  boolean hasExactName(Exercise exercise, String person) {
    return name().contains(exercise.className())
        && name().endsWith(".java")
        && NUMBER.matcher(suffix(exercise)).matches()
        && prefix(exercise).stream()
            .allMatch(
                prefix -> prefix.equals(person) || OF_PLATFORM.matcher(prefix).matches());
  }

  /** The 2 of {@code LogShipping-2.java} or {@code LogShipping (2).java}; 0 for a first upload. */
  long number(Exercise exercise) {
    return numberIn(NUMBER.matcher(suffix(exercise)));
  }

  /** The 501 of Canvas's {@code leepat_11_501_LogShipping.java}, which grows with each upload. */
  long canvasNumber() {
    return numberIn(CANVAS_NUMBER.matcher(name()));
  }

  /** The numbers of the zips that it is in, such as {@code work-2.zip}. */
  long zipNumber() {
    return path.stream().mapToLong(name -> numberIn(NUMBERED_ZIP.matcher(name))).sum();
  }

  private static long numberIn(Matcher name) {
    return name.matches() && name.group(1) != null ? Long.parseLong(name.group(1)) : 0;
  }

  private String suffix(Exercise exercise) {
    return nameFor(exercise).map(name -> name.group("suffix")).orElse("");
  }

  private Optional<Matcher> nameFor(Exercise exercise) {
    String wanted = exercise.className().toLowerCase(Locale.ROOT);
    return Optional.of(name())
        .filter(name -> name.toLowerCase(Locale.ROOT).contains(wanted))
        .map(name -> Pattern.compile(FILE_NAME.formatted(wanted)).matcher(name))
        .filter(Matcher::matches);
  }
}
