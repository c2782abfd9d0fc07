package dev.understudy.replica;

import dev.understudy.replica.Followers.Progress;
import dev.understudy.replica.Snapshot.Sending;
import dev.understudy.replication.Entry;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.replication.ReplicationMessage.SnapshotChunk;
import dev.understudy.replication.ReplicationMessage.SnapshotOffer;
import java.util.List;

/**
 * Sends a leader's log to its followers, to each from its own position and with a bounded amount
 * under way. If the log no longer reaches back that far, or if it is cheaper, it sends a snapshot
 * first.
 */
final class LogShipping {
  private static final int MOST_ENTRIES_UNDER_WAY = 4096;

  private final long epoch;
  private final ReplicaData data;
  private final int mostPerAppend;
  private final CommitRule commitRule;
  private final HostNode.Host host;

  LogShipping(
      long epoch, ReplicaData data, int mostPerAppend, CommitRule commitRule, HostNode.Host host) {
    this.epoch = epoch;
    this.data = data;
    this.mostPerAppend = mostPerAppend;
    this.commitRule = commitRule;
    this.host = host;
  }

  /** Sends the entries that the follower is missing, up to the limit. */
  void ship(Progress follower) {
    while (follower.sending == null
        && follower.next <= data.lastIndex()
        && follower.next - follower.flushed() <= MOST_ENTRIES_UNDER_WAY) {
      send(follower, mostPerAppend);
    }
  }

  /**
   * Sends a heartbeat, which contains the commit index. A follower that has missed entries answers with
   * its position. A follower that gets a snapshot is asked for its progress.
   */
  void beat(Progress follower) {
    if (follower.sending == null) {
      send(follower, 0);
    } else if (follower.sending.stamp().index() < data.log().base()) {
      begin(follower, data.snapshot()); // the log after the old one is gone
    } else {
      follower.sending.beat();
    }
  }

  /** Sends the commit index, unless the follower gets a snapshot. */
  void tellCommitted(Progress follower) {
    if (follower.sending == null) {
      send(follower, 0);
    }
  }

  /** Continues from the position that the follower reports. */
  void onMissing(Progress follower, long after) {
    if (follower.sending != null && after < follower.sending.stamp().index()) {
      return; // sent before it heard of the snapshot
    }
    follower.sending = null;
    Snapshot snapshot = data.snapshotFor(after);
    if (after > data.lastIndex()) {
      onDiverged(follower);
    } else if (snapshot != null) {
      begin(follower, snapshot);
    } else {
      follower.next = after + 1;
    }
  }

  /**
   * The follower has other entries in the part that its snapshot covers, so it needs a snapshot of this
   * epoch. If there is none yet, it asks again. If no snapshot can be committed without this follower,
   * it gets one that is committed as soon as it has it.
   */
  void onDiverged(Progress follower) {
    Snapshot snapshot = data.snapshotOf(epoch);
    Snapshot next = snapshot == null ? data.nextOf(epoch) : null;
    if (next != null && commitRule.isCommittedBy(follower, next)) {
      snapshot = next;
    }
    if (snapshot != null && follower.sending == null) {
      begin(follower, snapshot);
    }
  }

  private void begin(Progress follower, Snapshot snapshot) {
    data.noteSending(snapshot, follower.name);
    follower.next = snapshot.index() + 1;
    follower.sending = new Sending(
        snapshot,
        data.bounds().mostUnderWay(),
        stamp -> host.send(follower.name, new SnapshotOffer(epoch, stamp)),
        chunk -> host.send(follower.name, new SnapshotChunk(epoch, chunk)));
    follower.sending.begin();
  }

  private void send(Progress follower, int most) {
    ReplicaLog log = data.log();
    follower.next = Math.max(follower.next, log.base() + 1); // the log begins there
    long previous = follower.next - 1;
    List<Entry> entries = log.from(follower.next, most);
    follower.next += entries.size();
    host.send(
        follower.name,
        new Append(epoch, previous, log.epochAt(previous), entries, data.committed()));
  }
}
