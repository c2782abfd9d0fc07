package dev.understudy.notebook;

/**
 * A reason why a notebook failed.
 *
 * @param cell the number of the code cell, from 1; 0 for the whole notebook
 * @param kind the kind of problem
 * @param text what happened, in one or more lines
 */
public record CellProblem(int cell, Kind kind, String text) {

  /** The kinds of problems. */
  public enum Kind {
    /** The file is not a valid notebook, or has no code. */
    NOT_A_NOTEBOOK,
    /** A cell failed unexpectedly. */
    ERROR,
    /** A cell exceeded the time limit. */
    TIMED_OUT,
    /** A cell with the tag {@code raises-exception} did not fail. */
    DID_NOT_RAISE,
    /** The outputs of a cell differ from those in the file. */
    STALE_OUTPUT,
    /** A question or a "Try it" does not give what the file of answers says. */
    WRONG_ANSWER,
    /** The JVM ended before the notebook did. */
    JVM_ENDED,
    /** The file was changed during the run, so the outputs were not written. */
    CHANGED_MEANWHILE
  }
}
