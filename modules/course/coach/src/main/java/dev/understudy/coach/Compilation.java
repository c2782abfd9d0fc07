package dev.understudy.coach;

import dev.understudy.coach.internal.FailureText;
import dev.understudy.launch.internal.EditedText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler.CompilationTask;
import javax.tools.JavaFileObject;

/**
 * The result of compiling the class under test and the test that passes it to the suite.
 *
 * @param problems the compiler's errors, as javac shows them, or else what the file must not use
 * @param warnings what may keep a run from repeating; in a project these are problems
 */
record Compilation(List<String> problems, List<String> warnings) {
  private static final int MAX_WARNINGS = 5;
  private static final int MOST_PROBLEMS = 20;
  private static final Pattern MISSING_CLASS =
      Pattern.compile("(?:symbol: +class |symbol: +variable (?=\\p{Lu})|^package )(\\S+)");
  private static final Pattern OTHER_LIBRARY =
      Pattern.compile("(?m)package (org\\.junit( does not exist|$)|org\\.(hamcrest|mockito|testng)"
          + "|junit\\.framework|com\\.google\\.common\\.truth)");

  Compilation {
    problems = problems.stream().limit(MOST_PROBLEMS).toList();
    warnings = warnings.stream().limit(MAX_WARNINGS).toList();
  }

  /**
   * Compiles against the class path of this JVM.
   *
   * @param shownAs the name of the source file in error messages
   * @param classes the folder for the classes
   */
  static Compilation of(Exercise exercise, String text, String shownAs, Path classes) {
    try (Javac javac = new Javac()) {
      return of(exercise, text, shownAs, classes, javac);
    }
  }

  /** The same with a compiler that stays open. */
  static Compilation of(Exercise exercise, String text, String shownAs, Path classes, Javac javac) {
    DiagnosticCollector<JavaFileObject> collector = new DiagnosticCollector<>();
    JavaSource learners = JavaSource.ofLearner(exercise.className(), text, shownAs);
    List<JavaSource> sources = new ArrayList<>(List.of(learners));
    sources.addAll(JavaSource.ofAuthor(exercise));
    exercise
        .foundation()
        .ifPresent(earlier -> sources.add(JavaSource.ofLearner(
            earlier.exercise().className(), earlier.text(), earlier.shownAs())));
    try {
      CompilationTask task = javac.task(sources, classes, collector);
      AllowListCheck allowList = AllowListCheck.in(task, exercise);
      Borrowing borrowing = Borrowing.in(task, exercise);
      Separation separation = Separation.in(task, exercise);
      if (!task.call()) {
        return new Compilation(problems(exercise, learners, collector), List.of());
      }
      List<String> refused = new ArrayList<>(allowList.problems());
      refused.addAll(borrowing.problems());
      if (!exercise.isProject()) {
        return new Compilation(refused, separation.problems());
      }
      refused.addAll(separation.problems());
      return new Compilation(refused, List.of());
    } catch (java.io.IOException failure) {
      throw new ExerciseException("cannot write to " + classes, failure);
    }
  }

  private static List<String> problems(
      Exercise exercise, JavaSource learners, DiagnosticCollector<JavaFileObject> collector) {
    List<Diagnostic<? extends JavaFileObject>> errors = collector.getDiagnostics().stream()
        .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
        .toList();
    List<String> theirs = new ArrayList<>();
    exercise
        .foundation()
        .filter(earlier -> errors.stream().anyMatch(error -> isPrivateIn(earlier, error)))
        .ifPresent(earlier -> theirs.add(earlier.shownAs() + " hides what " + exercise.className()
            + " needs: remove the word private from its fields and methods"));
    for (Diagnostic<? extends JavaFileObject> error : errors) {
      JavaSource source = error.getSource() instanceof JavaSource named ? named : learners;
      Optional<String> conflict = EditedText.mergeConflict(source.getName(), source.text());
      if (conflict.isPresent()) {
        return List.of(conflict.get());
      }
      if (!source.isOfSuite()) {
        theirs.add(shown(error, source.getName(), source.text()));
      }
    }
    if (theirs.isEmpty()) { // only the test has errors: it does not find what it needs
      theirs.add(learners.getName() + ": the suite finds no class " + exercise.className()
          + " that it can use. The name of the class, its constructor, its record State and "
          + (exercise.packageName().isEmpty() ? "the absence of a package" : "its package")
          + " must stay as they were given, and no method such as main may be"
          + " outside any class ("
          + (exercise.isInCourse() ? "" : place(errors.get(0))) // its author may have erred
          + errors.get(0).getMessage(Locale.ROOT).lines().findFirst().orElse("")
          + ")");
    }
    if (Runtime.version().feature() > Javac.RELEASE) {
      theirs.set(
          0,
          theirs.get(0) + "\n(Exercises are Java " + Javac.RELEASE + " on every JDK, so that you"
              + " get the same points as from your teacher. Later additions do not compile.)");
    }
    return theirs;
  }

  private static String place(Diagnostic<? extends JavaFileObject> error) {
    return error.getSource().getName() + ":" + error.getLineNumber() + ": ";
  }

  private static boolean isPrivateIn(Foundation earlier, Diagnostic<?> error) {
    return error
        .getMessage(Locale.ROOT)
        .endsWith("private access in " + earlier.exercise().className());
  }

  private static String advice(String error) {
    if (OTHER_LIBRARY.matcher(error).find()) {
      return " (tests can use JUnit from org.junit.jupiter.api, jqwik from net.jqwik.api and"
          + " AssertJ from org.assertj.core.api, and no other test library)";
    }
    if (error.contains("is ambiguous")
        && error.contains("net.jqwik.")
        && error.contains("org.junit.")) {
      return " (JUnit and jqwik both have it, and neither obeys the other's: write its package,"
          + " org.junit.jupiter.api for a @Test and net.jqwik.api for a @Property)";
    }
    if (error.matches("(?s).*symbol: +method assertThat.*")) {
      return " (add: import static org.assertj.core.api.Assertions.*;)";
    }
    Matcher missing = MISSING_CLASS.matcher(error);
    return missing.find()
        ? " (only this one file is judged: if " + missing.group(1)
            + " is your own class, move it into this file; if not, check its name and import)"
        : "";
  }

  /** The error as javac shows it: position and message, the line, and a mark below the column. */
  private static String shown(Diagnostic<?> error, String shownAs, String text) {
    String message = error.getMessage(Locale.ROOT);
    if (error.getLineNumber() == Diagnostic.NOPOS) {
      return FailureText.compileError(shownAs, message);
    }
    List<String> lines = text.lines().toList();
    int index = (int) error.getLineNumber() - 1;
    String line = index < lines.size() ? lines.get(index) : "";
    String[] parts = message.split("\\R", 2);
    return FailureText.compileError(shownAs + ":" + error.getLineNumber(), parts[0])
        + advice(message) + "\n"
        + line + "\n"
        + " ".repeat((int) Math.max(0, error.getColumnNumber() - 1)) + "^"
        + (parts.length > 1 ? "\n" + parts[1] : "");
  }
}
