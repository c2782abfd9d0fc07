package dev.understudy.cluster.internal.journal;

import dev.understudy.cluster.SetAside;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** The stable storage of one node. Everything that was flushed survives a crash. */
public interface Journal {

  /** What a node finds on its disk when it starts. */
  interface Recovered {
    /** The record of this type that was saved last. */
    default <R> Optional<R> state(Class<R> type) {
      return state("", type);
    }

    /** The record of this type that was saved last with this label. */
    <R> Optional<R> state(String label, Class<R> type);

    /** The index before the first entry of the log: 0 unless a snapshot replaces the front. */
    long start();

    /** The records of that snapshot, in order. */
    <R> List<R> snapshot(Class<R> type);

    /** The entries of the log after the snapshot, in order. */
    <E> List<E> log(Class<E> type);

    /** The records that were staged since the log was last replaced, in order. */
    <R> List<R> staged(Class<R> type);
  }

  /** Opens what is on the disk, after a crash as after an ordinary start. */
  Future<Recovered> open();

  /** The number of the last durable record, for any thread; 0 if records are not numbered. */
  default long durableLsn() {
    return 0;
  }

  /** Writes a record in place of the previous one of its type. */
  default void save(Object state) {
    save("", state);
  }

  /**
   * Writes a record in place of the previous one with its type and label. A label is empty or ends
   * with a space, so that it cannot be taken for a part of the type's name.
   */
  void save(String label, Object state);

  /** Writes the next entry of the log. */
  void append(Object entry);

  /**
   * Removes the entries after index {@code length}. Refuses to remove entries that a snapshot
   * replaces.
   */
  void truncate(long length);

  /** True while a snapshot is being written, so that {@link #compact} must not be called. */
  boolean isCompacting();

  /**
   * Replaces all entries up to an index of the log with these records. They become durable in the
   * background; a crash before that leaves the log as it was.
   *
   * @return succeeds when they are durable; fails if the log keeps its front on the disk
   */
  Future<Void> compact(long index, List<?> snapshot);

  /**
   * The records of the log's snapshot, each of which is read from the disk when it is requested. Empty
   * unless that snapshot is in a file of its own.
   */
  default <R> Optional<List<R>> stored(Class<R> type) {
    return Optional.empty();
  }

  /** Writes a record next to the log, after the others that were staged. */
  void stage(Object record);

  /** Discards all staged records. */
  void unstage();

  /** Replaces the whole log up to an index with these records, and discards all staged ones. */
  void replace(long index, List<?> snapshot);

  /**
   * Writes data that the node is about to delete to a separate file. It is durable before anything
   * that is written later. If the disk is full this throws, and the node must not delete the data.
   */
  void setAside(SetAside aside);

  /**
   * Sets a file of a series aside in the same way, and deletes the surplus ones. It takes the lines one
   * by one. If it throws, it leaves no part of the file.
   *
   * @return the size of the file
   */
  long setAside(AsideSeries series, long number, Iterator<String> lines);

  /** All files that are set aside, by name. */
  List<SetAside> setAside();

  /**
   * Makes everything that was written durable. After a failure it is unknown what is durable, and
   * the node must stop: a successful retry would prove nothing.
   */
  Future<Void> flush();

  /**
   * Crashes the node. {@code unflushed} says what happens to unflushed data; null leaves it to
   * chance.
   */
  void crash(UnsyncedLoss unflushed);

  /** The exception for a log or snapshot that is loaded with another type than it contains. */
  static IllegalStateException otherType(String from, String found, Class<?> loaded) {
    return new IllegalStateException("the "
        + from
        + " holds a "
        + found
        + " but is loaded as "
        + loaded.getSimpleName()
        + ": append only one type of "
        + (from.equals("log") ? "entry" : "record")
        + ", which may be a record with a sealed interface as its field, and load it");
  }

  /** Refuses to truncate a log to a length that it does not have, or that a snapshot covers. */
  static void checkTruncation(long length, long start, long lastIndex) {
    if (length < start || length > lastIndex) {
      throw new IllegalArgumentException(
          "cannot truncate the log to %d entries: it has those from %d to %d; to remove entries that a"
                  .formatted(length, start + 1, lastIndex)
              + " snapshot covers, replace the log");
    }
  }

  /** Refuses a snapshot for an index that is not in the log. */
  static void checkCompaction(long index, long start, long lastIndex) {
    boolean keepsAllEntries = index == 0 && start == 0;
    if (!keepsAllEntries && (index <= start || index > lastIndex)) {
      throw new IllegalArgumentException(
          "a snapshot cannot replace the log up to %d: it has the entries from %d to %d"
              .formatted(index, start + 1, lastIndex));
    }
  }

  /** Refuses a log that would begin before its first entry. */
  static void checkReplacement(long index) {
    if (index < 0) {
      throw new IllegalArgumentException(
          "a snapshot cannot replace the log up to %d: entries count from 1".formatted(index));
    }
  }
}
