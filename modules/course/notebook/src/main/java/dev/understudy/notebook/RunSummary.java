package dev.understudy.notebook;

import java.util.List;

/** The outcomes of several notebooks. */
public record RunSummary(List<NotebookOutcome> outcomes) {
  /** Copies the list. */
  public RunSummary {
    outcomes = List.copyOf(outcomes);
  }

  /** The number of notebooks. */
  public int notebooks() {
    return outcomes.size();
  }

  /** The number of code cells that were run. */
  public int cells() {
    return outcomes.stream().mapToInt(NotebookOutcome::cells).sum();
  }

  /** The number of problems. */
  public int errors() {
    return outcomes.stream().mapToInt(outcome -> outcome.problems().size()).sum();
  }

  /** True if all notebooks passed and there was at least one. */
  public boolean passed() {
    return !outcomes.isEmpty() && errors() == 0;
  }

  /** The last line of a report. */
  public String line() {
    return notebooks() + " notebooks, " + cells() + " cells, " + errors() + " errors";
  }

  /** The notebook, the cell and the description of each problem; "" if there are none. */
  public String details() {
    StringBuilder text = new StringBuilder();
    for (NotebookOutcome outcome : outcomes) {
      for (CellProblem problem : outcome.problems()) {
        text.append(outcome.path().getFileName());
        text.append(problem.cell() > 0 ? ", cell " + problem.cell() : "").append(": ");
        text.append(problem.text().strip().replace("\n", "\n    ")).append('\n');
      }
    }
    return text.toString();
  }
}
