package dev.understudy.suites;

import static dev.understudy.suites.JournalPromises.AGAIN;
import static dev.understudy.suites.JournalPromises.COMES_BACK;
import static dev.understudy.suites.JournalPromises.FINAL;
import static dev.understudy.suites.JournalPromises.MIDDLE;
import static dev.understudy.suites.JournalPromises.WAITS;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.TracedDisk;
import dev.understudy.coach.Trial;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges a journal on one disk: when it acknowledges records, what it recovers after a power
 * failure, and both under chaos. The format and the number of its files do not matter.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class JournalSuite {
  private static final int FEW = 4;
  private static final int MANY = 40;

  /** An open journal. */
  public interface OpenJournal {

    /** The records found when the journal was opened, oldest first. */
    List<Buffer> records();

    /** Writes a record at the end. Throws an exception if the journal accepts no more records. */
    void append(Buffer record);

    /**
     * Succeeds once all records appended so far are durable. If it fails, their fate is unknown.
     */
    Future<Void> flush();
  }

  /** Opens the class under test on a disk. */
  protected abstract Future<? extends OpenJournal> open(Disk disk);

  /** Whether a failure to open with this cause is a refusal because of damage. */
  protected abstract boolean isRefusal(Throwable cause);

  @Test
  @Order(11)
  @Tag("promises")
  @DisplayName("A flush waits for its sync, and acknowledged records survive a power failure")
  void waits() {
    Trial.onDisks(FEW, disk -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      Future<Void> flush = rehearsal.write("left paw", "right paw");
      InvariantBroken.unless(
          !flush.succeeded(), WAITS, "alice got an acknowledgement before any sync had ended");
      rehearsal.settle();
      rehearsal.promise("tail");
      rehearsal.append("nobody was promised this");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      rehearsal.promise("another ear");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
    });
  }

  @Test
  @Order(12)
  @Tag("promises")
  @DisplayName(
      "The power may fail at any moment, even during a sync while more records are written")
  void anyMoment() {
    Trial.onDisksEverywhere(FEW, (disk, place) -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      List<Runnable> steps = List.of(
          () -> rehearsal.write("one"),
          () -> rehearsal.write("two"),
          disk::endSync,
          () -> rehearsal.write("three"),
          disk::endSync,
          disk::endSync,
          () -> rehearsal.write("four", "five"),
          disk::endSync,
          disk::endSync,
          disk::endSync,
          disk::endSync);
      steps.subList(0, place).forEach(Runnable::run);
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      return place < steps.size();
    });
  }

  @Test
  @Order(13)
  @Tag("promises")
  @DisplayName("After a failed sync the journal acknowledges nothing until it is opened again")
  void failedSync() {
    Trial.onDisks(FEW, disk -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw");
      disk.failNextSync();
      Future<Void> flush = rehearsal.write("right paw");
      rehearsal.settle();
      InvariantBroken.unless(
          !flush.succeeded(), FINAL, "the sync failed, and the record was acknowledged to alice");
      Future<Void> again = rehearsal.flush();
      rehearsal.settle();
      Future<Void> more = rehearsal.write("tail");
      rehearsal.settle();
      InvariantBroken.unless(
          !again.succeeded() && !more.succeeded(),
          FINAL,
          "a sync had failed, and a later record was acknowledged to alice");
      InvariantBroken.unless(
          flush.failed() && again.failed() && more.failed(),
          FINAL,
          "alice is not told that a flush has failed");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      rehearsal.promise("right paw, again");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
    });
  }

  @Test
  @Order(14)
  @Tag("promises")
  @DisplayName("A flush without new records waits for the earlier ones, and then ends")
  void flushesAgain() {
    Trial.onDisks(1, disk -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise();
      rehearsal.write("left paw");
      InvariantBroken.unless(
          !rehearsal.flush().succeeded(),
          WAITS,
          "a second flush succeeded while the sync of the first one was in flight");
      rehearsal.promise();
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
    });
  }

  @Test
  @Order(15)
  @Tag("promises")
  @DisplayName("If any sync of the opening fails, the journal does not open")
  void failedOpening() {
    Trial.onDisksEverywhere(1, (disk, place) -> {
      JournalRehearsal rehearsal = new JournalRehearsal(this, disk);
      disk.failSyncAfter(place);
      Future<? extends OpenJournal> opening = rehearsal.begin();
      rehearsal.settle();
      boolean hasFailed = disk.syncs() > place;
      InvariantBroken.unless(
          !hasFailed || opening.failed(), FINAL, "a sync failed, and the opening did not fail");
      return hasFailed;
    });
  }

  @Test
  @Order(16)
  @Tag("promises")
  @DisplayName("A file that exists may not be durable yet: its name is synced at every opening")
  void inheritedFile() {
    Trial.onDisks(1, disk -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw");
      disk.note("an operator replaces the files with copies, and syncs only their content");
      TreeMap<String, Buffer> copies = JournalRehearsal.bytesOn(disk);
      copies.keySet().forEach(disk::delete);
      disk.syncDirectory();
      copies.forEach((name, bytes) -> {
        DiskFile file = disk.open(name);
        file.append(bytes);
        file.sync();
      });
      rehearsal.settle();
      rehearsal.open();
      rehearsal.promise("right paw");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
    });
  }

  @Test
  @Order(21)
  @Tag("recovers")
  @DisplayName("Records are recovered unchanged and in order: empty ones, long ones, any bytes")
  void comesBack() {
    Trial.onDisks(1, disk -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      for (int batch = 0; batch < 5; batch++) {
        rehearsal.promise(any(disk, 20), "", any(disk, 2000), "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0");
      }
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      rehearsal.promise("twin", "twin", "long".repeat(20_000), "");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.NONE);
    });
  }

  @Test
  @Order(22)
  @Tag("recovers")
  @DisplayName("A torn tail is truncated, and later records follow the remaining ones")
  void tornTail() {
    Trial.onDisks(MANY, disk -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw", "right paw");
      rehearsal.write("tail", "left ear", "right ear", "a longer record about the left eye");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.TORN);
      rehearsal.promise("one more");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
    });
  }

  @Test
  @Order(23)
  @Tag("recovers")
  @DisplayName("Truncated at any unacknowledged byte, it opens with all acknowledged records")
  void cutAnywhere() {
    Trial.onDisksEverywhere(1, (disk, place) -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw", "right paw");
      TreeMap<String, Buffer> before = JournalRehearsal.bytesOn(disk);
      rehearsal.append("tail");
      rehearsal.append("left ear");
      disk.note("only a part of the unsynced data reaches the platter");
      boolean isThere = cutBehind(disk, before, place);
      rehearsal.settle();
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      rehearsal.promise("one more");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      return isThere;
    });
  }

  @Test
  @Order(24)
  @Tag("recovers")
  @DisplayName("Unsynced data may reach the platter in any order: a hole in it is a torn tail")
  void holeInTheTail() {
    Trial.onDisks(FEW, disk -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw");
      rehearsal.write("right paw");
      TreeMap<String, Buffer> before = JournalRehearsal.bytesOn(disk);
      rehearsal.append("written while the sync is under way");
      TreeMap<String, Buffer> hole = JournalRehearsal.bytesOn(disk);
      rehearsal.settle();
      rehearsal.append("written later");
      disk.note("the newest record reaches the platter, the one before it does not");
      punch(disk, before, hole);
      rehearsal.settle();
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
    });
  }

  @Test
  @Order(25)
  @Tag("recovers")
  @DisplayName(
      "A flipped bit in any byte is noticed, and the journal refuses to open if later records vouch")
  void flippedBits() {
    List<Consumer<JournalRehearsal>> histories = List.of(
        rehearsal -> {},
        rehearsal -> rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL),
        rehearsal -> {
          rehearsal.append("torn");
          rehearsal.cutPowerAndOpen(UnsyncedLoss.TORN);
        },
        rehearsal -> {
          rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
          rehearsal.write("nose");
          rehearsal.promise("eye");
        },
        rehearsal -> {
          rehearsal.write("nose");
          rehearsal.append("eye");
          rehearsal.settle();
        });
    Trial.onDisksEverywhere(1, (disk, place) -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw", "right paw");
      rehearsal.promise("tail", "left ear");
      histories.get(place % histories.size()).accept(rehearsal);
      int vouchedFor = rehearsal.promised();
      rehearsal.promise("right ear");
      disk.cutPower(UnsyncedLoss.ALL);
      if (!flip(disk, place / histories.size() * Byte.SIZE + disk.random().nextInt(Byte.SIZE))) {
        return false;
      }
      TreeMap<String, Buffer> before = JournalRehearsal.bytesOn(disk);
      Future<? extends OpenJournal> opening = rehearsal.begin();
      rehearsal.settle();
      if (opening.failed() && isRefusal(opening.cause())) {
        InvariantBroken.unless(
            JournalRehearsal.bytesOn(disk).equals(before),
            MIDDLE,
            "it refused to open, but has changed the files");
        return true;
      }
      InvariantBroken.unless(
          opening.succeeded(),
          MIDDLE,
          () -> "it neither opens nor refuses"
              + (opening.failed() ? ", but fails with " + opening.cause() : ""));
      List<Buffer> found = opening.result().records();
      rehearsal.expectPrefix(found);
      InvariantBroken.unless(
          found.size() >= vouchedFor,
          MIDDLE,
          () -> "it opened with " + found.size() + " of " + rehearsal.appended() + " records, and "
              + vouchedFor + " were durable when the last one was written");
      return true;
    });
  }

  @Test
  @Order(26)
  @Tag("recovers")
  @DisplayName("Recovered records are durable, even if they were only in the page cache")
  void handsOutWhatIsDurable() {
    Trial.onDisks(FEW, disk -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw");
      rehearsal.append("written, and in the page cache");
      disk.note("the process restarts, the power stays on");
      Future<? extends OpenJournal> first = rehearsal.begin();
      rehearsal.settleUntil(first::isComplete);
      rehearsal.take(first);
      int handedOut = rehearsal.promised();
      disk.cutPower(UnsyncedLoss.ALL);
      Future<? extends OpenJournal> opening = rehearsal.begin();
      rehearsal.settle();
      InvariantBroken.unless(
          opening.succeeded() && opening.result().records().size() == handedOut,
          AGAIN,
          () -> handedOut + " records were recovered, and after the power failure "
              + (opening.succeeded()
                  ? opening.result().records().size() + " were recovered"
                  : "the opening failed: " + opening.cause()));
    });
  }

  @Test
  @Order(27)
  @Tag("recovers")
  @DisplayName("After a power failure during a recovery, the next one succeeds")
  void interrupted() {
    Trial.onDisksEverywhere(MANY, (disk, place) -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw", "right paw");
      rehearsal.write("tail", "left ear", "a longer record about the left eye");
      disk.cutPower(UnsyncedLoss.TORN);
      rehearsal.begin();
      boolean isThere = true;
      for (int ended = 0; ended < place && isThere; ended++) {
        isThere = disk.endSync();
      }
      rehearsal.cutPowerAndOpen(UnsyncedLoss.TORN);
      rehearsal.promise("one more");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      return isThere;
    });
  }

  @Test
  @Order(28)
  @Tag("recovers")
  @DisplayName(
      "A record vouches only for syncs that have ended: any damage behind them is a torn tail")
  void vouchesForEndedSyncs() {
    Trial.onDisksEverywhere(1, (disk, place) -> {
      JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
      rehearsal.promise("left paw");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      rehearsal.write("nose");
      rehearsal.promise("eye");
      int acknowledgedBytes = size(disk);
      rehearsal.write("right paw");
      rehearsal.write("tail");
      rehearsal.append("left ear");
      disk.cutPower(UnsyncedLoss.NONE);
      disk.note("one byte of the unsynced data has not reached the platter");
      boolean isThere = flip(disk, (acknowledgedBytes + place) * Byte.SIZE);
      rehearsal.open();
      rehearsal.promise("one more");
      rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
      return isThere;
    });
  }

  @Test
  @Order(29)
  @Tag("recovers")
  @DisplayName("A torn tail is cut even if no record is left, and a failed sync fails that opening")
  void failedRecovery() {
    for (int intact : List.of(0, 1)) {
      Trial.onDisksEverywhere(1, (disk, place) -> {
        JournalRehearsal rehearsal = JournalRehearsal.opened(this, disk);
        rehearsal.promise(Collections.nCopies(intact, "left paw").toArray(String[]::new));
        TreeMap<String, Buffer> before = JournalRehearsal.bytesOn(disk);
        rehearsal.append("a record that is torn in its middle");
        cutBehind(disk, before, 30);
        rehearsal.settle();
        disk.cutPower(UnsyncedLoss.ALL);
        long failing = disk.syncs() + place;
        disk.failSyncAfter(place);
        Future<? extends OpenJournal> opening = rehearsal.begin();
        rehearsal.settle();
        boolean hasFailed = disk.syncs() > failing;
        InvariantBroken.unless(
            !hasFailed || opening.failed(),
            FINAL,
            "a sync of the recovery failed, and the journal opened");
        if (hasFailed) {
          rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
          rehearsal.promise("one more");
          rehearsal.cutPowerAndOpen(UnsyncedLoss.ALL);
        }
        return hasFailed;
      });
    }
  }

  @Test
  @Order(31)
  @Tag("survives-chaos")
  @DisplayName("All promises hold despite slow and failing syncs and power failures at any moment")
  void chaos() {
    Trial.onDisks(10 * MANY, disk -> new JournalUnderChaos(this, disk).run());
  }

  /**
   * Truncates the data written since then to this many bytes. Returns false if there is nothing to
   * remove.
   */
  private static boolean cutBehind(TracedDisk disk, Map<String, Buffer> before, int bytes) {
    int left = bytes;
    for (String name : disk.list()) {
      DiskFile file = disk.open(name);
      Buffer old = before.getOrDefault(name, Buffer.buffer());
      long grown = file.size() - old.length();
      file.truncate(old.length() + Math.min(grown, left));
      file.sync();
      left -= (int) Math.min(grown, left);
    }
    disk.syncDirectory();
    return left == 0;
  }

  /** Zeroes the bytes written between two moments, and keeps later ones. */
  private static void punch(TracedDisk disk, Map<String, Buffer> before, Map<String, Buffer> hole) {
    for (String name : disk.list()) {
      Buffer now = disk.content(name);
      int begin = before.getOrDefault(name, Buffer.buffer()).length();
      int end = hole.getOrDefault(name, Buffer.buffer()).length();
      DiskFile file = disk.open(name);
      file.truncate(begin);
      file.append(Buffer.buffer(new byte[end - begin]));
      file.append(now.getBuffer(end, now.length()));
      file.sync();
    }
    disk.syncDirectory();
  }

  /** Flips this bit, counted over all files. Returns false if there are fewer bits. */
  private static boolean flip(TracedDisk disk, int bit) {
    long left = bit;
    for (String name : disk.list()) {
      long bits = 8L * disk.content(name).length();
      if (left < bits) {
        disk.flipBit(name, left);
        return true;
      }
      left -= bits;
    }
    InvariantBroken.unless(
        bit > 0, COMES_BACK, "five records were acknowledged, and the disk is empty");
    return false;
  }

  private static int size(TracedDisk disk) {
    return JournalRehearsal.bytesOn(disk).values().stream()
        .mapToInt(Buffer::length)
        .sum();
  }

  private static String any(TracedDisk disk, int most) {
    return "x".repeat(disk.random().nextInt(most)) + disk.random().nextLong();
  }
}
