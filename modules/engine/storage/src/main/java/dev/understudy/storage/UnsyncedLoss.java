package dev.understudy.storage;

import java.util.random.RandomGenerator;

/** What a crash of a {@link SimulatedDisk} does to changes that no completed sync covers. */
public enum UnsyncedLoss {
  /** All of them are lost. */
  ALL,
  /** None is lost, because the operating system had written everything just before. */
  NONE,
  /**
   * The oldest ones survive; the seed decides how many. The next append may be torn: cut at a
   * random byte, possibly with garbage after it. {@link SimulatedDisk#reorderUnsynced} lets later
   * ones survive without earlier ones.
   */
  TORN;

  /** The loss in words: "all that was not synced is lost". */
  public String words() {
    return switch (this) {
      case ALL -> "all that was not synced is lost";
      case NONE -> "nothing is lost";
      case TORN -> "some of what was not synced is lost or torn";
    };
  }

  int survivors(int unsynced, RandomGenerator random) {
    if (this == ALL) {
      return 0;
    }
    return this == NONE ? unsynced : random.nextInt(unsynced + 1);
  }
}
