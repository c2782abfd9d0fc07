package dev.understudy.replication.standby;

import dev.understudy.replication.Chunk;
import dev.understudy.replication.Entry;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.replication.Stamp;
import java.util.List;

/** The messages between replicas of a tree and their upstreams and downstreams. */
public sealed interface StandbyMessage {
  /**
   * From a standby to its new upstream: send me the entries after this one.
   *
   * @param label the best label that it has ever had
   * @param index the index of the last entry that it has, or of the last that both may have
   * @param epoch the epoch of that entry
   * @param base the end of the snapshot in front of its log, which it cannot truncate
   */
  record Subscribe(Label label, long index, long epoch, long base) implements StandbyMessage {
    /** From a standby that has its whole log. */
    public Subscribe(Label label, long index, long epoch) {
      this(label, index, epoch, 0);
    }

    @Override
    public String toString() {
      return "Subscribe[label=" + label + ", index=" + index + ", epoch=" + epoch
          + (base == 0 ? "" : ", base=" + base) + "]";
    }
  }

  /**
   * From an upstream: append these committed entries after the given one. Without entries it is a
   * heartbeat.
   *
   * @param label the label of the upstream
   * @param end the leader's commit index, as far as the upstream knows
   * @param previousIndex the index before the first of the entries
   * @param previousEpoch the epoch of the entry there
   * @param entries the entries after it
   */
  record Feed(Label label, long end, long previousIndex, long previousEpoch, List<Entry> entries)
      implements StandbyMessage {
    public Feed {
      entries = List.copyOf(entries);
    }

    /** The index of the last of the entries. */
    public long lastIndex() {
      return previousIndex + entries.size();
    }

    /** The same as a message from a leader, with all entries committed. */
    Append asAppend() {
      return new Append(label.epoch(), previousIndex, previousEpoch, entries, lastIndex());
    }

    @Override
    public String toString() {
      String what = entries.isEmpty()
          ? "heartbeat at " + previousIndex
          : entries.size() == 1
              ? String.valueOf(lastIndex())
              : (previousIndex + 1) + ".." + lastIndex();
      return "Feed[" + what + ", label=" + label + ", end=" + end + "]";
    }
  }

  /**
   * From an upstream whose log does not reach back to the standby's position, or would cost more:
   * take this snapshot.
   */
  record Offer(Label label, long end, Stamp stamp) implements StandbyMessage {}

  /** The answer: send me this chunk and the following ones. */
  record Wanted(Stamp stamp, int chunk) implements StandbyMessage {}

  /** From an upstream: a chunk. */
  record Handed(Label label, long end, Chunk chunk) implements StandbyMessage {}

  /** From a standby: my entries differ from yours in a part that my snapshot covers. */
  record Differs() implements StandbyMessage {}

  /** From a standby: my disk has your log up to this index. */
  record Fed(long index) implements StandbyMessage {}

  /**
   * The answer to a standby that is not accepted, because its label is as good as this one, or its
   * log is longer.
   */
  record Refused(Label label) implements StandbyMessage {}

  /** From a standby that has another upstream: stop sending. */
  record Unsubscribe() implements StandbyMessage {}

  /** From a member that feeds standbys to its leader: what is your label? */
  record LabelWanted(long epoch) implements StandbyMessage {}

  /** The answer of the leader. */
  record LabelTold(Label label) implements StandbyMessage {}
}
