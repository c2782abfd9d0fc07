package dev.understudy.notebook;

/** What to do with the outputs of a run. */
public enum RunMode {
  /** Only run the notebook. Outputs are ignored, and files do not change. */
  RUN,
  /**
   * Compare the outputs with those in the file, except for cells with the tag {@code unstable}.
   * Files do not change.
   */
  COMPARE,
  /** Write the outputs to the file, unless the notebook failed. */
  REWRITE
}
