package dev.understudy.storage;

import dev.understudy.storage.internal.format.SnapshotNames;
import dev.understudy.storage.internal.snapshot.RecordsTarget;
import dev.understudy.storage.internal.snapshot.RecordsWalk;
import dev.understudy.storage.internal.snapshot.SnapshotReader;
import dev.understudy.storage.internal.snapshot.SnapshotRecords;
import dev.understudy.storage.internal.snapshot.Snapshots;
import dev.understudy.storage.internal.snapshot.StoreRules;
import dev.understudy.storage.internal.wal.JournalRules;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * A journal whose front can be replaced by a snapshot: fewer records with the same meaning. The two
 * newest snapshots are kept, and the journal after the older one, in case the newer one is
 * corrupted.
 *
 * <p>Not thread-safe: call all methods from the same context. No other journal may use the disk.
 */
public final class SnapshotJournal {

  /**
   * An open journal with its content.
   *
   * @param journal ready for the next record; all its records are durable
   * @param snapshot the records of the newest intact snapshot; empty if there is none
   * @param records the payloads after that snapshot
   */
  public record Opened(SnapshotJournal journal, List<Buffer> snapshot, List<Buffer> records) {
    public Opened {
      snapshot = List.copyOf(snapshot);
      records = List.copyOf(records);
    }
  }

  private final WriteAheadLog log; // durable, as far as it says so itself
  private final Snapshots<List<Buffer>> snapshots; // durable
  private final StoreRules rules;
  private boolean isUnderWay; // volatile: an unfinished snapshot is ignored after a crash

  private SnapshotJournal(WriteAheadLog log, Snapshots<List<Buffer>> snapshots, StoreRules rules) {
    this.log = log;
    this.snapshots = snapshots;
    this.rules = rules;
  }

  /**
   * Opens or creates the journal on a disk, from the newest intact snapshot and the records after
   * it. Opening twice gives the same as opening once, even if a crash came in between. Without a
   * snapshot it behaves like {@link WriteAheadLog#open(Disk, WriteAheadLog.Options)}.
   *
   * @return the journal. Fails with {@link CorruptStoreException} or {@link
   *     CorruptJournalException} if data is damaged and there is no intact copy of it; nothing on
   *     the disk has then changed
   */
  public static Future<Opened> open(Disk disk, DurableStore.Options options) {
    return open(disk, options, StoreRules.KEPT);
  }

  static Future<Opened> open(Disk disk, DurableStore.Options options, StoreRules rules) {
    return Future.<Void>succeededFuture().compose(now -> opening(disk, options, rules));
  }

  private static Future<Opened> opening(Disk disk, DurableStore.Options options, StoreRules rules) {
    Snapshots<List<Buffer>> snapshots =
        new Snapshots<>(disk, rules, options.blockBytes(), RecordsTarget::new);
    SnapshotReader.Loaded<List<Buffer>> loaded = snapshots.takeLoaded();
    WriteAheadLog.Base base =
        loaded == null ? WriteAheadLog.Base.START : loaded.file().base();
    List<Buffer> records = new ArrayList<>();
    // Even a corrupted snapshot proves by its name that its records were durable (S4).
    long promised = SnapshotNames.newestLsn(disk);
    return WriteAheadLog.open(
            disk,
            options.log(),
            JournalRules.KEPT,
            base,
            promised,
            (lsn, payload) -> records.add(copied(payload)))
        .recover(cause ->
            Future.failedFuture(StoreOpening.refusal("journal", snapshots.damaged(), cause)))
        .map(opened -> {
          SnapshotNames.halfWrittenIn(disk).forEach(disk::delete);
          return new Opened(
              new SnapshotJournal(opened.log(), snapshots, rules),
              loaded == null ? List.of() : loaded.state(),
              records);
        });
  }

