package dev.understudy.storage;

import java.util.ArrayDeque;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The changes to a file or a directory that are visible but not durable, oldest first.
 *
 * @param <T> what is changed
 */
final class UnsyncedChanges<T> {

  /** A change that can be repeated on the durable version. */
  @FunctionalInterface
  interface Change<T> {
    void applyTo(T durable);

    /**
     * Applies what is left of the change if the power fails in the middle of it; by default
     * nothing.
     */
    default void tearOnto(T durable, RandomGenerator random) {}
  }

  private final T durable;
  private final ArrayDeque<Change<T>> changes = new ArrayDeque<>();
  private long gone; // how many changes have left the queue: gives every change its number
  private boolean hasForgotten;

  /** @param durable what a sync makes the changes to */
  UnsyncedChanges(T durable) {
    this.durable = durable;
  }

  void add(Change<T> change) {
    changes.add(change);
  }

  /** The number of the newest change, up to which a sync that begins now has to cover. */
  long newest() {
    return gone + changes.size();
  }

  /** Applies the changes up to this number to the durable version, because a sync has succeeded. */
  void settle(long upTo) {
    while (gone < upTo) {
      changes.remove().applyTo(durable);
      gone++;
    }
  }

  /**
   * Drops the changes up to this number, because a sync has failed. They stay visible, but no later
   * sync writes them: the operating system has marked their pages as clean.
   */
  void forget(long upTo) {
    while (gone < upTo) {
      changes.remove();
      gone++;
      hasForgotten = true;
    }
  }

  /** True if a failed sync has dropped changes since the last power failure. */
  boolean hasForgotten() {
    return hasForgotten;
  }

  /** Removes all changes and returns them, for a power failure that does not keep their order. */
  List<Change<T>> takeAll() {
    List<Change<T>> all = List.copyOf(changes);
    forget(newest());
    return all;
  }

  /** Simulates a power failure that keeps the order of the changes. */
  void crash(UnsyncedLoss loss, RandomGenerator random) {
    settle(gone + loss.survivors(changes.size(), random));
    if (loss == UnsyncedLoss.TORN && !changes.isEmpty()) {
      changes.peek().tearOnto(durable, random);
    }
    forget(newest());
    hasForgotten = false;
  }
}
