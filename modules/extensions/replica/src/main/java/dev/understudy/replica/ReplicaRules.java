package dev.understudy.replica;

import dev.understudy.replication.Mode;
import dev.understudy.replication.reads.ReadRules;
import dev.understudy.replication.standby.TreeRules;
import dev.understudy.storage.ExactlyOnceStore.Session;
import java.util.SortedMap;

/**
 * The rules of a replica, one per method, so that a broken twin can omit exactly one. Each omission
 * is a mistake that people have really made.
 */
public class ReplicaRules {
  /** The number of copies that a mode requires. SEMI_SYNC waits for this number of followers. */
  protected int copies(Mode mode, int members, int followers) {
    return mode.copies(members, followers);
  }

  /**
   * Whether an entry may be committed by counting its copies. An entry of an earlier epoch may not,
   * because a later leader might not have it. It is committed with the first entry of our own epoch
   * after it (Raft §5.4.2).
   */
  protected boolean isOurs(long epochOfEntry, long epoch) {
    return epochOfEntry == epoch;
  }

  /**
   * Whether a follower that has flushed the log up to this index has every acknowledged write: what
   * we have committed, and what earlier leaders may have committed, which is before our own first
   * entry.
   */
  protected boolean hasCaughtUp(long flushed, long committed, long ledFrom) {
    return flushed > ledFrom && flushed >= committed;
  }

  /**
   * Whether enough members know a configuration for it to apply. Every operator hears from a
   * majority, and so from a member that knows it.
   */
  protected boolean isKnown(int know, int members) {
    return know > members / 2;
  }

  /** An epoch is promised only once. Otherwise two operators could each have a leader for it. */
  protected boolean mayPromise(long surveyed, long epoch) {
    return surveyed > epoch;
  }

  /**
   * Whether a replica that lost its disk must rejoin. It has forgotten its promises, and entries
   * for which it was counted.
   */
  protected boolean mustRejoin() {
    return true;
  }

  /**
   * The number of other replicas that must tell a rejoining replica their epoch. Every majority
   * includes one of them, even if it also counted the lost disk.
   */
  protected int answersNeeded(int others) {
    return others / 2 + 1;
  }

  /** The durability of a write whose client requested this one; null for that of the mode. */
  protected Durability kept(Durability wish) {
    return wish;
  }

  /** Whether a leader changes the mode step by step, as the next four rules say. */
  protected boolean isJoint() {
    return true;
  }

  /** Whether writes must satisfy the new mode, too, from the moment of the request on. */
  protected boolean isJointAtOnce() {
    return isJoint();
  }

  /**
   * The mode that entries must satisfy before a leader decides on the new mode. While SYNC applies,
   * the next leader is one of the in-sync members; otherwise it is one of a majority. Both must
   * have what was promised.
   */
  protected Mode between(Mode from, Mode to) {
    return from == Mode.SYNC || to == Mode.SYNC ? Mode.QUORUM : to;
  }

  /** Whether the entries from before the change satisfy that mode. */
  protected boolean isSafe(long reached, long begun) {
    return reached >= begun || !isJoint();
  }

  /** Whether the old mode applies, too, until a majority knows the new one. */
  protected boolean isJointUntilKnown() {
    return isJoint();
  }

  /** Whether SEMI_SYNC waits for its followers again after it continued alone. */
  protected boolean waitsAgain(boolean hasCaughtUp) {
    return hasCaughtUp;
  }

  /** S4: whether a snapshot up to this index may be used, given the commit index. */
  protected boolean mayStandFor(long index, long committed) {
    return index <= committed;
  }

  /** S3: whether a snapshot that was received in chunks may replace the log. */
  protected boolean isWhole(Snapshot snapshot) {
    return snapshot.isWhole();
  }

  /** S1: the sessions of clients that a replica restores from a snapshot. */
  protected SortedMap<String, Session> sessions(SortedMap<String, Session> sessions) {
    return sessions;
  }

  /**
   * R4: whether entries can be appended.
   *
   * @param isThere whether our log has the entry before them
   * @param isEmpty whether our log has no entries after its snapshot
   */
  protected boolean fits(boolean isThere, boolean isEmpty) {
    return isThere;
  }

  /** The rules by which it feeds standbys. */
  protected TreeRules tree() {
    return new TreeRules();
  }

  /**
   * The last entry that a follower reports as applied, when it has flushed the log up to this
   * index.
   */
  protected long toldApplied(long applied, long flushed) {
    return applied;
  }

  /** The rules by which it answers readers. */
  protected ReadRules reads() {
    return new ReadRules();
  }
}