  /**
   * Reads what {@link #open} would find, and changes nothing: a torn tail stays where it is.
   *
   * @param records gets those of the snapshot, then the later ones
   * @param damage gets the {@link #damagedSnapshots}
   * @param behind if it is not null, damage ends the reading and this list gets the intact records
   *     behind it. The report is then clean unless durable records may be lost: of a mere torn tail
   *     it only names the file
   * @throws CorruptJournalException where opening would fail; or a {@link CorruptStoreException}
   */
  public static RecoveryReport read(
      Disk disk,
      DurableStore.Options options,
      Consumer<Buffer> records,
      Consumer<String> damage,
      List<Buffer> behind) {
    Snapshots<List<Buffer>> snapshots =
        new Snapshots<>(disk, StoreRules.KEPT, options.blockBytes(), RecordsTarget::new);
    SnapshotReader.Loaded<List<Buffer>> loaded = snapshots.takeLoaded();
    if (loaded != null) {
      loaded.state().forEach(records);
    }
    long promised = SnapshotNames.newestLsn(disk);
    try {
      Recovery recovery = new Recovery(
          disk,
          options.log(),
          JournalRules.KEPT,
          loaded == null ? WriteAheadLog.Base.START : loaded.file().base(),
          promised,
          (lsn, payload) -> records.accept(copied(payload)));
      RecoveryReport end = behind == null
          ? recovery.inspect()
          : recovery.salvage((lsn, payload) -> behind.add(copied(payload)));
      damageIn(snapshots, end.base() + end.records() >= promised).forEach(damage);
      return end;
    } catch (CorruptJournalException cause) {
      throw (RuntimeException) StoreOpening.refusal("journal", snapshots.damaged(), cause);
    }
  }

  /** What is wrong with the snapshots that were bypassed when it was opened, a sentence each. */
  public List<String> damagedSnapshots() {
    return damageIn(snapshots, true);
  }

  private static List<String> damageIn(Snapshots<?> snapshots, boolean isMadeUpFor) {
    return snapshots.damaged().stream()
        .map(found -> "the snapshot " + found
            + (isMadeUpFor ? "; other files make up for it, but check this disk" : ""))
        .toList();
  }

  private static Buffer copied(ByteBuffer payload) {
    byte[] bytes = new byte[payload.remaining()];
    payload.get(bytes);
    return Buffer.buffer(bytes);
  }

  /** Writes a record, like {@link WriteAheadLog#append(Buffer)}. */
  public long append(Buffer payload) {
    return log.append(payload);
  }

  /**
   * Writes these records with one call to the disk for every 256 KiB. The files are the same as if
   * each record were appended by itself. After an exception some of them may have been written, so
   * the journal must be opened again.
   */
  public void append(List<Buffer> payloads) {
    log.append(payloads);
  }

  /** Makes all records appended so far durable, like {@link WriteAheadLog#flush()}. */
  public Future<Void> flush() {
    return log.flush();
  }

  /** The LSN of the newest record, or 0 if there is none. */
  public long lastLsn() {
    return log.lastLsn();
  }

  /** The LSN up to which all records are known to be durable. */
  public long durableLsn() {
    return log.durableLsn();
  }

  /** The durable part of the journal, oldest first, without gaps. */
  public List<Extent> extents() {
    return log.extents();
  }

  /** The intact snapshots, oldest first; at most two. */
  public List<SnapshotFile> snapshotFiles() {
    return snapshots.whole();
  }

  /**
   * The records of one of the {@link #snapshotFiles} by their numbers, from 0. Each is read when it is
   * requested, which throws if the file is damaged there or has been deleted.
   */
  public IntFunction<Buffer> recordsOf(SnapshotFile snapshot) {
    return new SnapshotRecords(snapshots, snapshot);
  }

  /** True while a snapshot is being written. */
  public boolean isSnapshotUnderWay() {
    return isUnderWay;
  }

  /**
   * Writes a snapshot, block by block, while records are appended. Afterwards everything before the
   * older of the two newest snapshots is deleted.
   *
   * @param records the records that replace all records appended so far. Each is requested when it
   *     is written, so its content must not change until then
   * @return the snapshot, when it is durable and was read back intact. If it fails, no data is lost
   * @throws IllegalStateException if another snapshot is being written
   */
  public Future<SnapshotFile> snapshot(Iterator<Buffer> records) {
    if (isUnderWay) {
      throw new IllegalStateException("a snapshot is being written: try again when it is done");
    }
    isUnderWay = true;
    WriteAheadLog.Base end = log.end();
    log.roll();
    SnapshotFile stamp =
        new SnapshotFile(SnapshotNames.of(end.lsn()), end.lsn(), end.checksum(), 0, 0, 0);
    return cutFront()
        .compose(cut -> rules.flush(log))
        .compose(flushed -> snapshots.write(stamp, new RecordsWalk(records)))
        .compose(written -> cutFront().map(written))
        .onComplete(done -> isUnderWay = false);
  }

  /** Closes the files without a flush. */
  public void close() {
    log.close();
  }

  /** Deletes all but the two newest snapshots, and the journal that both of them cover. */
  private Future<Void> cutFront() {
    return Future.<Void>succeededFuture().compose(now -> {
      snapshots.deleteOthers();
      return log.truncateBefore(rules.mayCutTo(snapshots.whole(), log.durableLsn()) + 1);
    });
  }
}
