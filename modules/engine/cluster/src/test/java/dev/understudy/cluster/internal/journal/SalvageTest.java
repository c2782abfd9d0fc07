package dev.understudy.cluster.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.StoredJournal;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.CorruptJournalException;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.Extent;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.SnapshotJournal;
import dev.understudy.storage.WriteAheadLog;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What is left of a damaged journal. A content is written as its snapshot, a bar, and its log. */
class SalvageTest {
  record Word(String text) {}

  /** The place of a record, and the content that damage to it must leave. */
  private record Place(String file, long from, long to, String left) {}

  private final SimulatedDisk disk = new SimulatedDisk(new RandomStream(1, "disk"));
  private final WalContent encoder = new WalContent(new RecordSerializer().binary(), WalRules.KEPT);
  private final SnapshotJournal journal = SnapshotJournal.open(
          disk, new DurableStore.Options(new WriteAheadLog.Options(150, 150), 500))
      .result()
      .journal();
  private final List<Place> places = new ArrayList<>();

  private Buffer entry(String text) {
    return encoder.done(WalContent.ENTRY, new Word(text));
  }

  private Place write(Buffer record, String left) {
    journal.append(record);
    journal.flush();
    Extent last = journal.extents().get(journal.extents().size() - 1);
    long from = places.stream()
        .filter(place -> place.file().equals(last.file()))
        .mapToLong(Place::to)
        .max()
        .orElse(0);
    places.add(new Place(last.file(), from, last.bytes(), left));
    return places.get(places.size() - 1);
  }

  private String snapshot(String text) {
    List<Buffer> records = List.of(encoder.piece(new Word(text)), WalContent.end(text.length(), 1));
    return journal.snapshot(records.iterator()).result().file();
  }

  private static String contentOf(StoredJournal stored) {
    return Stream.of(stored.snapshot(Word.class), stored.log(Word.class))
        .map(words -> words.stream().map(Word::text).collect(Collectors.joining()))
        .collect(Collectors.joining("|"));
  }

  private List<Buffer> files() {
    return disk.list().stream()
        .map(disk::open)
        .map(file -> file.read(0, (int) file.size()))
        .toList();
  }

  @Test
  @DisplayName("Each wrong byte leaves what lies before its record, and is reported")
  void eachByte() {
    write(encoder.done(WalContent.STATE, new Word("term")), "");
    write(entry("a"), "");
    write(entry("b"), "|a");
    write(entry("x"), "|ab");
    write(entry("y"), "|ab"); // x is deleted behind the damage
    write(WalContent.cut(2), "|abxy"); // nothing else tells of that
    write(entry("c"), "|ab");
    write(encoder.done(WalContent.STAGED, new Word("abc")), "|abc");
    write(encoder.piece(new Word("abc")), "|abc");
    write(encoder.piece(new Word("de")), "|abc");
    write(WalContent.end(5, 2), "|abc");
    write(entry("f"), "abcde|");
    write(entry("g"), "abcde|f");
    assertThat(disk.list()).hasSizeGreaterThan(3);
    assertThat(StoredJournal.salvage(disk).flaws()).isEmpty();
    List<Buffer> files = files();
    for (Place place : places) {
      for (long at = place.from(); at < place.to(); at++) {
        disk.corrupt(place.file(), at, 0x10);
        assertLeft(place);
        disk.corrupt(place.file(), at, 0x10);
      }
    }
    assertThat(files()).isEqualTo(files);
  }

  private void assertLeft(Place place) {
    String where = place.file() + " at offset " + place.from();
    if (place.left().isEmpty()) {
      assertThatThrownBy(() -> StoredJournal.salvage(disk))
          .hasMessageContainingAll(where, "No entry lies before");
      return;
    }
    StoredJournal saved = StoredJournal.salvage(disk);
    assertThat(contentOf(saved)).as(where).isEqualTo(place.left());
    assertThat(saved.isWhole()).as(where).isFalse();
    assertThat(saved.flaws().toString())
        .contains(where, "up to entry " + (place.left().length() - 1) + ".");
  }

  @Test
  @DisplayName("A missing file ends the log, and the entries behind it are counted")
  void missingFile() {
    "abcdefg".chars().forEach(letter -> write(entry(Character.toString(letter)), ""));
    disk.delete(places.get(3).file());
    long before = places.stream()
        .filter(it -> it.file().compareTo(places.get(3).file()) < 0)
        .count();
    long behind = places.stream()
        .filter(it -> it.file().compareTo(places.get(3).file()) > 0)
        .count();
    StoredJournal saved = StoredJournal.salvage(disk);
    assertThat(saved.log(Word.class)).hasSize((int) before);
    assertThat(saved.flaws().toString())
        .contains("record " + (before + 1) + " is missing", "behind it (" + behind + ")");
    assertThatThrownBy(() -> StoredJournal.read(disk)).isInstanceOf(CorruptJournalException.class);
  }

  @Test
  @DisplayName("A last record that a crash has cut short is no loss")
  void tornEnd() {
    write(entry("a"), "");
    Place last = write(entry("b"), "");
    DiskFile file = disk.open(last.file());
    for (long size = last.to() - 1; size > last.from(); size--) {
      file.truncate(size);
      StoredJournal saved = StoredJournal.salvage(disk);
      assertThat(contentOf(saved)).isEqualTo("|a");
      assertThat(saved.isWhole()).isTrue();
      assertThat(saved.flaws()).singleElement().asString().contains("torn end");
    }
  }

  @Test
  @DisplayName(
      "An older snapshot stands in as far as the journal goes; without one nothing is left")
  void snapshots() {
    write(entry("a"), "");
    String older = snapshot("a");
    write(entry("b"), "");
    Place between = write(entry("c"), "");
    String newer = snapshot("abc");
    write(entry("d"), "");

    disk.corrupt(between.file(), between.to() - 1, 1);
    assertThat(contentOf(StoredJournal.salvage(disk))).isEqualTo("abc|d");
    disk.corrupt(newer, 20, 1);
    StoredJournal saved = StoredJournal.salvage(disk);
    assertThat(contentOf(saved)).isEqualTo("a|b");
    assertThat(saved.flaws().toString()).contains(newer, between.file()).doesNotContain("make up");

    disk.corrupt(between.file(), between.to() - 1, 1);
    assertThat(contentOf(StoredJournal.salvage(disk))).isEqualTo("a|bcd");
    assertThat(StoredJournal.salvage(disk).isWhole()).isTrue();
    disk.corrupt(older, 20, 1);
    assertThatThrownBy(() -> StoredJournal.salvage(disk))
        .hasMessageContainingAll(older, newer, "No entry lies before");
    disk.list().stream().filter(name -> name.startsWith("wal")).forEach(disk::delete);
    assertThatThrownBy(() -> StoredJournal.salvage(disk)).hasMessageContaining("it is missing");
  }
}
