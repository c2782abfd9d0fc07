package dev.understudy.raft;

import dev.understudy.cluster.Position;

/** The messages that {@link RaftServer} has in addition to {@link RaftMessage}. */
public sealed interface ServerMessage {
  /** The piece of a snapshot with this number, from 0 (Figure 13). The last is answered like entries. */
  record InstallSnapshot(
      long term, long lastIndex, long lastTerm, int offset, String data, boolean done)
      implements ServerMessage {}

  /** Says how many pieces of this snapshot have arrived. */
  record InstallSnapshotReply(long term, long lastIndex, int received) implements ServerMessage {}

  /** Tells the leader's successor to start an election. */
  record TimeoutNow(long term) implements ServerMessage {}

  /** Asks whether the receiver is still in the sender's term. */
  record Confirm(long term, long round) implements ServerMessage {}

  /** Says that it is. With the round 0 it answers nothing, and asks to hear of commits at once. */
  record ConfirmReply(long term, long round) implements ServerMessage {}

  /** Says that the sender has an empty disk and waits to be admitted. */
  record Join(long nonce) implements ServerMessage {}

  /** Answers {@link Join}: the receiver is a learner at this committed position. */
  record Welcome(long nonce, Position position) implements ServerMessage {}

  /** Tells the leader of this term which forms of commands and state the sender reads. */
  record Release(long term, String forms) implements ServerMessage {}

  /** The hash of the sender's state after this entry, and that of the form of its state. */
  record Digest(long index, int form, long hash, boolean isAnswer) implements ServerMessage {}

  /** Confirms the {@link Release} whose forms have this hash code; 0 asks for one again. */
  record ReleaseReply(long term, int hash) implements ServerMessage {}
}
