package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.SMALL;
import static dev.understudy.backup.internal.RememberedStore.SYSTEM;
import static dev.understudy.backup.internal.RememberedStore.opened;
import static dev.understudy.backup.internal.RememberedStore.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.storage.Command;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Forks, holes and pauses, one at a time. {@link RestoreLawsTest} combines them. */
@Isolated("it counts allocated bytes")
class HistoryScenarioTest {
  private final SettableClock clock = new SettableClock();
  private final SimulatedDisk elsewhere = disk();
  private final BackupTarget target = DirectoryTarget.on(elsewhere, "the vault");
  private final Backups backups = Backups.of(target, clock);
  private final Restore restore = Restore.from(target);
  private DurableStore store = result(DurableStore.open(disk(), SMALL, clock, SYSTEM));
  private long sequence;

  private static SimulatedDisk disk() {
    return new SimulatedDisk(new Random(1));
  }

  private Instant later() {
    clock.forward(Duration.ofSeconds(1));
    return clock.instant();
  }

  /** Appends each letter in a commit, and returns a time shortly after. */
  private Instant write(String letters) {
    for (String letter : letters.split("", 0)) {
      later();
      result(store.execute("alice", ++sequence, new Command.Append("key", letter)));
    }
    return later();
  }

  private void continueFrom(Restore from) {
    SimulatedDisk place = disk();
    result(from.into(place));
    store = result(DurableStore.open(place, SMALL, clock, SYSTEM));
  }

  private static String valueOf(Restore from) {
    SimulatedDisk place = disk();
    result(from.into(place));
    return opened(place).get("key");
  }

  private void rot(String id) {
    String piece = elsewhere.list().stream()
        .filter(name -> name.startsWith(id + ".wal"))
        .findFirst()
        .orElseThrow();
    elsewhere.corrupt(piece, 50, 1);
  }

  /** Abandons "abcd" for "axyzw", and returns a time at which the store had "abc". */
  private Instant fork() {
    write("a");
    result(backups.full(store));
    Instant wanted = write("bc");
    write("d");
    result(backups.incremental(store));
    continueFrom(restore.toIndex(1));
    write("xyzw");
    result(backups.takeOver(store));
    return wanted;
  }

  @Test
  @DisplayName("B3: a time belongs to the history that ran then, and an index to the newest one")
  void forked() {
    Instant wanted = fork();
    assertThat(valueOf(restore.toTime(wanted))).isEqualTo("abc");
    assertThat(valueOf(restore.toTime(clock.instant()))).isEqualTo("axyzw");
    assertThat(valueOf(restore.toIndex(3))).isEqualTo("axy");
  }

  @Test
  @DisplayName("B3: a fork between two commits of one millisecond does not hide the second one")
  void forkInAMillisecond() {
    Instant wanted = later();
    result(store.execute("bob", 1, new Command.Append("key", "a")));
    result(store.execute("bob", 2, new Command.Append("key", "b")));
    result(backups.full(store));
    continueFrom(restore.toIndex(1));
    write("x");
    result(backups.takeOver(store));
    assertThat(valueOf(restore.toTime(wanted))).isEqualTo("ab");
  }

  @Test
  @DisplayName("B3: the times of a pruned history are refused, also in a copy")
  void pruned() {
    Instant wanted = fork();
    result(backups.prune(Retention.keepFull(1)));
    BackupTarget abroad = DirectoryTarget.on(disk(), "abroad");
    result(backups.copyTo(abroad));
    assertThatThrownBy(() -> valueOf(restore.toTime(wanted))).hasMessageContaining("out of reach");
    assertThatThrownBy(() -> valueOf(Restore.from(abroad).toTime(wanted)))
        .hasMessageContaining("out of reach");
    elsewhere.corrupt(Sightings.FILE, 40, 1);
    assertThatThrownBy(() -> valueOf(restore.toTime(wanted)))
        .hasMessageContaining(Sightings.FILE + " is altered");
    assertThat(valueOf(restore)).isEqualTo("axyzw");
  }

  @Test
  @DisplayName("Without a fork, a prune leaves only the files of links")
  void prunedWithoutFork() {
    for (int i = 0; i < 3; i++) {
      write("ab");
      result(backups.full(store));
    }
    result(backups.prune(Retention.keepFull(1)));
    assertThat(target.list()).allMatch(name -> name.startsWith("000003-full"));
  }

