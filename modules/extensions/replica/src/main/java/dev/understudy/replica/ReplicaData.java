package dev.understudy.replica;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.replication.Chunk;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Stamp;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * The data of every replica, whether it leads or follows: the log, the commit index, and the state.
 * A follower applies committed entries. A leader applies an entry as soon as its own disk has it,
 * and holds the answer back until it may be sent.
 *
 * <p>When the log has become long, a snapshot replaces its front. The snapshot is taken from the
 * applied state, and is used when that is committed (S4) and enough entries follow it.
 */
public final class ReplicaData {
  /**
   * The beginning of the log.
   *
   * @param base the snapshot in front of the log; null if there is none
   * @param next a newer snapshot that will replace it; null if there is none
   * @param isParted whether the leader has other entries in the part that the snapshot covers
   */
  public record Front(Stamp base, Stamp next, boolean isParted) {}

  /**
   * The counters of a replica since it started.
   *
   * @param setAside the number of entries that it deleted and set aside for its operator
   * @param snapshotsSent how often it began to send a snapshot, to a follower or standby
   * @param snapshotsTaken how often a snapshot from another replica replaced its log
   */
  public record Counts(long setAside, long snapshotsSent, long snapshotsTaken) {}

  /** An entry that was removed from the log, with its index, as it is set aside for the operator. */
  record CutEntry(long index, Entry entry) {}

  /** Learns the result of the request in the entry with this index. */
  public interface Listener {
    void applied(long index, Request request, Answer answer);
  }

  private static final long MOST_LOG_CHARACTERS = 4 << 20;

  private final HostNode.Host host;
  private final ReplicaRules rules;
  private final LogBounds bounds;
  private final ReplicaLog log; // durable: acknowledged writes are in it
  private Snapshot front; // durable: it covers the log up to the base; null if that is 0
  private boolean isParted; // volatile: the leader says it again

  // Volatile, because the leader says it again, and the log is applied again.
  private Snapshot next; // will replace the front; null if none was taken
  private boolean isTaking; // a large one, on another thread
  private long committed;
  private long
      promised; // what this replica committed as a leader in a mode that promises to keep it
  private ExactlyOnceStore store;
  private long applied;
  private long setAside;
  private long snapshotsSent;
  private long snapshotsTaken;

  /** Restores what was saved: the chunks of the snapshot in front of the log, and the entries after it. */
  public ReplicaData(
      List<Chunk> chunks,
      List<Entry> recovered,
      LogBounds bounds,
      ReplicaRules rules,
      HostNode.Host host) {
    this.host = host;
    this.rules = rules;
    this.bounds = bounds;
    front = chunks.isEmpty() ? null : Snapshot.of(chunks);
    log = front == null
        ? new ReplicaLog(recovered)
        : new ReplicaLog(front.index(), front.stamp().epoch(), recovered);
    committed = log.base();
    restoreFront();
  }

  /** Returns to the state in the snapshot; the entries after it are applied again. */
  private void restoreFront() {
    applied = log.base();
    store = front == null
        ? new ExactlyOnceStore()
        : ExactlyOnceStore.of(front.values(), rules.sessions(front.sessions()));
  }

  /** The log. Only this class changes it. */
  public ReplicaLog log() {
    return log;
  }

  /** The index of the last entry of the log. */
  public long lastIndex() {
    return log.lastIndex();
  }

  /** The commit index, as far as this replica has heard. */
  public long committed() {
    return committed;
  }

  /** The index of the last entry applied. */
  public long applied() {
    return applied;
  }

  /** The keys and values after the last entry applied. */
  public SortedMap<String, String> values() {
    return store.snapshot();
  }

  /** The value of a key after the last entry applied, or null. */
  public String get(String key) {
    return store.get(key);
  }

  /** The limits for the log and for the transfer of snapshots. */
  public LogBounds bounds() {
    return bounds;
  }

  ExactlyOnceStore store() {
    return store;
  }

  void add(Entry entry) {
    host.append(entry); // first, for it throws when the disk is full
    log.add(entry);
  }

  /**
   * Removes the entries from this index on, which the leader of a later epoch does not have. They are
   * set aside for the operator first, because clients may have got acknowledgements for them.
   */
  public void cutFrom(long index) {
    if (index > lastIndex()) {
      return;
    }
    host.trace("cuts its entries from " + index + " to " + lastIndex() + ": no leader has them");
    keepsPromises(index - 1, () -> "delete entry " + index);
    setAside(index);
    log.truncate(index - 1);
    host.truncate(index - 1);
    committed = Math.min(committed, index - 1);
    if (next != null && next.index() >= index) {
      next = null;
    }
    if (applied >= index) {
      restoreFront();
    }
  }

