package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.storage.internal.SlowSyncs;
import dev.understudy.storage.internal.format.SegmentNames;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClosedStoreTest {
  private static final DurableStore.Options SMALL =
      new DurableStore.Options(new WriteAheadLog.Options(300, 200), 128);
  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-01-05T00:00:00Z"), ZoneOffset.UTC);

  private static DurableStore open(Disk disk) {
    return DurableStore.open(disk, SMALL, CLOCK, "a".repeat(32)).result();
  }

  private static void isSame(long seed, DurableStore store, Disk disk) {
    Hold open = store.hold();
    Hold closed = DurableStore.holdClosed(disk);
    String as = "seed " + seed;
    assertThat(closed.system()).as(as).isEqualTo(open.system());
    assertThat(closed.lsn()).as(as).isEqualTo(open.lsn());
    assertThat(closed.checksum()).as(as).isEqualTo(open.checksum());
    assertThat(closed.time()).as(as).isEqualTo(open.time());
    assertThat(closed.snapshots()).as(as).isEqualTo(open.snapshots());
    assertThat(closed.extents()).as(as).isEqualTo(open.extents());
    open.close();
  }

  /** A store whose process ended with nine commands in several segments, none of them durable. */
  private static SimulatedDisk withUnsyncedCommands(long seed) {
    SlowSyncs syncs = new SlowSyncs();
    boolean[] isSlow = {false};
    SimulatedDisk disk = new SimulatedDisk(
        new SplittableRandom(seed), () -> isSlow[0] ? syncs.delay() : Future.succeededFuture());
    DurableStore store = open(disk);
    isSlow[0] = true;
    for (int i = 1; i <= 9; i++) {
      store.execute("client", i, new Command.Put("cats/" + i, "x".repeat(50)));
    }
    isSlow[0] = false;
    return disk;
  }

  @Test
  @DisplayName("A closed store ends where its recovery ends, even if a later segment has survived")
  void tornAcrossSegments() {
    for (long seed = 0; seed < 300; seed++) {
      SimulatedDisk disk = withUnsyncedCommands(seed);
      disk.reorderUnsynced(512);
      disk.crash();
      long held = DurableStore.holdClosed(disk).lsn();
      assertThat(held).as("seed %d", seed).isEqualTo(open(disk).lastLsn());
    }
  }

  @Test
  @DisplayName("Commits that a backup found in the page cache are durable before it is recorded")
  void backedUpFromTheCache() {
    SimulatedDisk disk = withUnsyncedCommands(1);
    disk.failNextSync();
    assertThat(disk.open(SegmentNames.of(1)).sync().failed()).isTrue();
    long held = DurableStore.holdClosed(disk).lsn();
    assertThat(DurableStore.backedUpTo(disk, held).succeeded()).isTrue();
    disk.crash();
    assertThat(open(disk).lastLsn()).isEqualTo(held).isEqualTo(9);
  }

  @Test
  @DisplayName("An old segment whose delete was lost is not held if the one after it is gone")
  void gapAmongOldSegments() {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    DurableStore store = open(disk);
    for (int i = 1; i <= 12; i++) {
      store.execute("client", i, new Command.Put("cats/" + i, "x".repeat(50)));
    }
    store.snapshot();
    List<Extent> extents = store.extents();
    disk.delete(extents.get(1).file());
    assertThat(DurableStore.holdClosed(disk).extents())
        .isEqualTo(extents.subList(2, extents.size()));
  }

  @Test
  @DisplayName("The files of a closed store contain the same information as the open store")
  void sameAsOpen() {
    for (long seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      SimulatedDisk disk = new SimulatedDisk(new Random(~seed));
      DurableStore store = open(disk);
      for (int i = 0; i < random.nextInt(60); i++) {
        String value = "x".repeat(random.nextInt(100));
        store.execute("client", i, new Command.Put("cats/" + random.nextInt(9), value));
        if (random.nextInt(8) == 0) {
          assertThat(store.snapshot().succeeded()).isTrue();
        }
      }
      isSame(seed, store, disk);
      store.close();
      List<String> before = disk.list();
      DurableStore.holdClosed(disk).close();
      assertThat(disk.list()).isEqualTo(before);
      isSame(seed, open(disk), disk);
    }
  }

  @Test
  @DisplayName("A torn tail is ignored, wherever it begins")
  void tornTail() {
    for (int torn = 1; torn <= 80; torn++) {
      SimulatedDisk disk = new SimulatedDisk(new Random(torn));
      DurableStore store = open(disk);
      for (int i = 0; i < 4; i++) {
        store.execute("client", i, new Command.Put("cats/" + i, "x".repeat(60)));
      }
      Hold open = store.hold();
      DiskFile newest = disk.open(open.extents().get(open.extents().size() - 1).file());
      DiskFile next = disk.open("wal-%016x.log".formatted(open.lsn() + 1));
      DiskFile tail = torn % 2 == 0 ? newest : next;
      tail.append(newest.read(0, torn));
      if (tail == newest) {
        disk.delete(next.name());
      }
      Hold closed = DurableStore.holdClosed(disk);
      assertThat(closed.lsn()).as("%d bytes", torn).isEqualTo(4);
      assertThat(closed.extents()).as("%d bytes", torn).isEqualTo(open.extents());
      assertThat(closed.time()).isEqualTo(CLOCK.instant());
    }
  }
}
