package dev.understudy.backup;

import java.time.Instant;
import java.util.List;

/** The point up to which a store is restored. */
public sealed interface Goal {

  /** True if a restore to this point contains the commit with this number and time. */
  default boolean includes(long lsn, long epochMillis) {
    return true;
  }

  /** Everything in the newest chain. */
  record Latest() implements Goal {
    @Override
    public String toString() {
      return "the latest point";
    }
  }

  /** Exactly the first {@code lsn} commits. */
  record ToIndex(long lsn) implements Goal {
    @Override
    public boolean includes(long commit, long epochMillis) {
      return commit <= lsn;
    }

    @Override
    public String toString() {
      return "record " + lsn;
    }
  }

  /** All commits up to and including this millisecond. */
  record ToTime(Instant time) implements Goal {
    @Override
    public boolean includes(long commit, long epochMillis) {
      return epochMillis <= time.toEpochMilli();
    }

    @Override
    public String toString() {
      return time.toString();
    }
  }

  /** Everything in a chain up to this link. */
  record ToLink(String id) implements Goal {
    @Override
    public String toString() {
      return id;
    }
  }

  /**
   * The last of these links that ends within this goal; this goal if there is none.
   *
   * @throws RefusedBackupException if this is a time that a wrong clock has left in doubt
   */
  default Goal lastWholeOf(List<Link> links) {
    ClockCheck.byManifests(this, links);
    Goal last = this;
    for (Link link : links) {
      Point end = link.manifest().to();
      last = includes(end.lsn(), end.time().toEpochMilli()) ? new ToLink(link.id()) : last;
    }
    return last;
  }
}
