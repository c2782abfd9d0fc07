package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.storage.ExactlyOnceStore.Answer;
import dev.understudy.storage.internal.SlowSyncs;
import dev.understudy.storage.internal.format.SegmentNames;
import dev.understudy.storage.internal.format.SnapshotNames;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DurableStoreScenarioTest {
  private static final String SYSTEM = "0123456789abcdef0123456789abcdef";
  private static final DurableStore.Options SMALL =
      new DurableStore.Options(new WriteAheadLog.Options(200, 1000), 100);
  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2024-02-29T12:00:00Z"), ZoneOffset.UTC);

  private final SimulatedDisk disk = new SimulatedDisk(new Random(1));

  private DurableStore open() {
    Future<DurableStore> opening = DurableStore.open(disk, SMALL, CLOCK, SYSTEM);
    if (opening.failed()) {
      throw new AssertionError(opening.cause());
    }
    return opening.result();
  }

  private static Answer put(DurableStore store, long sequence, String key, String value) {
    return store.execute("alice", sequence, new Command.Put(key, value)).result();
  }

  @Test
  @DisplayName("Answered commands are recovered from the journal alone, and with a snapshot")
  void answeredComesBack() {
    DurableStore store = open();
    assertThat(put(store, 1, "paw", "left")).isEqualTo(new Answer.Applied(null));
    assertThat(put(store, 2, "paw", "right")).isEqualTo(new Answer.Applied("left"));
    long hash = store.stateHash();

    disk.crash();
    store = open();
    assertThat(store.content()).hasToString("{paw=right}");
    assertThat(store.stateHash()).isEqualTo(hash);
    assertThat(put(store, 2, "paw", "right")).isEqualTo(new Answer.Repeated("left"));
    assertThat(store.lastTime()).isEqualTo(CLOCK.instant());

    SnapshotFile snapshot = store.snapshot().result();
    assertThat(snapshot.lsn()).isEqualTo(2);
    assertThat(snapshot.stateHash()).isEqualTo(hash);
    put(store, 3, "ear", "soft");
    hash = store.stateHash();
    disk.crash();
    store = open();
    assertThat(store.report().snapshot()).isEqualTo(snapshot.file());
    assertThat(store.report().sentences())
        .containsExactly(
            "The store " + SYSTEM + " was opened from snap-0000000000000002.snap, which holds its"
                + " first 2 records.",
            "1 records recovered behind record 2, the journal ended cleanly.");
    assertThat(store.stateHash()).isEqualTo(hash);
    assertThat(put(store, 2, "paw", "wrong")).isEqualTo(new Answer.Stale(3));
    assertThat(store.snapshotFiles()).containsExactly(snapshot);
  }

  @Test
  @DisplayName(
      "A store that begins with an imported state still has it after a crash, with its sessions")
  void beginsElsewhere() {
    ExactlyOnceStore state = new ExactlyOnceStore();
    state.apply("alice", 7, new Command.Put("paw", "left"));
    long hash = state.stateHash();
    DurableStore store =
        DurableStore.begin(disk, SMALL, CLOCK, SYSTEM, 40, state).result();
    assertThat(store.lastLsn()).isEqualTo(40);
    assertThat(store.stateHash()).isEqualTo(hash);
    disk.crash();
    store = open();
    assertThat(store.stateHash()).isEqualTo(hash);
    assertThat(put(store, 7, "paw", "left")).isEqualTo(new Answer.Repeated(null));
    assertThat(put(store, 8, "paw", "right")).isEqualTo(new Answer.Applied("left"));
    disk.crash();
    assertThat(open().content()).hasToString("{paw=right}");
    assertThat(open().lastLsn()).isEqualTo(41);
    assertThatThrownBy(
            () -> DurableStore.begin(disk, SMALL, CLOCK, SYSTEM, 1, new ExactlyOnceStore()))
        .hasMessageContaining("it needs an empty disk");
  }

  @Test
  @DisplayName("Until its creation is complete there is no store, wherever a crash occurs")
  void crashWhileItBegins() {
    for (int syncs = 0; syncs < 20; syncs++) {
      int left = syncs;
      int[] done = {0};
      SimulatedDisk torn = new SimulatedDisk(
          new Random(syncs),
          () -> done[0]++ < left
              ? Future.succeededFuture()
              : Promise.<Void>promise().future());
      ExactlyOnceStore state = new ExactlyOnceStore();
      state.apply("alice", 7, new Command.Put("paw", "x".repeat(300)));
      boolean isThere =
          DurableStore.begin(torn, SMALL, CLOCK, SYSTEM, 40, state).isComplete();
      torn.crash();
      done[0] = Integer.MIN_VALUE;
      Future<DurableStore> opened = DurableStore.open(torn, SMALL, CLOCK, SYSTEM);
      boolean isAll = opened.succeeded() && opened.result().lastLsn() == 40;
      boolean isNothing = opened.failed() || opened.result().content().isEmpty();
      assertThat(isAll || !isThere && isNothing)
          .as("a crash after %d syncs", left)
          .isTrue();
    }
  }

  @Test
  @DisplayName("Two snapshots are kept, and the journal before the older one is deleted")
  void truncation() {
    DurableStore store = open();
    for (int i = 1; i <= 60; i++) {
      put(store, i, "key " + i % 7, "value " + i);
      if (i % 10 == 0) {
        store.snapshot().result();
      }
    }
    assertThat(store.snapshotFiles()).extracting(SnapshotFile::lsn).containsExactly(50L, 60L);
    assertThat(SnapshotNames.in(disk)).hasSize(2);
    assertThat(store.extents().get(0).firstLsn()).isBetween(45L, 51L);
    assertThat(store.extents()).extracting(Extent::lastLsn).endsWith(60L);
    long hash = store.stateHash();
    disk.crash();
    assertThat(open().stateHash()).isEqualTo(hash);
    assertThat(open().stateHash()).isEqualTo(hash);
  }

  /**
   * Creates a store with snapshots at 10 and 20, and a journal of thirty records that begins with
   * the tenth.
   */
  private DurableStore thirty() {
    DurableStore store = open();
    for (int i = 1; i <= 30; i++) {
      put(store, i, "key " + i % 7, "value " + i);
      if (i % 10 == 0 && i < 30) {
        store.snapshot();
      }
    }
    return store;
  }

  private Throwable refusal() {
    List<String> before = disk.list();
    Throwable refusal = DurableStore.open(disk, SMALL, CLOCK, SYSTEM).cause();
    assertThat(disk.list()).as("nothing was changed").isEqualTo(before);
    return refusal;
  }

  @Test
  @DisplayName("S3: if the newest snapshot is damaged, the older one and the journal replace it")
  void newestRotten() {
    long hash = thirty().stateHash();
    disk.corrupt("snap-0000000000000014.snap", 30, 1);
    DurableStore store = open();
    assertThat(store.stateHash()).isEqualTo(hash);
    assertThat(store.report().sentences())
        .containsExactly(
            "The store " + SYSTEM + " was opened from snap-000000000000000a.snap, which holds its"
                + " first 10 records.",
            "20 records recovered behind record 10, the journal ended cleanly.",
            "The snapshot snap-0000000000000014.snap is damaged: the block at byte 0 does not"
                + " match its checksum; nothing is lost, but the disk may be failing: take a backup,"
                + " and a new snapshot.");
    assertThat(store.snapshotFiles()).hasSize(1);
    store.snapshot();
    assertThat(SnapshotNames.in(disk))
        .containsExactly("snap-000000000000000a.snap", "snap-000000000000001e.snap");
  }

  @Test
  @DisplayName(
      "S2: with both snapshots damaged and a shortened journal, the refusal says what to do")
  void bothRotten() {
    thirty();
    disk.corrupt("snap-0000000000000014.snap", 30, 1);
    disk.corrupt("snap-000000000000000a.snap", 30, 1);
    assertThat(refusal())
        .isInstanceOf(CorruptStoreException.class)
        .hasMessageContaining("snapshot snap-0000000000000014.snap is damaged")
        .hasMessageContaining("snapshot snap-000000000000000a.snap is damaged")
        .hasMessageContaining("record 1 is missing")
        .hasMessageContaining("from a replica or a backup, or rebuild this node");
    SnapshotNames.in(disk).forEach(disk::delete);
    assertThat(refusal()).hasMessageContaining("record 1 is missing");
  }

  @Test
  @DisplayName("W2: a missing segment between snapshot and journal is refused by name")
  void missingSegment() {
    DurableStore store = thirty();
    List<Extent> extents = store.extents();
    List<Extent> behind =
        extents.stream().filter(extent -> extent.lastLsn() > 20).toList();
    extents.stream().filter(e -> e.firstLsn() <= 21).map(Extent::file).forEach(disk::delete);
    String next =
        behind.stream().filter(e -> e.firstLsn() > 21).findFirst().orElseThrow().file();
    assertThat(refusal())
        .isInstanceOf(CorruptJournalException.class)
        .hasMessageContaining(next + " at offset 0")
        .hasMessageContaining("record 21 is missing; the snapshot ends with record 20");
  }

  @Test
  @DisplayName(
      "W2: a missing journal after a damaged snapshot is refused, because the name proves it")
  void noJournal() {
    DurableStore store = open();
    put(store, 1, "paw", "left");
    store.snapshot();
    disk.corrupt("snap-0000000000000001.snap", 30, 1);
    SegmentNames.in(disk).forEach(disk::delete);
    assertThat(refusal())
        .hasMessageContaining("no file of the journal is there; but a snapshot proves");
  }

  @Test
  @DisplayName("W2: a journal that ends before its own snapshot or backup is refused")
  void journalCutOrGone() {
    DurableStore.Options oneSegment = DurableStore.Options.defaults();
    DurableStore store = DurableStore.open(disk, oneSegment, CLOCK, SYSTEM).result();
    IntStream.rangeClosed(1, 9).forEach(i -> put(store, i, "paw", "left" + i));
    store.snapshot();
    IntStream.rangeClosed(10, 12).forEach(i -> put(store, i, "paw", "right" + i));
    Extent journal = store.extents().get(0);
    disk.open(journal.file()).truncate(journal.bytes() / 3);
    assertThat(refusal())
        .isInstanceOf(CorruptStoreException.class)
        .hasMessageContaining("the journal ends in " + journal.file() + " before record 9")
        .hasMessageContaining("--accept-loss");
    assertThatThrownBy(() -> DurableStore.holdClosed(disk))
        .as("a backup of what is left would pass for the newest state")
        .hasMessageContaining("before record 9");
    disk.delete(journal.file());
    assertThat(refusal()).hasMessageContaining("no file of the journal is there");
    assertThatThrownBy(() -> DurableStore.holdClosed(disk))
        .hasMessageContaining("no file of the journal is there");

    DurableStore known =
        DurableStore.openWithoutItsEnd(disk, SMALL, CLOCK, SYSTEM).result();
    assertThat(known.get("paw")).as("that of the snapshot").isEqualTo("left9");
    assertThat(open().lastLsn())
        .as("after the loss is accepted, it opens normally")
        .isEqualTo(9);
  }

  @Test
  @DisplayName("W2: a journal that ends before a backup of it is refused")
  void journalBehindItsBackup() {
    DurableStore store = open();
    IntStream.rangeClosed(1, 9).forEach(i -> put(store, i, "paw", "left" + i));
    store.backedUpTo(9);
    Extent last = store.extents().get(store.extents().size() - 1);
    disk.open(last.file()).truncate(last.bytes() / 2);
    assertThat(refusal())
        .hasMessageContaining("a backup proves that all records up to 9")
        .hasMessageContaining("--accept-loss");
    assertThatThrownBy(() -> DurableStore.holdClosed(disk))
        .hasMessageContaining("a backup proves that all records up to 9");
    DurableStore known =
        DurableStore.openWithoutItsEnd(disk, SMALL, CLOCK, SYSTEM).result();
    assertThat(known.lastLsn()).isLessThan(9);
    assertThat(open().backedUpTo()).isEqualTo(known.lastLsn());
  }

  @Test
  @DisplayName("W2: damage before the snapshot is harmless, damage after it is not")
  void damageBeforeAndBehind() {
    DurableStore store = thirty();
    long hash = store.stateHash();
    Extent across = store.extents().stream()
        .filter(extent -> extent.firstLsn() < 20 && extent.lastLsn() >= 20)
        .findFirst()
        .orElseThrow();
    disk.corrupt(across.file(), 2, 1);
    store = open();
    assertThat(store.stateHash()).isEqualTo(hash);
    assertThat(store.report().journal().sentence())
        .contains("Not needed any more: " + across.file() + " at offset 0: record ");
    assertThat(store.execute("bob", 1, new Command.Put("ear", "soft")).succeeded())
        .isTrue();
    assertThat(open().content()).containsEntry("ear", "soft");

    Extent behind = store.extents().stream()
        .filter(extent -> extent.firstLsn() > 20 && extent.lastLsn() < 28)
        .findFirst()
        .orElseThrow();
    disk.corrupt(behind.file(), 2, 1);
    assertThat(refusal())
        .hasMessageContaining(behind.file() + " at offset 0: there is no readable");
  }

  @Test
  @DisplayName("W3: a snapshot of another store does not match the journal")
  void foreignSnapshot() {
    thirty();
    SimulatedDisk other = new SimulatedDisk(new Random(2));
    DurableStore foreign = DurableStore.open(other, SMALL, CLOCK, SYSTEM).result();
    for (int i = 1; i <= 25; i++) {
      put(foreign, i, "KEY " + i % 7, "value " + i);
    }
    String name = foreign.snapshot().result().file();
    DiskFile file = other.open(name);
    disk.open(name).append(file.read(0, (int) file.size()));
    assertThat(refusal())
        .hasMessageContaining("record 25 is not the one that the snapshot was taken at");
  }

  @Test
  @DisplayName("S1: a snapshot has the state at its request, whatever happens while it is written")
  void snapshotWhileWriting() {
    SlowSyncs syncs = new SlowSyncs();
    SimulatedDisk slow = new SimulatedDisk(new Random(1), syncs::delay);
    Future<DurableStore> opening = DurableStore.open(slow, SMALL, CLOCK, SYSTEM);
    syncs.endAll();
    DurableStore store = opening.result();
    for (int i = 1; i <= 20; i++) {
      put(store, i, "key " + i, "old");
    }
    syncs.endAll();
    final long hash = store.stateHash();
    Future<SnapshotFile> snapshot = store.snapshot();
    assertThat(store.snapshot()).as("requested twice").isSameAs(snapshot);
    for (int i = 21; !snapshot.isComplete(); i++) {
      store.execute("alice", i, new Command.Put("key " + i % 25, "new"));
      store.execute("bob", i, new Command.Delete("key " + i % 3));
      syncs.end(0);
    }
    assertThat(snapshot.result().lsn()).isEqualTo(20);
    assertThat(snapshot.result().stateHash()).isEqualTo(hash);
    syncs.endAll();
    assertThat(store.lastLsn()).isGreaterThan(24);
    assertThat(store.content()).containsEntry("key 22", "new").doesNotContainKey("key 1");
    final long after = store.stateHash();
    opening = DurableStore.open(slow, SMALL, CLOCK, SYSTEM);
    syncs.endAll();
    assertThat(opening.result().report().snapshotLsn()).isEqualTo(20);
    assertThat(opening.result().stateHash()).isEqualTo(after);
  }

  @Test
  @DisplayName("While a hold is active no file is deleted; afterwards unneeded ones are")
  void hold() {
    DurableStore store = thirty();
    Hold hold = store.hold();
    Hold second = store.hold();
    assertThat(hold.lsn()).isEqualTo(30);
    assertThat(hold.system()).isEqualTo(SYSTEM);
    assertThat(hold.time()).isEqualTo(CLOCK.instant());
    put(store, 31, "paw", "left");
    store.snapshot();
    put(store, 32, "paw", "right");
    store.snapshot();
    hold.close();
    hold.close();
    assertThat(disk.list())
        .containsAll(second.extents().stream().map(Extent::file).toList())
        .containsAll(second.snapshots().stream().map(SnapshotFile::file).toList());
    assertThat(hold.extents()).extracting(Extent::lastLsn).endsWith(30L);
    second.close();
    assertThat(SnapshotNames.in(disk)).hasSize(2);
    assertThat(disk.exists(hold.extents().get(0).file())).isFalse();
  }

  @Test
  @DisplayName("After the first backup, records stay in the journal until they are backed up")
  void backedUp() {
    DurableStore store = open();
    assertThat(store.backedUpTo()).isEqualTo(-1);
    assertThat(store.backedUpTo(0).succeeded()).isTrue();
    for (int i = 1; i <= 30; i++) {
      put(store, i, "key", "value " + i);
    }
    store.snapshot();
    put(store, 31, "key", "last");
    store.snapshot();
    assertThat(store.extents().get(0).firstLsn()).isEqualTo(1);
    disk.crash();
    store = open();
    assertThat(store.backedUpTo()).isZero();
    store.backedUpTo(25);
    store.backedUpTo(20);
    assertThat(store.backedUpTo()).isEqualTo(25);
    put(store, 32, "key", "very last");
    store.snapshot();
    assertThat(store.extents().get(0).firstLsn()).isBetween(20L, 26L);
    DurableStore current = store;
    assertThatThrownBy(() -> current.backedUpTo(99))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no backup can hold commit 99");
  }

  @Test
  @DisplayName("W5: after a failed sync a store answers no more commands, not even a read")
  void failedSync() {
    DurableStore store = open();
    put(store, 1, "paw", "left");
    disk.failNextSync();
    Future<Answer> lost = store.execute("alice", 2, new Command.Put("paw", "right"));
    assertThat(lost.cause()).isInstanceOf(SyncFailedException.class);
    assertThat(store.content()).containsEntry("paw", "left");
    assertThat(store.execute("alice", 3, new Command.Get("paw")).failed()).isTrue();
    disk.crash();
    assertThat(open().content()).containsEntry("paw", "left");
  }

  @Test
  @DisplayName("A read needs no record, and a full disk refuses only writes")
  void readAndFullDisk() {
    DurableStore store = open();
    put(store, 1, "paw", "left");
    assertThat(store.execute("bob", 1, new Command.Get("paw")).result())
        .isEqualTo(new Answer.Applied("left"));
    assertThat(store.lastLsn()).isEqualTo(1);
    disk.full(0);
    assertThat(store.execute("bob", 2, new Command.Put("paw", "x")).cause())
        .isInstanceOf(DiskFullException.class);
    assertThat(store.snapshot().cause()).isInstanceOf(DiskFullException.class);
    disk.full(Long.MAX_VALUE);
    assertThat(put(store, 2, "paw", "right")).isEqualTo(new Answer.Applied("left"));
    assertThat(store.snapshot().succeeded()).isTrue();
    assertThat(disk.list()).noneMatch(name -> name.endsWith(".tmp"));
  }

  @Test
  @DisplayName("An incomplete snapshot is removed, which the opening reports once")
  void halfWritten() {
    put(open(), 1, "paw", "left");
    disk.open("snap-0000000000000001.snap.tmp").append(Buffer.buffer("half"));
    OpeningReport report = open().report();
    assertThat(report.isClean()).isFalse();
    assertThat(report.sentences())
        .last()
        .asString()
        .startsWith("snap-0000000000000001.snap.tmp was incomplete when the store stopped");
    assertThat(open().report().isClean()).isTrue();
  }

  @Test
  @DisplayName(
      "A folder without a store, or with a damaged id, is refused with the name of the file")
  void noStore() {
    assertThatThrownBy(() -> new DurableStore.Options(SMALL.log(), 0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("blockBytes is 0");
    assertThat(DurableStore.open(disk, SMALL, CLOCK, "me").cause())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("32 digits");
    put(open(), 1, "paw", "left");
    assertThat(DurableStore.open(disk, SMALL, CLOCK, "f".repeat(32)).result().system())
        .isEqualTo(SYSTEM);
    disk.corrupt(DurableStore.SYSTEM_FILE, 20, 1);
    assertThat(refusal()).hasMessageContaining("system.json is not what a store wrote there");
    disk.delete(DurableStore.SYSTEM_FILE);
    assertThat(refusal()).hasMessageContaining("there is a journal or a snapshot, but no system");
    DurableStore.identify(disk, SYSTEM);
    WriteAheadLog log = WriteAheadLog.open(disk).result().log();
    log.append(Buffer.buffer("hello"));
    log.flush();
    assertThat(refusal())
        .hasMessageContaining("record 2 of the journal is intact, but not a commit");
  }
}
