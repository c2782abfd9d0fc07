package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReorderingDiskPaperTest {
  private static final int SEEDS = 1000;
  private static final Consumer<SimulatedDisk> REORDERED = disk -> disk.reorderUnsynced(2);

  private static Consumer<SimulatedDisk> losing(UnsyncedLoss loss) {
    return disk -> disk.unsyncedLoss(loss);
  }

  private static void write(Disk disk, String name, String text) {
    disk.open(name).append(Buffer.buffer(text));
  }

  private static void writeDurably(Disk disk, String name, String text) {
    write(disk, name, text);
    disk.open(name).sync();
    disk.syncDirectory();
  }

  private static String content(Disk disk, String name) {
    DiskFile file = disk.open(name);
    return file.read(0, (int) file.size()).toString().replace('\0', '_');
  }

  /** All that a crash leaves of some work, such as "f=ab__ g=c", where '_' is a zero. */
  private static Set<String> outcomes(Consumer<SimulatedDisk> setting, Consumer<Disk> work) {
    Set<String> outcomes = new TreeSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(seed));
      setting.accept(disk);
      work.accept(disk);
      disk.crash();
      outcomes.add(disk.list().stream()
          .map(name -> name + "=" + content(disk, name))
          .collect(Collectors.joining(" ")));
    }
    return outcomes;
  }

  /** What only the setting brings about. A crash in order may leave any garbage, which is left out. */
  private static Set<String> added(Consumer<Disk> work) {
    Set<String> added = outcomes(REORDERED, work);
    added.removeIf(outcome -> !outcome.matches("f=[a-fXY_]*"));
    added.removeAll(outcomes(losing(UnsyncedLoss.TORN), work));
    return added;
  }

  private static void appendTwice(Disk disk) {
    writeDurably(disk, "f", "a");
    write(disk, "f", "bcd");
    write(disk, "f", "ef");
  }

  @Test
  @DisplayName(
      "An append can outlive an earlier one: whole sectors are zeros, and synced bytes stay")
  void holes() {
    assertThat(added(ReorderingDiskPaperTest::appendTwice))
        .containsExactlyInAnyOrder(
            "f=a_cd",
            "f=ab__",
            "f=a___",
            "f=a_cdef",
            "f=ab__ef",
            "f=abcd__",
            "f=a___ef",
            "f=a_cd__",
            "f=ab____",
            "f=a_____");
    assertThat(outcomes(REORDERED, ReorderingDiskPaperTest::appendTwice))
        .allMatch(outcome -> outcome.startsWith("f=a"))
        .contains("f=a", "f=abc", "f=abcdef");
  }

  @Test
  @DisplayName("An append can outlive the truncation before it, and then old bytes surround it")
  void oldBytes() {
    Set<String> added = added(disk -> {
      writeDurably(disk, "f", "abcdef");
      disk.open("f").truncate(2);
      write(disk, "f", "XY");
    });
    assertThat(added).contains("f=abXYef", "f=abcd").allMatch(left -> left.startsWith("f=ab"));
  }

  @Test
  @DisplayName("An append can outlive an earlier one to another file")
  void acrossFiles() {
    assertThat(outcomes(REORDERED, disk -> {
          writeDurably(disk, "data", "");
          writeDurably(disk, "index", "");
          write(disk, "data", "ab");
          write(disk, "index", "cd");
        }))
        .contains("data= index=cd", "data=__ index=cd");
  }

  @Test
  @DisplayName("A delete can outlive the rename before it, but only with the setting")
  void deleteOutlivesRename() {
    Consumer<Disk> work = disk -> {
      writeDurably(disk, "old", "1");
      writeDurably(disk, "tmp", "2");
      disk.rename("tmp", "new");
      disk.delete("old");
    };
    assertThat(outcomes(losing(UnsyncedLoss.TORN), work))
        .containsOnly("old=1 tmp=2", "new=2 old=1", "new=2");
    assertThat(outcomes(REORDERED, work))
        .containsOnly("old=1 tmp=2", "new=2 old=1", "new=2", "tmp=2");
  }

  @Test
  @DisplayName("Changes that share a name keep their order, so no synced file is lost or doubled")
  void sameName() {
    assertThat(outcomes(REORDERED, disk -> {
          writeDurably(disk, "a", "1");
          disk.rename("a", "b");
          disk.open("a");
          disk.rename("b", "c");
        }))
        .containsOnly("a=1", "b=1", "a= b=1", "c=1", "a= c=1");
  }

  @Test
  @DisplayName("The other losses keep their meaning, and a sector has at least one byte")
  void otherLosses() {
    Consumer<Disk> work = ReorderingDiskPaperTest::appendTwice;
    assertThat(outcomes(REORDERED.andThen(losing(UnsyncedLoss.ALL)), work)).containsOnly("f=a");
    assertThat(outcomes(REORDERED.andThen(losing(UnsyncedLoss.NONE)), work))
        .containsOnly("f=abcdef");
    assertThatThrownBy(() -> new SimulatedDisk(new Random(1)).reorderUnsynced(0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("sectorBytes is 0");
  }

  /** Counts the seeds in which a journal that trusts its commit marker recovers a wrong batch. */
  private static int wrongBatches(Consumer<SimulatedDisk> setting, boolean syncsBeforeMarker) {
    String batch = "pay 100 to alice;".repeat(100);
    String marker = "COMMITTED";
    int wrong = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(seed));
      setting.accept(disk);
      writeDurably(disk, "journal", "");
      write(disk, "journal", batch);
      if (syncsBeforeMarker) {
        disk.open("journal").sync();
      }
      write(disk, "journal", marker);
      disk.crash();
      String found = content(disk, "journal");
      wrong += found.endsWith(marker) && !found.equals(batch + marker) ? 1 : 0;
    }
    return wrong;
  }

  @Test
  @DisplayName("A journal with a commit marker but no checksum passes by default, and is caught")
  void learnersJournal() {
    for (UnsyncedLoss loss : UnsyncedLoss.values()) {
      assertThat(wrongBatches(losing(loss), false)).isZero();
    }
    assertThat(wrongBatches(disk -> disk.reorderUnsynced(512), false)).isGreaterThan(SEEDS / 20);
    assertThat(wrongBatches(disk -> disk.reorderUnsynced(512), true)).isZero();
  }
}
