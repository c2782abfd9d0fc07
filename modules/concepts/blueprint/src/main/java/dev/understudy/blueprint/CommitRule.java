package dev.understudy.blueprint;

import java.util.SortedMap;

/** Decides which entries a leader may acknowledge. See {@link Blueprint#withCommitRule}. */
@FunctionalInterface
public interface CommitRule {
  /**
   * The index of the last entry that enough disks hold, from 0 to {@code own}.
   *
   * @param own the leader's disk has the log up to here
   * @param followers the same for each follower, by name; 0 if it has not answered yet
   */
  long committed(long own, SortedMap<String, Long> followers);
}
