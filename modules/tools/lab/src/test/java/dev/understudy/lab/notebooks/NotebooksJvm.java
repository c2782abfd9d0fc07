package dev.understudy.lab.notebooks;

import dev.understudy.notebook.JavaCommand;
import dev.understudy.notebook.NotebookRunner;
import dev.understudy.notebook.RunMode;
import dev.understudy.notebook.RunSummary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs several notebooks one after the other in another JVM. That takes half the time of a JVM for
 * each, because the compiler and the protocols stay warm.
 */
final class NotebooksJvm {
  /** For a cell that hangs; all others are only slow where the machine is busy. */
  private static final Duration CELL_LIMIT = Duration.ofMinutes(10);

  private NotebooksJvm() {}

  /** Begins to run notebooks of the same folder. */
  static Process start(RunMode mode, List<Path> notebooks, Path scratch) throws IOException {
    Path arguments = Files.createTempFile(scratch, "notebooks", ".args");
    JavaCommand java = JavaCommand.ofThisJvm();
    java.writeArguments(arguments);
    List<String> line = java.line(arguments, NotebooksJvm.class.getName());
    line.add(1, "-XX:+EnableDynamicAgentLoading"); // as ./lab does
    if (mode == RunMode.COMPARE) { // the whole course, which takes minutes
      String optimizing = System.getProperty("test.jvm.optimizing", "-XX:TieredStopAtLevel=4");
      line.addAll(2 + java.flags().size(), List.of(optimizing.split(" ")));
    }
    line.add(mode.name());
    notebooks.forEach(notebook -> line.add(notebook.getFileName().toString()));
    Process child = new ProcessBuilder(line)
        .directory(notebooks.get(0).getParent().toFile())
        .redirectErrorStream(true)
        .start();
    child.getOutputStream().close(); // nobody answers cells that read input
    return child;
  }

  /** Waits for the end, and returns what was printed about the notebooks. */
  static String summary(Process child) throws IOException {
    return new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** Takes the mode and the names of notebooks in the current folder. */
  @SuppressWarnings("FutureReturnValueIgnored") // nothing follows a halt
  public static void main(String[] arguments) {
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
    List<Path> notebooks = Stream.of(arguments).skip(1).map(Path::of).toList();
    NotebookRunner runner = new NotebookRunner(RunMode.valueOf(arguments[0]), CELL_LIMIT);
    RunSummary summary = new RunSummary(notebooks.stream().map(runner::run).toList());
    System.out.print(summary.details() + summary.line());
    System.out.flush();
    Runtime.getRuntime().halt(0); // threads of cells must not keep this JVM alive
  }
}
