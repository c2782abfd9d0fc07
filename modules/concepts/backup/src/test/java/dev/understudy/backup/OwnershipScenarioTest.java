package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.SMALL;
import static dev.understudy.backup.internal.RememberedStore.SYSTEM;
import static dev.understudy.backup.internal.RememberedStore.opened;
import static dev.understudy.backup.internal.RememberedStore.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.internal.SettableClock;
import dev.understudy.storage.Command;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** B9: a store, its restored copies, and one target. */
class OwnershipScenarioTest {
  private final SettableClock clock = new SettableClock();
  private final SimulatedDisk elsewhere = disk();
  private final BackupTarget target = DirectoryTarget.on(elsewhere, "the vault");
  private final Backups backups = Backups.of(target, clock);
  private final DurableStore original = open(disk());
  private long sequence;

  private static SimulatedDisk disk() {
    return new SimulatedDisk(new Random(1));
  }

  private DurableStore open(Disk disk) {
    return result(DurableStore.open(disk, SMALL, clock, SYSTEM));
  }

  private DurableStore write(DurableStore store, String word) {
    clock.forward(Duration.ofSeconds(1));
    result(store.execute("alice", ++sequence, new Command.Append("key", word)));
    return store;
  }

  private SimulatedDisk restored(Restore point) {
    SimulatedDisk place = disk();
    result(point.into(place));
    return place;
  }

  private DurableStore copy() {
    return open(restored(Restore.from(target)));
  }

  private void assertRefused(DurableStore store) {
    List<String> before = target.list();
    for (Kind kind : Kind.values()) {
      assertThatThrownBy(() -> result(backups.create(kind, store::hold)))
          .isInstanceOf(RefusedBackupException.class)
          .hasMessageContainingAll("another copy", "call takeOver once", "--take-over");
    }
    assertThatThrownBy(() -> result(TableDump.in(target).write("rows", List.of("t"), store, clock)))
        .hasMessageContaining("another copy");
    assertThat(target.list()).isEqualTo(before);
  }

  @Test
  @DisplayName("A restored copy is refused until it takes over, and then every other copy is")
  void oneOwner() {
    result(backups.full(write(original, "a")));
    DurableStore trial = copy();
    DurableStore successor = copy();
    assertRefused(successor);
    result(backups.takeOver(successor));
    assertRefused(original);
    assertRefused(trial);
    assertRefused(copy());
    result(backups.incremental(write(successor, "b")));
    result(backups.takeOver(original));
    assertRefused(successor);
    result(backups.full(write(original, "c")));
    assertThat(copy().get("key")).isEqualTo("ac");
  }

  @Test
  @DisplayName("A copy keeps the target that it has taken over after a power failure")
  void durable() {
    result(backups.full(write(original, "a")));
    for (int seed = 1; seed <= 20; seed++) {
      SimulatedDisk place = new SimulatedDisk(new Random(seed));
      result(Restore.from(target).into(place));
      result(backups.takeOver(open(place)));
      place.crash();
      assertThat(result(backups.full(open(place))).manifest().owner()).isNotEmpty();
    }
  }

  @Test
  @DisplayName("A trial needs no word for a target of its own, and that gives it no other")
  void trial() {
    result(backups.full(write(original, "a")));
    DurableStore trial = copy();
    Backups own = Backups.of(DirectoryTarget.inMemory(), clock);
    result(own.full(trial));
    result(own.incremental(write(trial, "test")));
    assertRefused(trial);
    assertThatThrownBy(() -> result(own.full(original))).hasMessageContaining("another copy");
    result(backups.incremental(write(original, "b")));
  }

  @Test
  @DisplayName("A damaged manifest does not open the target to a copy")
  void damagedManifest() {
    result(backups.full(write(original, "a")));
    DurableStore trial = copy();
    elsewhere.corrupt(
        FileNames.manifest(result(backups.log(write(original, "b"))).id()), 40, 1);
    assertThatThrownBy(() -> result(backups.full(trial))).hasMessageContaining("another copy");
    result(backups.full(original));
  }

  @Test
  @DisplayName("A copy without a mark, as release 2.0.0 restores it, is known by its log")
  void unmarked() {
    result(backups.full(write(original, "a")));
    SimulatedDisk place = restored(Restore.from(target));
    place.list().stream().filter(name -> name.contains("owner")).forEach(place::delete);
    DurableStore old = open(place);
    result(backups.log(write(original, "b")));
    for (String word : List.of("x", "y", "z")) { // its log is shorter, as long, and longer
      assertThatThrownBy(() -> result(backups.full(old))).hasMessageContaining("another copy");
      write(old, word);
    }
    result(backups.takeOver(old));
    write(write(write(original, "c"), "d"), "e");
    result(original.snapshot());
    assertRefused(original);
  }

  @Test
  @DisplayName("A time at which a copy ran next to its original gives the original's state")
  void overlap() {
    result(backups.full(write(original, "a")));
    DurableStore successor = copy();
    write(original, "b");
    write(successor, "x");
    Instant then = clock.instant();
    write(successor, "y");
    result(backups.incremental(write(original, "c")));
    result(backups.takeOver(write(successor, "z")));
    assertThat(opened(restored(Restore.from(target).toTime(then))).get("key")).isEqualTo("ab");
  }
}
