package dev.understudy.cluster;

import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.journal.WalContent;
import dev.understudy.cluster.internal.journal.WalJournal;
import dev.understudy.cluster.internal.journal.WalRules;
import dev.understudy.storage.Disk;
import dev.understudy.storage.RecoveryReport;
import dev.understudy.storage.SnapshotJournal;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The journal of a node that does not run: what a backup reads, and what a restore writes. */
public final class StoredJournal {
  private final List<Buffer> records;
  private final WalContent all = newContent();
  private final Journal.Recovered content;
  private final long lsn;
  private final List<String> flaws;
  private final boolean isWhole;

  private StoredJournal(List<Buffer> records, long lsn, List<String> flaws, boolean isWhole) {
    this.records = records;
    this.lsn = lsn;
    this.flaws = List.copyOf(flaws);
    this.isWhole = isWhole;
    records.forEach(all::take);
    content = all.found();
  }

  /** A journal with these saved states, a snapshot up to index {@code start}, and later entries. */
  public static StoredJournal of(
      List<? extends Record> states,
      long start,
      List<? extends Record> snapshot,
      List<? extends Record> entries) {
    WalContent encoder = newContent();
    List<Buffer> records = new ArrayList<>();
    states.forEach(state -> records.add(encoder.done(WalContent.STATE, state)));
    snapshot.forEach(piece -> records.add(encoder.piece(piece)));
    records.add(WalContent.end(start, snapshot.size()));
    entries.forEach(entry -> records.add(encoder.done(WalContent.ENTRY, entry)));
    return new StoredJournal(records, records.size(), List.of(), true);
  }

  /** Reads what a node would find on this disk, like {@link SnapshotJournal#read}. */
  public static StoredJournal read(Disk disk) {
    return read(disk, null);
  }

  /** The same up to the first damage, which makes it not whole. Throws if no entry lies before that. */
  public static StoredJournal salvage(Disk disk) {
    return read(disk, new ArrayList<>());
  }

  private static StoredJournal read(Disk disk, List<Buffer> behind) {
    List<Buffer> records = new ArrayList<>();
    List<String> flaws = new ArrayList<>();
    RecoveryReport end =
        SnapshotJournal.read(disk, WalJournal.OPTIONS, records::add, flaws::add, behind);
    boolean isWhole = behind == null || end.isClean();
    if (!isWhole) {
      flaws.add("the journal is damaged in " + end.file() + " at offset " + end.offset() + ": "
          + end.reason());
      WalContent before = newContent();
      records.forEach(before::take);
      long last = behind.stream() // entries that the node has deleted later must not come back
          .filter(record -> record.getByte(0) == WalContent.CUT)
          .mapToLong(cut -> Math.max(before.start(), cut.getLong(1)))
          .reduce(before.lastIndex(), Math::min);
      if (last == 0) {
        throw new IllegalArgumentException(String.join("; ", flaws)
            + ". No entry lies before the damage: use another member's folder, or a backup");
      }
      records.add(WalContent.cut(last));
      behind.removeIf(record -> record.getByte(0) != WalContent.ENTRY);
      flaws.add("the log is saved up to entry " + last + ". Missing is what the damaged part held,"
          + " and the readable entries behind it (" + behind.size() + ")");
    } else if (!end.file().isEmpty()) {
      flaws.add("the journal has a torn end in " + end.file() + ", which is left out");
    }
    return new StoredJournal(records, end.base() + end.records(), flaws, isWhole);
  }

  private static WalContent newContent() {
    return new WalContent(RecordSerializer.REPEATABLE.binary(), WalRules.KEPT);
  }

  /** Writes it to an empty disk, and succeeds when it is durable. */
  public Future<Void> writeTo(Disk disk) {
    return SnapshotJournal.open(disk, WalJournal.OPTIONS).compose(opened -> {
      opened.journal().append(records);
      return opened.journal().flush().andThen(done -> opened.journal().close());
    });
  }

  /** Adds its records to a digest. */
  public void update(MessageDigest digest) {
    records.forEach(record -> digest.update(record.getBytes()));
  }

  /** The saved record of this type, if any. */
  public <R extends Record> Optional<R> state(Class<R> type) {
    return content.state(type);
  }

  /** The index before the first entry of the log. */
  public long start() {
    return content.start();
  }

  /** The records of the snapshot; none if the log is whole. */
  public <R extends Record> List<R> snapshot(Class<R> type) {
    return content.snapshot(type);
  }

  /** The entries after {@link #start}. */
  public <E extends Record> List<E> log(Class<E> type) {
    return content.log(type);
  }

  /**
   * Its content for people, one record in each line: the saved states, the snapshot with the index at
   * which it ends, the entries with their indexes, and staged parts. This needs none of their classes.
   */
  public Stream<String> lines() {
    return all.lines();
  }

  /** The number of its last record. */
  public long lsn() {
    return lsn;
  }

  /** The damage that was found, a sentence each. */
  public List<String> flaws() {
    return flaws;
  }

  /** False if it may lack something that its node has acknowledged. */
  public boolean isWhole() {
    return isWhole;
  }

  /** The same journal, which is not {@link #isWhole whole} for this reason. */
  public StoredJournal lacking(String reason) {
    return new StoredJournal(
        records, lsn, Stream.concat(flaws.stream(), Stream.of(reason)).toList(), false);
  }
}