  /** Saves the entries from this index on for the operator, because no other replica may have them. */
  private void setAside(long index) {
    List<CutEntry> cut = new ArrayList<>();
    for (long i = index; i <= lastIndex(); i++) {
      cut.add(new CutEntry(i, log.at(i)));
    }
    if (!cut.isEmpty()) {
      host.setAside(
          "cut-from-" + index + "-to-" + lastIndex() + "-of-epoch-" + log.lastEpoch(), cut);
      setAside += cut.size();
    }
  }

  private void keepsPromises(long last, Supplier<String> what) {
    InvariantBroken.unless(
        last >= promised,
        "R1 an acknowledged write is never lost",
        () -> host.self() + " would have to " + what.get()
            + ", although its log is committed up to entry " + promised);
  }

  /** Moves the commit index forward; {@code isPromise} says whether the mode promises to keep these entries. */
  public void commit(long index, boolean isPromise) {
    committed = Math.max(committed, index);
    if (isPromise) {
      promised = Math.max(promised, index);
    }
  }

  /** Applies the entries up to this index in order, each of them once (R6). */
  public void applyUpTo(long index, Listener listener) {
    while (applied < index) {
      applied++;
      Request request = log.at(applied).request();
      if (request != null && SessionExpiry.isExpiry(request)) {
        SessionExpiry.apply(request, store);
      } else if (request != null) {
        Durability.checkKnown(request.wish());
        Answer answer = store.apply(request.client(), request.sequence(), request.command());
        listener.applied(applied, request, answer);
      }
    }
  }

  /** The newest snapshot that is committed; null if there is none. */
  public Snapshot snapshot() {
    return next != null && isCommitted(next) ? next : front;
  }

  private boolean isCommitted(Snapshot snapshot) {
    return rules.mayStandFor(snapshot.index(), committed);
  }

  /** The snapshot to send to a replica that has the entries up to this index; null if the log is cheaper. */
  public Snapshot snapshotFor(long after) {
    Snapshot newest = snapshot();
    boolean isCheaper = newest != null
        && after < newest.index()
        && newest.characters()
            < log.characters(Math.max(after, log.base()), newest.index(), Snapshot.OVERHEAD);
    return after < log.base() || isCheaper ? newest : null;
  }

  /** The newest committed snapshot if it ends in this epoch; otherwise null, and one is taken. */
  public Snapshot snapshotOf(long epoch) {
    Snapshot newest = snapshot();
    if (newest != null && newest.stamp().epoch() == epoch) {
      return newest;
    }
    if (next == null || next.stamp().epoch() < epoch) {
      take();
    }
    return null;
  }

  /** The next snapshot, which may not be committed yet, if it ends in this epoch; otherwise null. */
  Snapshot nextOf(long epoch) {
    return next != null && next.stamp().epoch() == epoch ? next : null;
  }

  /**
   * Replaces the front of the log by a snapshot, if the log has become long, in entries or in
   * characters.
   *
   * @param isAwaited whether a snapshot is being sent, so that the entries after it are needed soon:
   *     then the log may be twice as long
   */
  public void shorten(boolean isAwaited) {
    int most = isAwaited ? 2 * bounds.mostEntries() : bounds.mostEntries();
    boolean isLong =
        log.length() > most && (front == null || log.length() > staggered(front.parts()));
    long mostCharacters = isAwaited ? 2 * mostLogCharacters() : mostLogCharacters();
    isLong |= log.characters() > mostCharacters;
    if (next == null && isLong && 2 * (applied - log.base()) > log.length()) {
      take(); // half of it at least, or it would soon be asked for again
    }
    if (next != null
        && isCommitted(next)
        && (log.lastIndex() - next.index() >= bounds.kept()
            || log.characters() > mostCharacters * 9 / 8) // the rest is written again
        && next.index() > log.base()
        && host.compact(next)) {
      log.compact(next.index());
      front = next;
      next = null;
    }
  }

  /** The log may be as large as the snapshot, so snapshots cost no more than the writes between them. */
  private long mostLogCharacters() {
    return Math.max(MOST_LOG_CHARACTERS, front == null ? 0 : staggered(front.characters()));
  }

