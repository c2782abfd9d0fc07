package dev.understudy.storage;

import dev.understudy.storage.ExactlyOnceStore.Answer;
import dev.understudy.storage.internal.format.FieldWriter;
import dev.understudy.storage.internal.format.SnapshotNames;
import dev.understudy.storage.internal.snapshot.Snapshots;
import dev.understudy.storage.internal.snapshot.StoreRules;
import dev.understudy.storage.internal.store.Commits;
import dev.understudy.storage.internal.store.StateWalk;
import dev.understudy.storage.internal.store.StoreHold;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * A key-value store that loses no acknowledged command. It consists of a state machine, the journal
 * of its commands, and snapshots that allow the journal to be truncated.
 *
 * <p>A command is written to the journal, made durable together with others, applied, and answered,
 * in this order. So everything that is visible is in the journal, and everything that was
 * acknowledged is there after a crash.
 *
 * <p>Not thread-safe: call all methods from the same context. No other store may use the disk.
 */
public final class DurableStore {
  /** The name of the file with the id of the store. */
  public static final String SYSTEM_FILE = "system.json";

  /**
   * The sizes of a store's files.
   *
   * @param log the sizes of its journal
   * @param blockBytes how much of a snapshot is written before the store handles other work
   */
  public record Options(WriteAheadLog.Options log, int blockBytes) {

    /** Refuses blocks of less than 1 byte or of more than 64 MiB. */
    public Options {
      if (blockBytes < 1 || blockBytes > 64 << 20) {
        throw new IllegalArgumentException(
            "blockBytes is %d; choose 1 to %d".formatted(blockBytes, 64 << 20));
      }
    }

    /** Segments of 16 MiB, which a backup can copy with little memory, and blocks of 256 KiB. */
    public static Options defaults() {
      return new Options(new WriteAheadLog.Options(16 << 20, 16 << 20), 256 << 10);
    }
  }

  private final Clock clock;
  private final StoreRules rules;
  private final OpeningReport report;
  private final WriteAheadLog log; // durable, as far as it says so itself
  private final Snapshots<ExactlyOnceStore> snapshots; // durable
  private final BackupMark mark; // durable
  private final Commits commits; // volatile: snapshot and journal give them again
  private final FieldWriter fields = new FieldWriter();
  private Future<Void> flush; // volatile, like all below: only relevant for this incarnation
  private Throwable failure;
  private Future<SnapshotFile> snapshotUnderWay;
  private int holds;

  DurableStore(
      Clock clock,
      StoreRules rules,
      OpeningReport report,
      WriteAheadLog log,
      Snapshots<ExactlyOnceStore> snapshots,
      BackupMark mark,
      Commits commits) {
    this.clock = clock;
    this.rules = rules;
    this.report = report;
    this.log = log;
    this.snapshots = snapshots;
    this.mark = mark;
    this.commits = commits;
  }

  /**
   * Opens or creates the store on a disk, from the newest intact snapshot and the journal after it.
   * Opening twice gives the same state as opening once, even if a crash came in between.
   *
   * @param clock gives the time of each commit, also if it goes back, so that a restore notices that
   * @param system the id for a new store, 32 random hex digits; an existing store keeps its own
   * @return the store, whose whole state is durable. Fails with {@link CorruptStoreException} or
   *     {@link CorruptJournalException} if data is damaged and there is no intact copy of it;
   *     nothing on the disk has then changed
   */
  public static Future<DurableStore> open(Disk disk, Options options, Clock clock, String system) {
    return open(disk, options, clock, system, StoreRules.KEPT);
  }

  /**
   * Opens a store although the end of its journal, and with it acknowledged records, is missing.
   * Use this only if there is no backup. The store continues with what is left.
   */
  public static Future<DurableStore> openWithoutItsEnd(
      Disk disk, Options options, Clock clock, String system) {
    return Future.<Void>succeededFuture()
        .compose(now -> new StoreOpening(disk, options, clock, StoreRules.KEPT, true).run(system));
  }

  static Future<DurableStore> open(
      Disk disk, Options options, Clock clock, String system, StoreRules rules) {
    return Future.<Void>succeededFuture()
        .compose(now -> new StoreOpening(disk, options, clock, rules).run(system));
  }

