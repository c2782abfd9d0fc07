package dev.understudy.zoo.storage;

import static dev.understudy.storage.internal.ViolatedPromise.require;

import dev.understudy.storage.CorruptJournalException;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.JournalTwin;
import dev.understudy.storage.Recovered;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.SyncFailedException;
import dev.understudy.storage.UnsyncedLoss;
import dev.understudy.storage.WriteAheadLog;
import dev.understudy.storage.internal.SlowSyncs;
import dev.understudy.zoo.storage.JournalStep.Append;
import dev.understudy.zoo.storage.JournalStep.Crash;
import dev.understudy.zoo.storage.JournalStep.EndSync;
import dev.understudy.zoo.storage.JournalStep.FailSync;
import dev.understudy.zoo.storage.JournalStep.Flush;
import dev.understudy.zoo.storage.JournalStep.Kill;
import dev.understudy.zoo.storage.JournalStep.Rot;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A random run of a journal with appends, flushes, slow and failing syncs, killed processes, bit
 * rot, and power failures even during recovery. Throws {@link AssertionError} if W1, W2, W3, W5 or
 * W6 is broken; the message begins with the number.
 */
public final class JournalChaos {
  private static final WriteAheadLog.Options SMALL = new WriteAheadLog.Options(300, 64);

  private final JournalTwin journal;
  private final Map<Seen, Integer> seen = new EnumMap<>(Seen.class);
  private final SlowSyncs syncs = new SlowSyncs();
  private final SimulatedDisk disk;

  private Random tearing = new Random(0);
  private WriteAheadLog log;
  private List<Buffer> appended = new ArrayList<>();
  private List<Long> marks = new ArrayList<>(); // the number of durable records at each append
  private long acknowledged;
  private int recovered; // by the last recovery; durable since then, whoever requested it
  private boolean flushFailed;
  private boolean syncFails; // a sync has failed or will fail, since the last power failure

  /** What can happen in a run, to be counted: one in which nothing happened proves nothing. */
  public enum Seen {
    CRASH,
    LOST_RECORD,
    TORN_TAIL,
    FAILED_FLUSH,
    INTERRUPTED_RECOVERY,
    ROT_REFUSED,
    ROT_CUT
  }

  /** Opens an empty journal. */
  public JournalChaos(JournalTwin journal) {
    this.journal = journal;
    this.disk = new SimulatedDisk(() -> tearing.nextLong(), syncs::delay);
    reopen(-1);
  }

  /** Plays one step. */
  public void step(JournalStep step) {
    switch (step) {
      case Crash crash -> cutPower(crash);
      case EndSync _ -> endSync();
      case JournalStep _ when flushFailed -> checkNothingIsPromisedAnyMore();
      case Append append -> append(append);
      case Flush _ -> flush();
      case FailSync _ -> {
        syncFails = true;
        disk.failNextSync();
      }
      case Kill _ -> kill();
      case Rot rot -> rot(rot);
    }
  }

  /** Cuts the power a last time, and returns what has happened. */
  public Map<Seen, Integer> end() {
    cutPower(new Crash(UnsyncedLoss.ALL, -1, 0));
    return seen;
  }

  private void append(Append append) {
    byte[] payload = new byte[append.bytes()];
    new Random(appended.size()).nextBytes(payload);
    marks.add(log.durableLsn());
    appended.add(Buffer.buffer(payload));
    long lsn = log.append(appended.get(appended.size() - 1));
    require(lsn == appended.size(), "W3", "record %d got LSN %d", appended.size(), lsn);
  }

  private void flush() {
    long covered = log.lastLsn();
    WriteAheadLog asked = log;
    log.flush()
        .onSuccess(done -> acknowledged = Math.max(acknowledged, covered))
        .onFailure(cause -> flushFailed = flushFailed || asked == log);
  }

  private void endSync() {
    if (syncs.count() > 0) {
      syncs.end(0);
    }
  }

