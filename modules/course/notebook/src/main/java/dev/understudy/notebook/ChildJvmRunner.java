package dev.understudy.notebook;

import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.notebook.CellProblem.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs notebooks like Jupyter does, each in its own JVM and in the folder of the notebook. So
 * threads and static fields of one notebook do not affect the next, and a notebook that ends its
 * JVM does no harm to others.
 *
 * @param mode what to do with the outputs
 * @param cellLimit the time limit for each cell, in real time
 * @param command how to start a JVM
 * @param atOnce the maximum number of notebooks that run at the same time
 */
public record ChildJvmRunner(RunMode mode, Duration cellLimit, JavaCommand command, int atOnce) {

  /**
   * Runs notebooks. The outcomes are in the order of the paths.
   *
   * @throws NotebookException if there are no notebooks
   */
  public RunSummary run(List<Path> notebooks) throws InterruptedException {
    JavaRuntime.requireJShell();
    if (notebooks.isEmpty()) {
      throw new NotebookException("There are no notebooks to run: give one or more .ipynb files");
    }
    ExecutorService pool = Executors.newFixedThreadPool(Math.max(1, atOnce));
    try {
      List<Future<NotebookOutcome>> running = new ArrayList<>();
      for (Path notebook : notebooks) {
        running.add(pool.submit(() -> run(notebook)));
      }
      List<NotebookOutcome> outcomes = new ArrayList<>();
      for (Future<NotebookOutcome> one : running) {
        outcomes.add(one.get());
      }
      return new RunSummary(outcomes);
    } catch (ExecutionException failure) {
      throw new NotebookException(
          "A JVM for a notebook could not be started: " + failure.getCause(), failure.getCause());
    } finally {
      pool.shutdownNow();
    }
  }

  private NotebookOutcome run(Path notebook) throws IOException, InterruptedException {
    Path file = notebook.toAbsolutePath();
    if (!Files.isRegularFile(file)) {
      return NotebookOutcome.notRun(
          notebook, Kind.NOT_A_NOTEBOOK, notebook + " is no file: give an .ipynb file");
    }
    Path folder = Files.createTempDirectory("notebook");
    Path arguments = folder.resolve("java.args");
    Path result = folder.resolve("outcome.json");
    Path log = folder.resolve("log.txt");
    try {
      command.writeArguments(arguments);
      List<String> line = command.line(arguments, ChildJvm.class.getName());
      line.addAll(List.of(
          mode.name(), String.valueOf(cellLimit.toMillis()), file.toString(), result.toString()));
      Process child = Program.of(line).in(file.getParent()).outputTo(log).start();
      return await(child, notebook, result, log);
    } finally {
      TemporaryFiles.delete(folder);
    }
  }

  private NotebookOutcome await(Process child, Path notebook, Path result, Path log)
      throws IOException, InterruptedException {
    try {
      child
          .getOutputStream()
          .close(); // cells that read input get its end, because nobody would answer
      int cells = ChildJvm.countCells(notebook);
      long seconds = 60 + cellLimit.toSeconds() * (cells + 1L);
      if (!child.waitFor(seconds, TimeUnit.SECONDS)) {
        String text = "still ran after " + seconds + " s: look for a cell that blocks without end";
        return NotebookOutcome.notRun(notebook, Kind.TIMED_OUT, text);
      }
      if (!Files.isRegularFile(result)) {
        String text = "the JVM ended (status " + child.exitValue() + ") before the notebook did\n"
            + Files.readString(log);
        return NotebookOutcome.notRun(notebook, Kind.JVM_ENDED, text);
      }
      return ChildJvm.readOutcome(notebook, result);
    } finally {
      Program.kill(child);
    }
  }
}