  /**
   * Creates a store on an empty disk that begins with an existing state, which is saved as a
   * snapshot.
   *
   * @param system the id of the new store, 32 hex digits
   * @param lsn the number of commits that led to the state, 1 or more
   * @param state the initial state; do not use it afterwards
   * @return the store, when all of it is durable; if a disk operation fails, there is no store
   * @throws IllegalArgumentException if the disk is not empty
   */
  public static Future<DurableStore> begin(
      Disk disk, Options options, Clock clock, String system, long lsn, ExactlyOnceStore state) {
    if (lsn < 1 || !disk.list().isEmpty()) {
      throw new IllegalArgumentException(
          "cannot create a store with the state after %d commits on a disk with the files %s: it needs"
                  .formatted(lsn, disk.list())
              + " an empty disk and at least 1 commit");
    }
    return new StoreOpening(disk, options, clock, StoreRules.KEPT).begin(system, lsn, state);
  }

  /**
   * Completes a store whose files were copied to this disk. Without this call it cannot be opened.
   * Sync the directory first, or a crash during this call can keep the id without some files.
   *
   * @param system the id of the store to which the files belong
   * @return succeeds when the id and the names of all files copied before are durable
   */
  public static Future<Void> identify(Disk disk, String system) {
    return StoreOpening.identify(disk, system);
  }

  /**
   * Holds the files of a store that is not open, for a backup. The store must not be opened before
   * the hold is closed. Only the end of the journal is read; no state is loaded, and nothing is
   * changed.
   *
   * @return a hold without the torn tail, if there is one, since its records were never
   *     acknowledged
   * @throws CorruptStoreException if there is no store
   * @throws CorruptJournalException if acknowledged records at the end of the journal are damaged;
   *     damage in earlier segments is found when a copy is opened
   */
  public static Hold holdClosed(Disk disk) {
    return ClosedStore.hold(disk);
  }

  /**
   * Records that a backup contains the commits up to an LSN, like {@link #backedUpTo(long)}, but
   * for a store that is not open. Its journal is made durable first, because a store refuses to
   * open without the commits that a backup contains.
   *
   * @return succeeds when this is durable
   */
  public static Future<Void> backedUpTo(Disk disk, long lsn) {
    BackupMark mark = new BackupMark(disk);
    return ClosedStore.sync(disk).compose(durable -> mark.raise(lsn));
  }

  /**
   * Executes a command once, however often it is sent; see {@link ExactlyOnceStore}. A read-only
   * command is answered from the state and not written to the journal.
   *
   * @return the answer, when it is durable. Fails with {@link SyncFailedException} if it is unknown
   *     whether it is durable, with {@link DiskFullException} if there is no room, and with {@link
   *     IllegalArgumentException} if the command is longer than the options allow. After a failed
   *     sync every later command fails until the store is opened again
   */
  public Future<Answer> execute(String client, long sequence, Command command) {
    if (failure != null) {
      return Future.failedFuture(failure);
    }
    if (command.isReadOnly()) {
      return Future.succeededFuture(new Answer.Applied(commits.state().get(command.key())));
    }
    Answer known = commits.state().known(client, sequence);
    if (known != null) {
      return Future.succeededFuture(known);
    }
    try {
      return write(client, sequence, command);
    } catch (RuntimeException refused) {
      return Future.failedFuture(refused);
    }
  }

  /**
   * Writes a snapshot while commands continue. Afterwards everything before the older of the two
   * newest snapshots is deleted, unless a {@link Hold} or a missing backup requires it. Calls while
   * a snapshot is being written share it.
   *
   * @return the snapshot, when it is durable and was read back intact. If it fails, no data is lost
   */
  public Future<SnapshotFile> snapshot() {
    if (snapshotUnderWay == null) {
      Future<SnapshotFile> written = cutFront().compose(cut -> writeSnapshot());
      if (written.isComplete()) {
        return written;
      }
      snapshotUnderWay = written.onComplete(done -> snapshotUnderWay = null);
    }
    return snapshotUnderWay;
  }

  /** The intact snapshots, oldest first; at most two. */
  public List<SnapshotFile> snapshotFiles() {
    return snapshots.whole();
  }

  /** The durable journal, oldest first, without gaps. */
  public List<Extent> extents() {
    return log.extents();
  }

