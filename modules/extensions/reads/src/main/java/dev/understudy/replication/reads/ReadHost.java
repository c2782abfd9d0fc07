package dev.understudy.replication.reads;

import java.time.Duration;
import java.util.List;

/** What {@link Serving} needs from its replica. Indexes count entries from 1. */
public interface ReadHost {
  /**
   * The role of the replica.
   *
   * @param epoch the latest epoch that it has heard of
   * @param leader the leader of that epoch; "" if it does not know
   * @param upstream the replica that it follows; "" if there is none
   * @param isMember whether it may confirm a leader; a replica that lost its disk may not
   * @param mayVouch whether it leads and knows everything that earlier leaders may have
   *     acknowledged
   * @param others the other members, if it leads
   */
  record Role(
      long epoch,
      String leader,
      String upstream,
      boolean isMember,
      boolean mayVouch,
      List<String> others) {
    public Role {
      others = List.copyOf(others);
    }
  }

  /** Its role now. */
  Role role();

  /** Time on the replica's own clock. */
  Duration now();

  /** Sends a message as soon as everything that this turn saved is durable. */
  void send(String to, Record message);

  /** Runs an action once after a delay; replaces a timer of that name. */
  void setTimer(String name, Duration delay, Runnable action);

  /** The last entry that {@link #get} takes into account; a leader applies entries before they are committed. */
  long applied();

  /** The commit index, as far as it is known here. */
  long committed();

  /** The last entry that a snapshot covers; 0 if there is none. */
  long base();

  /** The epoch of the entry with this index, which is between the base and the end; 0 for index 0. */
  long epochAt(long index);

  /** The value of a key, or null. */
  String get(String key);
}