  private void checkNothingIsPromisedAnyMore() {
    require(log.flush().failed(), "W5", "a flush succeeded after one had failed");
    try {
      log.append(Buffer.buffer("too late"));
    } catch (SyncFailedException expected) {
      count(Seen.FAILED_FLUSH);
      return;
    }
    require(false, "W5", "an append succeeded after a flush had failed");
  }

  private void cutPower(Crash crash) {
    count(Seen.CRASH);
    tearing = new Random(crash.chance());
    disk.unsyncedLoss(crash.loss());
    disk.crash();
    syncFails = false;
    reopen(crash.powerCutAfter());
  }

  /** Kills the process. Data that a failed sync left in the page cache may or may not be lost. */
  private void kill() {
    if (!syncFails) {
      reopen(-1);
    }
  }

  private void reopen(int powerCutAfter) {
    syncs.clear();
    flushFailed = false;
    Future<Recovered> opening = journal.open(disk, SMALL);
    for (int ended = 0; !opening.isComplete() && ended != powerCutAfter; ended++) {
      require(syncs.count() > 0, "W1", "the journal does not open, although no sync is left");
      endSync();
    }
    if (opening.succeeded()) {
      check(opening.result());
    } else {
      require(
          !opening.failed() || opening.cause() instanceof SyncFailedException,
          "W1",
          "the journal does not open: %s",
          opening.cause());
      count(Seen.INTERRUPTED_RECOVERY);
      disk.crash();
      reopen(-1);
    }
  }

  private void check(Recovered found) {
    List<Buffer> records = found.records();
    String sentence = found.report().sentence();
    require(isPrefix(records), "W1", "recovery returned what was not appended: %s", sentence);
    require(
        records.size() >= recovered, "W6", "%d records were recovered; %s", recovered, sentence);
    require(
        records.size() >= acknowledged,
        "W1",
        "%d records were acknowledged; %s",
        acknowledged,
        sentence);
    seen.merge(Seen.LOST_RECORD, appended.size() - records.size(), Integer::sum);
    if (!found.report().isClean()) {
      count(Seen.TORN_TAIL);
    }
    goOn(found);
  }

  private boolean isPrefix(List<Buffer> records) {
    return records.size() <= appended.size() && records.equals(appended.subList(0, records.size()));
  }

  private void goOn(Recovered found) {
    log = found.log();
    appended = new ArrayList<>(found.records());
    marks = new ArrayList<>(marks.subList(0, appended.size()));
    recovered = appended.size();
    acknowledged = recovered;
  }

  private void rot(Rot rot) {
    cutPower(new Crash(UnsyncedLoss.ALL, -1, 0));
    int left = rot.place();
    long bytes = disk.used();
    for (String name : disk.list()) {
      DiskFile file = disk.open(name);
      int at = bytes == 0 ? 0 : (int) (left % bytes);
      if (at < file.size()) {
        openRotten(name, at, 1 << rot.bit());
        return;
      }
      left = at - (int) file.size();
    }
  }

  private void openRotten(String file, int at, int bitmask) {
    disk.corrupt(file, at, bitmask);
    Future<Recovered> opening = journal.open(disk, SMALL);
    while (!opening.isComplete() && syncs.count() > 0) {
      endSync();
    }
    if (opening.failed()) {
      Throwable cause = opening.cause();
      require(cause instanceof CorruptJournalException, "W2", "rot is not refused, but: %s", cause);
      count(Seen.ROT_REFUSED);
      disk.corrupt(file, at, bitmask);
      reopen(-1);
      return;
    }
    Recovered found = opening.result();
    long vouchedFor = appended.isEmpty() ? 0 : Collections.max(marks);
    int left = found.records().size();
    require(
        isPrefix(found.records()) && left < appended.size(),
        "W2",
        "the damage to byte %d of %s went unnoticed",
        at,
        file);
    require(
        left >= vouchedFor, "W2", "%d records were vouched for, and %d are left", vouchedFor, left);
    count(Seen.ROT_CUT);
    goOn(found);
  }

  private void count(Seen what) {
    seen.merge(what, 1, Integer::sum);
  }
}