  /** Keeps all current files until the hold is closed. */
  public Hold hold() {
    holds++;
    return new StoreHold(
        snapshots.disk(),
        system(),
        commits.last(),
        lastTime(),
        snapshotFiles(),
        extents(),
        this::release);
  }

  /**
   * Records that a backup contains the commits up to an LSN. After the first call, the journal
   * after the highest recorded LSN is kept until it is backed up as well, however long that takes.
   *
   * @return succeeds when this is durable
   * @throws IllegalArgumentException if there is no durable commit with this LSN yet
   */
  public Future<Void> backedUpTo(long lsn) {
    if (lsn < 0 || lsn > log.durableLsn()) {
      throw new IllegalArgumentException(
          "no backup can hold commit %d: %d are durable".formatted(lsn, log.durableLsn()));
    }
    return mark.raise(lsn);
  }

  /** The LSN up to which backups contain the commits, or -1 if none was ever recorded. */
  public long backedUpTo() {
    return mark.lsn();
  }

  /** The unique id of the store, 32 hex digits. */
  public String system() {
    return report.system();
  }

  /** The LSN of the newest commit that is durable and applied, or 0 if there is none. */
  public long lastLsn() {
    return commits.last().lsn();
  }

  /** The time of that commit, or the beginning of 1970 if there is none. */
  public Instant lastTime() {
    return Instant.ofEpochMilli(commits.lastMillis());
  }

  /** The value of a key, or null. */
  public String get(String key) {
    return commits.state().get(key);
  }

  /** A copy of all keys and values. Later commands do not change it. */
  public SortedMap<String, String> content() {
    return commits.state().snapshot();
  }

  /** A copy of all clients' sessions. Later commands do not change it. */
  public SortedMap<String, ExactlyOnceStore.Session> sessions() {
    return commits.state().sessions();
  }

  /**
   * A fingerprint of content and sessions, which is equal for equal state on every node and JDK.
   */
  public long stateHash() {
    return commits.state().stateHash();
  }

  /** What was found when the store was opened. */
  public OpeningReport report() {
    return report;
  }

  /** Closes the files without a flush. Commands that are not answered yet never will be. */
  public void close() {
    log.close();
  }

  private Future<Answer> write(String client, long sequence, Command command) {
    Commit commit = new Commit(clock.millis(), client, sequence, command);
    commit.writeTo(fields.clear());
    long lsn = log.append(fields.written());
    Future<Answer> answer = commits.add(lsn, log.lastChecksum(), commit);
    commits.applyTo(rules.mayApplyTo(log));
    Future<Void> asked = log.flush();
    if (asked != flush) {
      flush = asked; // one callback for all commands that wait for the same sync
      asked.onSuccess(done -> flushed()).onFailure(this::stop);
    }
    return answer;
  }

  private void flushed() {
    commits.applyTo(rules.mayApplyTo(log));
    commits.answerTo(log.durableLsn());
  }

  private void stop(Throwable cause) {
    failure = cause;
    commits.fail(cause);
  }

  private Future<SnapshotFile> writeSnapshot() {
    long lsn = rules.lsnOfSnapshot(lastLsn(), log);
    List<SnapshotFile> whole = snapshots.whole();
    if (!whole.isEmpty() && whole.get(whole.size() - 1).lsn() == lsn) {
      return Future.succeededFuture(whole.get(whole.size() - 1));
    }
    SnapshotFile stamp = new SnapshotFile(
        SnapshotNames.of(lsn), lsn, commits.last().checksum(), commits.lastMillis(), 0, 0);
    StateWalk walk = commits.state().walk(rules);
    return Future.<Void>succeededFuture()
        .compose(now -> snapshots.write(stamp, walk))
        .onComplete(done -> commits.state().thaw())
        .compose(written -> cutFront().map(written));
  }

  /** Deletes all but the two newest snapshots, and the journal that both of them cover. */
  private Future<Void> cutFront() {
    if (holds > 0) {
      return Future.succeededFuture();
    }
    return Future.<Void>succeededFuture().compose(now -> {
      snapshots.deleteOthers();
      long lsn = rules.mayCutTo(snapshots.whole(), lastLsn());
      return log.truncateBefore((mark.lsn() < 0 ? lsn : Math.min(lsn, mark.lsn())) + 1);
    });
  }

  private void release() {
    holds--;
    cutFront();
  }
}
