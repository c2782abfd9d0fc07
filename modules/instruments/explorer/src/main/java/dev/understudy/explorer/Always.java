package dev.understudy.explorer;

import dev.understudy.cluster.internal.PromiseText;

/**
 * A promise that must hold at every moment. Promises about a single node belong into the node, as
 * its invariants.
 */
@FunctionalInterface
public interface Always {
  /**
   * The number and text of the promise and what was found instead, or "" if it holds at this
   * moment.
   */
  String brokenAt(Moment moment);

  /** The result of {@link #brokenAt} for a broken promise, worded like that of an invariant. */
  static String broken(String promise, String found) {
    return PromiseText.message(promise, found);
  }
}
