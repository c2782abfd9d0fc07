package dev.understudy.storage.internal;

/** A run on a faulty disk has broken a promise. */
public final class ViolatedPromise extends AssertionError {
  private static final long serialVersionUID = 1;

  private final String label;
  private final String found;

  private ViolatedPromise(String label, String found) {
    super(label + ": " + found);
    this.label = label;
    this.found = found;
  }

  /** Throws unless the promise holds. The details fill the format {@code found}. */
  @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a new dependency
  public static void require(boolean holds, String label, String found, Object... details) {
    if (!holds) {
      throw new ViolatedPromise(label, found.formatted(details));
    }
  }

  /** The label of the promise, such as "W1". */
  public String label() {
    return label;
  }

  /** What was found instead. */
  public String found() {
    return found;
  }
}
