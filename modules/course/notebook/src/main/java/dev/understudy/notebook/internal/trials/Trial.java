package dev.understudy.notebook.internal.trials;

import java.util.List;

/**
 * What a learner does in answer to a "Try it" or a question, and what the notebook must then show.
 *
 * @param title the name of the prompt, such as "Try it 1"
 */
public record Trial(String title, List<Step> steps) {

  /**
   * One run of a cell.
   *
   * @param cell the number of the code cell; that after the last for a new one
   * @param source the code to run
   * @param original the code in the notebook; for a new cell, the same as {@code source}
   * @param shows texts that the output must contain
   * @param lacks texts that it must not contain
   */
  public record Step(
      int cell, String source, String original, List<String> shows, List<String> lacks) {
    public boolean changesCell() {
      return !source.equals(original);
    }
  }

  /** False if any output would pass. */
  public boolean expectsOutput() {
    return steps.stream().anyMatch(step -> !step.shows().isEmpty());
  }
}
