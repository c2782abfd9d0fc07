package dev.understudy.suites;

import static dev.understudy.suites.JournalPromises.COMES_BACK;
import static dev.understudy.suites.JournalPromises.DIRECTORY;
import static dev.understudy.suites.JournalPromises.LIVE;
import static dev.understudy.suites.JournalPromises.TAIL;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.TracedDisk;
import dev.understudy.storage.UnsyncedLoss;
import dev.understudy.suites.JournalSuite.OpenJournal;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A journal under test, with a client that remembers which records it appended and which were
 * acknowledged.
 */
final class JournalRehearsal {
  private static final int MOST_SYNCS = 1000;

  private final JournalSuite suite;
  private final TracedDisk disk;
  private final List<Buffer> appended = new ArrayList<>();
  private OpenJournal journal;
  private int promised;

  JournalRehearsal(JournalSuite suite, TracedDisk disk) {
    this.suite = suite;
    this.disk = disk;
  }

  /** Opens a journal on a new disk. */
  static JournalRehearsal opened(JournalSuite suite, TracedDisk disk) {
    JournalRehearsal rehearsal = new JournalRehearsal(suite, disk);
    rehearsal.open();
    return rehearsal;
  }

  /** The number of records appended so far. */
  int appended() {
    return appended.size();
  }

  /** The number of acknowledged records, which are the first ones. */
  int promised() {
    return promised;
  }

  /** Appends records and requests a flush. Fails if either is refused. */
  Future<Void> write(String... records) {
    try {
      for (String record : records) {
        append(record);
      }
    } catch (RuntimeException refused) {
      disk.note("the append is refused");
      return Future.failedFuture(refused);
    }
    return flush();
  }

  /** Appends a record without a flush. */
  void append(String record) {
    journal.append(Buffer.buffer(record));
    appended.add(Buffer.buffer(record));
  }

  Future<Void> flush() {
    int covered = appended.size();
    long call = disk.called("records up to " + covered);
    return journal
        .flush()
        .onSuccess(done -> {
          promised = Math.max(promised, covered);
          disk.returned(call, true, "promised");
        })
        .onFailure(cause -> disk.returned(call, false, "refused"));
  }

  /** Writes records. They are acknowledged when this returns. */
  void promise(String... records) {
    Future<Void> flush = write(records);
    settle();
    InvariantBroken.unless(
        flush.succeeded(),
        LIVE,
        () -> "the disk has finished all syncs, and the flush "
            + (flush.failed() ? "failed: " + flush.cause() : "has not ended"));
  }

  /** Lets all syncs finish. */
  void settle() {
    settleUntil(() -> false);
  }

  /** Lets syncs finish, but no more of them than this condition needs. */
  void settleUntil(BooleanSupplier condition) {
    for (int ended = 0; !condition.getAsBoolean() && disk.endSync(); ended++) {
      InvariantBroken.unless(
          ended < MOST_SYNCS, LIVE, "it requests another sync whenever one has ended");
    }
  }

  /** Simulates a power failure, and opens the journal, which must have all acknowledged records. */
  void cutPowerAndOpen(UnsyncedLoss loss) {
    disk.cutPower(loss);
    InvariantBroken.unless(
        promised == 0 || !disk.list().isEmpty(),
        DIRECTORY,
        () -> promised + " records were acknowledged, and now there is no file at all");
    open();
  }

  /** Opens the journal, and lets it finish its work. */
  void open() {
    Future<? extends OpenJournal> opening = begin();
    settle();
    take(opening);
  }

  /** Begins to open the journal. */
  Future<? extends OpenJournal> begin() {
    try {
      return suite.open(disk);
    } catch (RuntimeException thrown) {
      return Future.failedFuture(thrown);
    }
  }

  /** Continues with an opened journal, which must have all acknowledged records. */
  void take(Future<? extends OpenJournal> opening) {
    InvariantBroken.unless(opening.isComplete(), LIVE, "the opening does not end");
    if (opening.failed()) {
      throw new InvariantBroken(
          TAIL, "no acknowledged record is damaged, and it does not open: " + opening.cause());
    }
    journal = opening.result();
    List<Buffer> found = List.copyOf(journal.records());
    disk.note("opened with " + found.size() + " records");
    expectPrefix(found);
    InvariantBroken.unless(
        found.size() >= promised,
        COMES_BACK,
        () -> promised + " records were acknowledged, and " + found.size() + " were recovered");
    appended.subList(found.size(), appended.size()).clear();
    promised = found.size();
  }

  /** Checks that the records found are the first ones appended. */
  void expectPrefix(List<Buffer> found) {
    InvariantBroken.unless(
        found.size() <= appended.size(),
        COMES_BACK,
        () -> appended.size() + " records were appended, and " + found.size() + " were recovered");
    for (int i = 0; i < found.size(); i++) {
      Buffer expected = appended.get(i);
      Buffer is = found.get(i);
      int number = i + 1;
      InvariantBroken.unless(
          is.equals(expected),
          COMES_BACK,
          () -> "record " + number + " was " + shown(expected) + ", and recovered as " + shown(is));
    }
  }

  /** All visible bytes of a disk, by file. */
  static TreeMap<String, Buffer> bytesOn(TracedDisk disk) {
    TreeMap<String, Buffer> bytes = new TreeMap<>();
    disk.list().forEach(name -> bytes.put(name, disk.content(name)));
    return bytes;
  }

  private static String shown(Buffer record) {
    String text = record.toString().replaceAll("[^ -~]", "?");
    return "'" + (text.length() > 40 ? text.substring(0, 40) + "…" : text) + "'";
  }
}