  @Test
  @DisplayName("B3: another history does not stand in for a damaged one")
  void damagedHistory() {
    Instant wanted = fork();
    rot("000002-incremental");
    assertThatThrownBy(() -> valueOf(restore.toTime(wanted)))
        .hasMessageContaining("000002-incremental is altered");
    rot("000002-incremental");
    rot("000003-full");
    assertThat(valueOf(restore.toTime(wanted))).isEqualTo("abc");
    assertThatThrownBy(() -> valueOf(restore.toIndex(3)))
        .hasMessageContaining("000003-full is altered");
  }

  @Test
  @DisplayName("A log backup restores its commits although the incremental one over it is damaged")
  void damagedSibling() {
    result(backups.full(store));
    Instant wanted = write("a");
    write("b");
    result(backups.log(store));
    write("c");
    result(backups.incremental(store));
    rot("000003-incremental");
    assertThat(valueOf(restore.toIndex(1))).isEqualTo("a");
    assertThat(valueOf(restore.toTime(wanted))).isEqualTo("a");
  }

  @Test
  @DisplayName("A point before a damaged full backup comes from the intact one, whatever byte rots")
  void beforeDamage() {
    Instant wanted = write("a");
    result(backups.full(store));
    write("bc");
    Piece piece = result(backups.full(store)).manifest().pieces().get(0);
    String file = FileNames.piece("000002-full", piece.file());
    for (int offset = 0; offset < piece.bytes(); offset++) {
      elsewhere.corrupt(file, offset, 1);
      assertThat(valueOf(restore.toIndex(1))).as("offset %d", offset).isEqualTo("a");
      assertThat(valueOf(restore.toTime(wanted))).as("offset %d", offset).isEqualTo("a");
      assertThatThrownBy(() -> valueOf(restore.toIndex(2)))
          .hasMessageContaining("000002-full is altered");
      elsewhere.corrupt(file, offset, 1);
    }
  }

  @Test
  @DisplayName("The latest state is that of the newest link, although an abandoned log is longer")
  void abandonedLog() {
    write("a");
    Link full = result(backups.full(store));
    write("bcd");
    result(backups.log(store));
    continueFrom(restore.toLink(full.id()));
    write("x");
    result(backups.takeOver(store));
    assertThat(valueOf(restore)).isEqualTo("ax");
  }

  @Test
  @DisplayName("A refusal shows the hole before a full backup, and how to ask for its edges")
  void hole() {
    write("a");
    result(backups.full(store));
    write("bc");
    result(store.snapshot());
    result(backups.full(store));
    assertThatThrownBy(() -> valueOf(restore.toIndex(2)))
        .hasMessage("record 2 is out of reach: these backups reach"
            + " from the beginning to record 1 of 2026-01-05T03:00:01Z;"
            + " record 3 of 2026-01-05T03:00:04Z."
            + " The nearest earlier point is record 1 of 2026-01-05T03:00:01Z:"
            + " ask for it with toLink(\"000001-full\"), toIndex(1) or --to-index 1."
            + " For the nearest later point, ask with toIndex(3) or --to-index 3.");
  }

  @Test
  @DisplayName("B3: a backup whose clock is ahead does not hide later commits")
  void clockAhead() {
    Backups ahead = Backups.of(target, Clock.fixed(later().plusSeconds(3600), ZoneOffset.UTC));
    write("a");
    result(ahead.full(store));
    Instant inHole = write("b");
    write("c");
    result(store.snapshot());
    result(ahead.full(store));
    Instant wanted = write("d");
    write("e");
    result(ahead.log(store));
    assertThatThrownBy(() -> valueOf(restore.toTime(inHole))).hasMessageContaining("in doubt");
    assertThatThrownBy(() -> valueOf(restore.toTime(wanted)))
        .hasMessageContaining("the dates of the backups disagree");
    assertThat(valueOf(restore.toIndex(4))).isEqualTo("abcd");
  }

  @Test
  @DisplayName("A backup allocates about as much after 150 links as after one")
  void longChain() {
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long[] bytes = new long[150];
    result(backups.full(store));
    for (int i = 0; i < bytes.length; i++) {
      write("a");
      long before = thread.getCurrentThreadAllocatedBytes();
      result(backups.log(store));
      bytes[i] = thread.getCurrentThreadAllocatedBytes() - before;
    }
    assertThat(bytes[bytes.length - 1]).isLessThan(3 * bytes[1]);
  }
}