  /** Replicas have the same log, so each needs a limit of its own to take a large snapshot alone. */
  private long staggered(long limit) {
    return front.characters() < MOST_LOG_CHARACTERS ? limit : limit + limit / 8 * host.rank();
  }

  /** Whether the log is far beyond its limit, and has to wait for a commit before it can shrink. */
  boolean isFull() {
    return committed < log.lastIndex() && log.characters() > 4 * mostLogCharacters();
  }

  private void take() {
    if (applied <= log.base() || isTaking) {
      return;
    }
    long index = applied;
    long epoch = log.epochAt(index);
    if (!store.isLarge()) {
      next = Snapshot.of(store, index, epoch, bounds.mostCharacters());
      return;
    }
    ExactlyOnceStore source = store;
    ExactlyOnceStore frozen = source.freeze();
    isTaking = true;
    host.offload(() -> Snapshot.of(frozen, index, epoch, bounds.mostCharacters()), taken -> {
      isTaking = false;
      source.thaw();
      if (taken.cause() instanceof Error fatal) {
        throw fatal;
      } else if (taken.failed()) {
        throw new IllegalStateException("no snapshot: " + taken.cause(), taken.cause());
      } else if (store == source) { // otherwise entries that it covers may have been cut
        next = taken.result();
      }
    });
  }

  /**
   * Whether this snapshot of a leader may replace our log: if our log ends before it, has no entry of
   * its epoch, or has another entry at its end. In these cases we have no entry after the snapshot that
   * the leader has, too.
   */
  boolean mayBeReplacedBy(Stamp stamp) {
    return log.lastIndex() < stamp.index()
        || log.lastEpoch() < stamp.epoch()
        || log.base() <= stamp.index() && !log.has(stamp.index(), stamp.epoch());
  }

  /** The leader has another entry at the end of our snapshot, so only its own snapshot helps. */
  void hasParted() {
    isParted = true;
  }

  /** Replaces the log by a snapshot of the leader. */
  void replaceBy(Snapshot snapshot) {
    keepsPromises(
        snapshot.index(),
        () -> "replace its log by a snapshot that ends at entry " + snapshot.index());
    host.trace("takes a " + snapshot.stamp() + " for its log, which ended with " + log.lastIndex());
    if (!isInLogOf(log.lastEpoch(), log.lastIndex(), snapshot)) {
      setAside(log.base() + 1);
      if (front != null && !isInLogOf(front.stamp().epoch(), front.index(), snapshot)) {
        host.setAside("given-up-" + front.stamp().fileName(), front.chunks());
      }
    }
    isParted = false;
    host.replace(snapshot);
    log.replace(snapshot.index(), snapshot.stamp().epoch());
    front = snapshot;
    next = null;
    committed = snapshot.index();
    restoreFront();
    snapshotsTaken++;
  }

  /** Counts a snapshot that this replica begins to send. */
  public void noteSending(Snapshot snapshot, String to) {
    host.trace("sends " + to + " a " + snapshot.stamp());
    snapshotsSent++;
  }

  /** The counters since it started. */
  public Counts counts() {
    return new Counts(setAside, snapshotsSent, snapshotsTaken);
  }

  /**
   * Whether our entry at this index, and all before it, are certainly in the log of the leader that has
   * this snapshot. That is known only for entries of the same epoch, because all logs agree on those.
   */
  private boolean isInLogOf(long epoch, long index, Snapshot snapshot) {
    return !isParted && epoch == snapshot.stamp().epoch() && index <= snapshot.index();
  }

  /** Throws if an invariant does not hold. */
  public void checkInvariants() {
    InvariantBroken.unless(
        committed <= log.lastIndex() && applied <= log.lastIndex(),
        "R6 only entries in the log are committed or applied",
        () -> host.self() + " has committed up to entry " + committed + " and applied up to entry "
            + applied + ", and its log ends at entry " + log.lastIndex());
    InvariantBroken.unless(
        log.base() <= committed,
        "S4 a snapshot stands only for what is committed",
        () -> host.self() + " has a snapshot up to entry " + log.base()
            + ", and its log is committed only up to entry " + committed);
  }

  /** The beginning of the log. */
  public Front front() {
    return new Front(
        front == null ? null : front.stamp(), next == null ? null : next.stamp(), isParted);
  }
}
