package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.internal.RememberedStore;
import dev.understudy.backup.internal.WatchedDisk;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Damaged, missing and forged manifests, which {@link OurRestoreTest} does not cover. */
class ChainRefusalTest {
  private final RememberedStore source = new RememberedStore(1);
  private final SimulatedDisk elsewhere = new SimulatedDisk(new Random(7));
  private final BackupTarget target = DirectoryTarget.on(elsewhere, "the vault");

  @BeforeEach
  void fullAndThreeIncrementals() {
    Backups backups = Backups.of(target, source.clock);
    result(backups.full(source.write(12).snapshot().write(3).store));
    for (int i = 0; i < 3; i++) {
      result(backups.incremental(source.write(4).store));
    }
  }

  private void isRefused(Restore restore, String... words) {
    WatchedDisk place = new WatchedDisk();
    assertThatThrownBy(() -> result(restore.into(place)))
        .isInstanceOf(RefusedBackupException.class)
        .hasMessageContainingAll(words);
    assertThat(place.changes()).as("changes of the place").isZero();
  }

  private static void put(Disk disk, String name, Buffer content) {
    disk.delete(name);
    DiskFile file = disk.open(name);
    file.append(content);
    result(file.sync());
    file.close();
  }

  private Buffer content(String name) {
    return Contents.whole(target, name);
  }

  private Manifest manifest(String id) {
    return Contents.of(target).link(id).orElseThrow().manifest();
  }

  @Test
  @DisplayName("An unreadable old manifest does not prevent a restore of the newest full backup")
  void oldDamage() {
    Backups backups = Backups.of(target, source.clock);
    result(backups.full(source.write(4).store));
    elsewhere.corrupt(FileNames.manifest("000002-incremental"), 40, 1);
    assertThat(result(Restore.from(target).into(new WatchedDisk())).reached().lsn())
        .isEqualTo(source.store.lastLsn());
    elsewhere.corrupt(FileNames.manifest("000005-full"), 40, 1);
    isRefused(Restore.from(target), "not known which link is the newest");
  }

  @Test
  @DisplayName("The pieces of a finished link are not deleted if its manifest is missing")
  void manifestAway() {
    String away = FileNames.manifest("000002-incremental");
    Buffer manifest = content(away);
    elsewhere.delete(away);
    List<String> pieces =
        elsewhere.list().stream().filter(name -> name.startsWith("000002")).toList();
    result(Backups.of(target, source.clock).full(source.write(4).store));
    assertThat(elsewhere.list()).isNotEmpty().containsAll(pieces);
    put(elsewhere, away, manifest);
    assertThat(result(Restore.from(target).toLink("000004-incremental").into(new WatchedDisk()))
            .links())
        .hasSize(4);
  }

  @Test
  @DisplayName(
      "B7: a manifest that names other files than those of a store, or one twice, is refused")
  void names() {
    Manifest full = manifest("000001-full");
    List<String> bad = List.of(
        "../wal-0000000000000001.log",
        "/etc/passwd",
        "C:\\wal-0000000000000001.log",
        "a/wal-0000000000000001.log",
        "..",
        "",
        "system.json",
        "restore.unfinished",
        "wal-0000000000000001.log\0",
        "wal-0000000000000001.log\n",
        "WAL-0000000000000001.LOG",
        full.pieces().get(1).file());
    for (String name : bad) {
      List<Piece> pieces = new ArrayList<>(full.pieces());
      Piece last = pieces.get(pieces.size() - 1);
      pieces.add(new Piece(name, 0, last.bytes(), last.sha256()));
      ForgedLink.withPieces(target, full.id(), pieces);
      isRefused(Restore.from(target).toLink("000001-full"), "000001-full is refused", name);
    }
    ForgedLink.withPieces(target, full.id(), full.pieces());
    result(Restore.from(target).into(new WatchedDisk()));
  }

  @Test
  @DisplayName("Pieces that do not form complete files are refused")
  void pieces() {
    Manifest full = manifest("000001-full");
    for (int i = 1; i < full.pieces().size(); i++) {
      List<Piece> pieces = new ArrayList<>(full.pieces());
      pieces.remove(i);
      ForgedLink.withPieces(target, full.id(), pieces);
      isRefused(Restore.from(target).toLink("000001-full"), "000001-full");
      pieces.add(
          i, new Piece(full.pieces().get(i).file(), 1, 1, full.pieces().get(i).sha256()));
      ForgedLink.withPieces(target, full.id(), pieces);
      isRefused(Restore.from(target).toLink("000001-full"), "000001-full");
    }
  }
}
