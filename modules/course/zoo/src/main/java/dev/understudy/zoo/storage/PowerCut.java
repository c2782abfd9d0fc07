package dev.understudy.zoo.storage;

import dev.understudy.storage.UnsyncedLoss;

/** Describes power failures. */
final class PowerCut {
  private PowerCut() {}

  /**
   * Describes a power failure, and a second one after this many syncs of the recovery, or none if
   * negative.
   */
  static String words(UnsyncedLoss loss, int againAfter) {
    String once = "the power goes and comes back, " + loss.words();
    return againAfter < 0
        ? once
        : once + "; it goes again after " + againAfter + (againAfter == 1 ? " sync" : " syncs")
            + " of the recovery";
  }
}
