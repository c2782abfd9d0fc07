package dev.understudy.replica;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.replica.Durability.Point;
import dev.understudy.replication.Chunk;
import dev.understudy.replication.Entry;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.replication.ReplicationMessage.Diverged;
import dev.understudy.replication.ReplicationMessage.Flushed;
import dev.understudy.replication.ReplicationMessage.Missing;
import dev.understudy.replication.ReplicationMessage.SnapshotChunk;
import dev.understudy.replication.ReplicationMessage.SnapshotOffer;
import dev.understudy.replication.ReplicationMessage.SnapshotWanted;
import dev.understudy.replication.Stamp;
import java.util.ArrayList;
import java.util.List;

/**
 * What a replica does with the messages of its leader. It appends entries that fit after its own.
 * If the leader's log does not reach back far enough, it receives a snapshot: each chunk is staged
 * on the disk next to the old log, which is replaced only when all chunks are there and match the
 * stamp (S3).
 */
public final class Following {
  /** The received part of a snapshot: which one, and the number of its chunks. */
  public record State(Stamp stamp, int chunks) {}

  private final ReplicaData data;
  private final ReplicaRules rules;
  private final HostNode.Host host;

  private final List<Chunk> chunks; // durable: they are staged
  private Stamp stamp; // durable as soon as there is a chunk; null if no snapshot was offered

  /** Continues with the chunks that were staged before this start. */
  public Following(List<Chunk> staged, ReplicaData data, ReplicaRules rules, HostNode.Host host) {
    this.data = data;
    this.rules = rules;
    this.host = host;
    chunks = new ArrayList<>(staged);
    stamp = staged.isEmpty() ? null : staged.get(0).stamp();
  }

  /**
   * Appends the entries that fit after its own, and applies what is committed.
   *
   * @return the answer, to be sent when that is durable
   */
  public Record take(Append append) {
    ReplicaLog log = data.log();
    if (append.previousIndex() < log.base()) {
      return takeAfterBase(append);
    }
    boolean isThere = log.has(append.previousIndex(), append.previousEpoch());
    if (!rules.fits(isThere, log.length() == 0)) {
      return refused(append, log);
    }
    long index = append.previousIndex();
    for (Entry entry : append.entries()) {
      index++;
      if (!log.has(index, entry.epoch())) {
        data.cutFrom(index);
        data.add(entry);
      }
    }
    long last = index;
    InvariantBroken.unless(
        log.lastIndex() >= last,
        "R4 entries follow each other without a gap",
        () -> "a follower has accepted entries up to " + last + ", and its log ends at entry "
            + log.lastIndex());
    data.commit(Math.min(append.committed(), index), false);
    data.applyUpTo(data.committed(), (applied, request, answer) -> {}); // the leader answers
    return new Flushed(append.epoch(), index, rules.toldApplied(data.applied(), index));
  }

  private Record refused(Append append, ReplicaLog log) {
    if (append.previousIndex() == log.base()) {
      data.hasParted();
      return new Diverged(append.epoch());
    }
    return new Missing(append.epoch(), log.lastAgreementBefore(append.previousIndex() + 1));
  }

  /** A snapshot covers some of these entries, and only the last of those can be compared. */
  private Record takeAfterBase(Append append) {
    long base = data.log().base();
    List<Entry> entries = append.entries();
    int covered = (int) Math.min(base - append.previousIndex(), entries.size() + 1);
    if (covered > entries.size()) {
      return new Missing(append.epoch(), base);
    }
    long epochThere = entries.get(covered - 1).epoch();
    List<Entry> rest = entries.subList(covered, entries.size());
    return take(new Append(append.epoch(), base, epochThere, rest, append.committed()));
  }

  /** Whether the leader must hear of these entries before they are flushed. */
  static boolean isToldWritten(Append append) {
    for (Entry entry : append.entries()) {
      Request request = entry.request();
      if (request != null && !request.wish().isEmpty()) {
        Durability wish = Durability.wished(request.wish());
        if (wish != null && wish.point() == Point.WRITTEN) {
          return true;
        }
      }
    }
    return false;
  }

  /** Answers which chunk it needs first, or why it needs no snapshot. */
  public Record onOffer(SnapshotOffer offer) {
    if (!data.mayBeReplacedBy(offer.stamp())) {
      return declined(offer.epoch(), offer.stamp());
    }
    if (!offer.stamp().equals(stamp)) {
      forget();
      stamp = offer.stamp();
    }
    return new SnapshotWanted(offer.epoch(), stamp, chunks.size());
  }

  /** Saves a chunk if it is the next one. With the last one the snapshot replaces the log. */
  public Record onChunk(SnapshotChunk message) {
    Chunk chunk = message.chunk();
    if (!data.mayBeReplacedBy(chunk.stamp())) {
      return declined(message.epoch(), chunk.stamp());
    }
    stamp = stamp == null ? chunk.stamp() : stamp;
    if (chunk.stamp().equals(stamp) && chunk.number() == chunks.size() && completes(chunk)) {
      return new Flushed(message.epoch(), chunk.stamp().index(), data.applied());
    }
    Stamp wanted = stamp == null ? chunk.stamp() : stamp;
    return new SnapshotWanted(message.epoch(), wanted, chunks.size());
  }

  /**
   * Takes the next chunk.
   *
   * @return whether it was the last one, so that the snapshot has replaced the log
   */
  private boolean completes(Chunk chunk) {
    chunks.add(chunk);
    Snapshot snapshot = Snapshot.of(chunks);
    if (rules.isWhole(snapshot)) {
      data.replaceBy(snapshot);
      chunks.clear();
      stamp = null;
      return true;
    } else if (chunks.size() < stamp.chunks()) {
      host.stage(chunk);
    } else {
      host.trace("the " + stamp + " does not add up to what it should: starts again");
      forget();
    }
    return false;
  }

  private void forget() {
    if (!chunks.isEmpty()) {
      host.unstage();
      chunks.clear();
    }
    stamp = null;
  }

  /** It has what the snapshot covers, or may have it: then the next entries will show that. */
  private Record declined(long epoch, Stamp declined) {
    return data.log().has(declined.index(), declined.epoch())
        ? new Flushed(epoch, declined.index(), data.applied())
        : new Missing(epoch, data.log().base());
  }

  /** The received part of a snapshot. */
  public State state() {
    return new State(stamp, chunks.size());
  }
}
