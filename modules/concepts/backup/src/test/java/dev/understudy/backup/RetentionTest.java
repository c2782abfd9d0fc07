package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.opened;
import static dev.understudy.backup.internal.RememberedStore.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.internal.RememberedStore;
import dev.understudy.backup.internal.WatchedDisk;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.UnsyncedLoss;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RetentionTest {
  private final RememberedStore source = new RememberedStore(1);
  private final WatchedDisk vault = new WatchedDisk();
  private final BackupTarget target = DirectoryTarget.on(vault, "the vault");
  private final Backups backups = Backups.of(target, source.clock);

  private void chains(int fulls) {
    for (int i = 0; i < fulls; i++) {
      result(backups.full(source.write(5).store));
      result(backups.incremental(source.write(2).store));
      result(backups.log(source.write(2).store));
    }
  }

  private List<String> ids() {
    return backups.list().links().stream().map(Link::id).toList();
  }

  @Test
  @DisplayName("Retention keeps the newest full backups with all links that build on them")
  void newestStay() {
    chains(4);
    assertThat(result(backups.prune(Retention.keepFull(2))))
        .extracting(Link::id)
        .containsExactly(
            "000006-log",
            "000005-incremental",
            "000004-full",
            "000003-log",
            "000002-incremental",
            "000001-full");
    assertThat(ids())
        .containsExactly(
            "000007-full",
            "000008-incremental",
            "000009-log",
            "000010-full",
            "000011-incremental",
            "000012-log");
    assertThat(vault.list()).noneMatch(name -> name.startsWith("000001"));
    assertThat(result(backups.prune(Retention.keepFull(2)))).isEmpty();
    result(backups.log(source.write(1).store));
    assertThat(ids()).contains("000013-log");
  }

  @Test
  @DisplayName("The newest chain that was ever restored is kept, however old it is")
  void restoredStays() {
    chains(3);
    result(Verification.of(target, source.clock)
        .ofLink("000002-incremental")
        .on(new SimulatedDisk(new Random(1))));
    result(backups.prune(Retention.keepFull(1)));
    assertThat(ids()).contains("000001-full", "000003-log", "000007-full");
    assertThat(ids()).doesNotContain("000004-full");
  }

  @Test
  @DisplayName("Broken chains and unreadable manifests are not deleted")
  void brokenStays() {
    chains(3);
    vault.delete("000002-incremental.json");
    assertThatThrownBy(() -> result(backups.prune(Retention.keepFull(1))))
        .hasMessageContainingAll("nothing was pruned", "000002-incremental, which is missing");
    vault.disk.corrupt("000004-full.json", 50, 1);
    assertThatThrownBy(() -> result(backups.prune(Retention.keepFull(1))))
        .hasMessageContainingAll("nothing was pruned", "000004-full.json is altered");
    assertThat(ids()).contains("000003-log", "000005-incremental", "000006-log", "000007-full");
    assertThat(backups.list().damaged()).containsKey("000004-full.json");
    assertThat(vault.list()).anyMatch(name -> name.startsWith("000004-full.wal"));
  }

  @Test
  @DisplayName("B5: nothing is deleted if a byte has changed in any file that would stay")
  void rotInWhatStays() {
    chains(1);
    source.snapshot();
    chains(1);
    Retention retention = Retention.keepFull(1);
    List<String> all = ids();
    for (Link link : backups.list().links().subList(3, 6)) {
      for (Piece piece : link.manifest().pieces()) {
        String file = FileNames.piece(link.id(), piece.file());
        vault.disk.corrupt(file, piece.bytes() - 3, 1);
        assertThatThrownBy(() -> result(backups.wouldPrune(retention))).hasMessageContaining(file);
        assertThatThrownBy(() -> result(backups.prune(retention)))
            .hasMessageContainingAll("nothing was pruned", file);
        assertThat(ids()).isEqualTo(all);
        vault.disk.corrupt(file, piece.bytes() - 3, 1);
      }
    }
    assertThat(result(backups.prune(retention))).hasSize(3);
  }

  @Test
  @DisplayName("A retention that keeps nothing is refused")
  void nothing() {
    assertThatThrownBy(() -> Retention.keepFull(0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("1 full backup or more");
  }

  @ParameterizedTest
  @EnumSource(UnsyncedLoss.class)
  @DisplayName("B5: after a power failure at any moment, every remaining link can be restored")
  void interrupted(UnsyncedLoss loss) {
    boolean isDone = false;
    int change = 0;
    while (!isDone) {
      RetentionTest test = new RetentionTest();
      test.chains(2);
      test.vault.disk.unsyncedLoss(loss);
      test.vault.dieAt(++change);
      isDone = test.backups.prune(Retention.keepFull(1)).succeeded();
      test.vault.recover();
      test.vault.disk.crash();
      test.allComeBack();
      result(test.backups.prune(Retention.keepFull(1)));
      assertThat(test.backups.list().links())
          .as("interrupted at change %d", change)
          .hasSize(3);
    }
    assertThat(change).isGreaterThan(10);
  }

  @Test
  @DisplayName("B5: every link that is kept can be restored")
  void keptLinks() {
    chains(3);
    result(backups.prune(Retention.keepFull(1)));
    allComeBack();
  }

  private void allComeBack() {
    for (Link link : backups.list().links()) {
      SimulatedDisk place = new SimulatedDisk(new Random(1));
      result(Restore.from(target).toLink(link.id()).into(place));
      assertThat(opened(place).stateHash())
          .isEqualTo(source.hashAt(link.manifest().to().lsn()));
    }
  }

  @Test
  @DisplayName("A full backup whose data is gone breaks its chain, and does not count as kept")
  void dataIsGone() {
    chains(2);
    vault.list().stream().filter(name -> name.startsWith("000004-full.wal")).forEach(vault::delete);
    assertThatThrownBy(() -> Chain.to(new Goal.ToLink("000006-log"), backups.list()))
        .hasMessageContainingAll("000004-full.wal", "is missing");
    assertThat(result(backups.prune(Retention.keepFull(1)))).isEmpty();
  }

  @Test
  @DisplayName("A dump whose rows are gone is damaged")
  void rowsAreGone() {
    TableDump dumps = TableDump.in(target);
    result(dumps.write("today", List.of("orders"), source.store, source.clock));
    assertThat(dumps.damage("today")).isEmpty();
    vault.delete("today.jsonl");
    assertThat(dumps.damage("today")).contains("today.jsonl is missing in the vault");
  }
}
