package dev.understudy.replication.reads;

import dev.understudy.cluster.Position;
import java.time.Duration;
import java.util.List;

/** The messages between readers and replicas, and between replicas that determine their age. */
public sealed interface ReadMessage {
  /**
   * From a reader: what is the value of this key?
   *
   * @param number identifies this request of the reader
   * @param key the key
   * @param seen the entries that the answer must include, at most one of each epoch; an entry
   *     implies all before it
   * @param mostAge the maximum age of the answer; null for any age
   * @param patience how long the replica may wait until it can answer
   */
  record Read(long number, String key, List<Position> seen, Duration mostAge, Duration patience)
      implements ReadMessage {
    public Read {
      seen = List.copyOf(seen);
    }
  }

  /**
   * The answer.
   *
   * @param number the number of the request
   * @param value the value, or null
   * @param position the last entry that the value takes into account
   * @param age the value takes every entry into account that was committed this long before the
   *     request; null if the request has no maximum age
   */
  record Found(long number, String value, Position position, Duration age) implements ReadMessage {}

  /**
   * The answer if the replica may be further behind than allowed.
   *
   * @param number the number of the request
   * @param age the lowest age that it can guarantee; null if there is none
   * @param leader the replica to ask instead, or ""
   */
  record TooStale(long number, Duration age, String leader) implements ReadMessage {}

  /**
   * The answer if the replica does not have yet what the reader has seen, or must not return it
   * yet.
   *
   * @param number the number of the request
   * @param committed the last entry that it may return
   * @param leader the replica to ask instead, or ""
   */
  record Behind(long number, Position committed, String leader) implements ReadMessage {}

  /**
   * The answer if an entry that the reader has seen is lost, because a later leader has replaced
   * it. It is also given if that cannot be determined, because a snapshot covers the position.
   *
   * @param number the number of the request
   * @param lost the entry that was seen
   * @param instead an entry of a later epoch, at the same position or before it; after it if that
   *     is the end of a snapshot
   */
  record Lost(long number, Position lost, Position instead) implements ReadMessage {}

  /** The answer if too many readers are waiting. */
  record Full(long number, int waiting) implements ReadMessage {}

  /**
   * From a replica to the one that it follows: how old is what you know?
   *
   * @param asked the time of the question, on the sender's clock
   */
  record AskAge(Duration asked) implements ReadMessage {}

  /**
   * The answer.
   *
   * @param asked the time in the question
   * @param age every entry that was committed this long before the answer ...
   * @param committed ... is in the log up to this one
   */
  record Age(Duration asked, Duration age, Position committed) implements ReadMessage {}

  /**
   * From a leader to the other members: do you know of any later epoch than mine?
   *
   * @param epoch its epoch
   * @param asked the time of the question, on its clock
   */
  record Confirm(long epoch, Duration asked) implements ReadMessage {}

  /** The answer if it knows of none. A member that knows of a later epoch does not answer. */
  record Confirmed(long epoch, Duration asked) implements ReadMessage {}
}
