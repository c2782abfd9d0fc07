package dev.understudy.coach;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import javax.tools.DiagnosticListener;
import javax.tools.JavaCompiler;
import javax.tools.JavaCompiler.CompilationTask;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** The compiler, with the class path of this JVM. It keeps the jars open for the next task. */
final class Javac implements AutoCloseable {
  /** The language and library of every submission, so that each JDK gives the same mark. */
  static final int RELEASE = 25;

  private static final List<String> OPTIONS =
      List.of("-proc:none", "-g", "-Xlint:none", "--release", String.valueOf(RELEASE));

  private StandardJavaFileManager files; // null before the first task

  /** A task that compiles these sources into this folder. */
  CompilationTask task(
      List<? extends JavaFileObject> sources,
      Path classes,
      DiagnosticListener<JavaFileObject> listener)
      throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new ExerciseException("the Java in " + System.getProperty("java.home")
          + " has no compiler: exercises need a JDK, 25 or later; point JAVA_HOME at one");
    }
    if (files == null) {
      files = compiler.getStandardFileManager(listener, Locale.ROOT, StandardCharsets.UTF_8);
      files.handleOption("-cp", List.of(System.getProperty("java.class.path")).iterator());
    }
    files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
    // The compiler reads its list of releases once. An interrupt would leave it empty for good.
    return CompletableFuture.supplyAsync(
            () -> compiler.getTask(null, files, listener, OPTIONS, null, sources),
            work -> new Thread(work, "javac").start())
        .join();
  }

  @Override
  public void close() {
    try {
      if (files != null) {
        files.close();
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
