package dev.understudy.coach;

import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Runs the suite of an exercise in this JVM and keeps its stories, so that they can be told again.
 * Unlike {@link Judge} it has no time limit, and does not protect the JVM from the learner's class.
 */
public final class Stories implements AutoCloseable {
  /** JUnit stands between this class and {@link Trial}, so no parameter can carry the listener. */
  private static final ThreadLocal<Consumer<Told>> LISTENER =
      ThreadLocal.withInitial(() -> told -> {});

  /** Held, because a logger that is collected forgets its level. */
  private static final Logger JUNIT = Logger.getLogger("org.junit.platform");

  /** A story, and the seed of its cluster. */
  public record Told(long seed, Trial.Story story) {}

  /**
   * The result of a test.
   *
   * @param moral the display name of the test
   * @param last the story that it told last, which is the failed one if a story failed
   */
  public record Result(String moral, Optional<Told> last, Optional<String> failure) {}

  private final Exercise exercise;
  private final Path folder;
  private final OwnClasses classes;
  private final SuiteRun suite;

  /**
   * Compiles the learner's file.
   *
   * @param parts from the learner's earlier exercises, to use in place of ours
   * @param rewrite is applied to each class file
   * @throws ExerciseException with the compiler's errors, if there are any
   */
  public Stories(Exercise exercise, List<Foundation> parts, UnaryOperator<byte[]> rewrite)
      throws IOException {
    this.exercise = exercise;
    JUNIT.setLevel(Level.SEVERE); // it warns about its configuration before each test
    folder = Files.createTempDirectory("understudy-stories");
    try {
      compile(parts, rewrite);
      classes = OwnClasses.in(folder);
      suite = SuiteRun.of(SuiteRun.launcher(), load(exercise.fullTrialName()), exercise.tags());
    } catch (IOException | RuntimeException failure) {
      TemporaryFiles.delete(folder);
      throw failure;
    }
  }

  /** The class that the learner wrote. */
  public Class<?> learnersClass() {
    return load(exercise.fullClassName());
  }

  /** The number of tests. */
  public int size() {
    return suite.size();
  }

  /** Runs a test, counted from 0, on the calling thread. */
  public Result run(int test) {
    List<Told> told = new ArrayList<>();
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(classes); // JUnit loads the suite again through it
    LISTENER.set(told::add);
    try {
      Optional<String> failure =
          suite.run(test, exercise.fullClassName(), "").map(SuiteVerdict.Failure::text);
      return new Result(
          suite.moral(test), told.stream().reduce((earlier, later) -> later), failure);
    } finally {
      LISTENER.remove();
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  /** Deletes the classes. The stories cannot be told after that. */
  @Override
  public void close() {
    TemporaryFiles.delete(folder);
  }

  static void hear(long seed, Trial.Story story) {
    Printed.sayNewRun();
    LISTENER.get().accept(new Told(seed, cluster -> story.tell(Search.judged(cluster))));
  }

  private void compile(List<Foundation> parts, UnaryOperator<byte[]> rewrite) throws IOException {
    String name = exercise.learnersFile().getFileName().toString();
    List<String> problems = new ArrayList<>();
    try (Javac javac = new Javac()) {
      problems.addAll(PartsCompilation.compile(exercise, parts, javac, folder));
      problems.addAll(
          Compilation.of(exercise, exercise.learnersText(), name, folder, javac).problems());
    }
    if (!problems.isEmpty()) {
      throw new ExerciseException(String.join("\n", problems));
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        Files.write(file, rewrite.apply(Files.readAllBytes(file)));
      }
    }
  }

  private Class<?> load(String name) {
    try {
      return Class.forName(name, false, classes);
    } catch (ClassNotFoundException missing) {
      throw new ExerciseException("there is no class " + name + ": keep the given name", missing);
    }
  }
}
