package dev.understudy.notebook;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outcome of running a notebook.
 *
 * @param path the file
 * @param cells the number of code cells that were run
 * @param problems the problems in the order of the cells; empty if the notebook passed
 * @param leakedThreads the names of non-daemon threads of cells that are still running
 * @param took the real time
 * @param executed the notebook with the outputs of this run; empty if it could not be read
 */
public record NotebookOutcome(
    Path path,
    int cells,
    List<CellProblem> problems,
    List<String> leakedThreads,
    Duration took,
    Optional<Notebook> executed) {
  /** Copies the lists. */
  public NotebookOutcome {
    problems = List.copyOf(problems);
    leakedThreads = List.copyOf(leakedThreads);
  }

  static NotebookOutcome notRun(Path path, CellProblem.Kind kind, String reason) {
    CellProblem problem = new CellProblem(0, kind, reason);
    return new NotebookOutcome(
        path, 0, List.of(problem), List.of(), Duration.ZERO, Optional.empty());
  }

  NotebookOutcome with(CellProblem problem) {
    List<CellProblem> all = Stream.concat(problems.stream(), Stream.of(problem)).toList();
    return new NotebookOutcome(path, cells, all, leakedThreads, took, executed);
  }

  /** True if there were no problems. */
  public boolean passed() {
    return problems.isEmpty();
  }
}
