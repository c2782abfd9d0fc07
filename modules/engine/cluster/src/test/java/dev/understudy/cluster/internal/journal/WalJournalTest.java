package dev.understudy.cluster.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.DiskFullException;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.UnsyncedLoss;
import dev.understudy.storage.WriteAheadLog;
import dev.understudy.storage.internal.SlowSyncs;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WalJournalTest extends JournalContract {
  private static final int BLOCK = 500;

  private final SimulatedDisk disk = new SimulatedDisk(new RandomStream(1, "disk"));
  private final SlowSyncs syncs = new SlowSyncs();
  private final SimulatedDisk slow = new SimulatedDisk(new RandomStream(1, "disk"), syncs::delay);

  @Override
  Journal newJournal() {
    return new WalJournal(disk, new RecordSerializer(), loss -> disk.crash());
  }

  private Journal newSlowJournal() {
    Journal journal = new WalJournal(
        slow,
        new DurableStore.Options(new WriteAheadLog.Options(BLOCK, BLOCK), BLOCK),
        new RecordSerializer(),
        WalRules.KEPT,
        loss -> slow.crash());
    syncs.finish(journal.open());
    return journal;
  }

  @Test
  @DisplayName(
      "A journal that gathers its writes refuses a long record at once, and not in its flush")
  void tooLongToGather() {
    record Page(String text) {}
    var options = new DurableStore.Options(new WriteAheadLog.Options(BLOCK, BLOCK), BLOCK);
    Journal journal = new WalJournal(
            slow, options, new RecordSerializer(), WalRules.KEPT, loss -> slow.crash())
        .gathering();
    syncs.finish(journal.open());
    journal.save(new Page("short"));
    assertThatThrownBy(() -> journal.save(new Page("x".repeat(BLOCK))))
        .isInstanceOf(IllegalArgumentException.class);
    syncs.finish(journal.flush());
    slow.crash();
    assertThat(syncs.finish(journal.open()).state(Page.class)).contains(new Page("short"));
  }

  @Test
  @DisplayName("An entry that cannot change is held once, and a snapshot still has it")
  void heldOnce() {
    Journal journal = newSlowJournal();
    journal.append(new Größe(1));
    journal.append(new Größe(2));
    syncs.finish(journal.flush());
    slow.crash();
    Journal.Recovered found = syncs.finish(journal.open());
    assertThat(found.log(Größe.class).get(1)).isSameAs(found.log(Größe.class).get(1));
    journal.append(new Größe(3));
    Future<Void> compacted = journal.compact(1, List.of(new Weight(1)));
    syncs.finish(journal.flush());
    syncs.finish(compacted);
    slow.crash();
    assertThat(syncs.finish(journal.open()).log(Größe.class))
        .containsExactly(new Größe(2), new Größe(3));
  }

  @Test
  @DisplayName("A replacement for which there was no room is not in the snapshot under way either")
  void noRoomToReplace() {
    Journal journal = newSlowJournal();
    journal.append(new Größe(1));
    journal.append(new Größe(2));
    syncs.finish(journal.flush());
    Future<Void> compacted = journal.compact(1, List.of(new Weight(1)));
    slow.full(slow.used());
    assertThatThrownBy(() -> journal.replace(9, List.of(new Weight(9))))
        .isInstanceOf(DiskFullException.class);
    slow.full(Long.MAX_VALUE);
    syncs.finish(compacted);
    syncs.endAll();
    slow.crash();
    Journal.Recovered found = syncs.finish(journal.open());
    assertThat(found.start()).isEqualTo(1);
    assertThat(found.snapshot(Weight.class)).containsExactly(new Weight(1));
    assertThat(found.log(Größe.class)).containsExactly(new Größe(2));
  }

  @Test
  @DisplayName("A snapshot can be read from its file, in any order, while it is that of the log")
  void stored() {
    Journal journal = newSlowJournal();
    journal.save(new Größe(7));
    journal.append(new Größe(1));
    journal.append(new Größe(2));
    syncs.finish(journal.flush());
    List<Weight> pieces = LongStream.range(0, 200).mapToObj(Weight::new).toList();
    Future<Void> compacted = journal.compact(1, pieces);
    assertThat(journal.stored(Weight.class)).isEmpty();
    syncs.finish(compacted);
    List<Weight> first = journal.stored(Weight.class).orElseThrow();
    assertThat(first.get(199)).isEqualTo(new Weight(199));
    assertThat(first).isEqualTo(pieces);

    syncs.finish(journal.compact(2, pieces.subList(50, 200))); // into a file of the same name
    assertThatThrownBy(() -> first.get(0)).hasMessageContaining("no longer on the disk");
    slow.crash();
    syncs.finish(journal.open());
    assertThat(journal.stored(Weight.class)).contains(pieces.subList(50, 200));

    journal.replace(2, List.of(new Weight(9)));
    assertThat(journal.stored(Weight.class)).isEmpty();
    syncs.finish(journal.flush());
    slow.crash();
    assertThat(syncs.finish(journal.open()).snapshot(Weight.class)).containsExactly(new Weight(9));
    assertThat(journal.stored(Weight.class)).isEmpty();
  }

  record Text(String text) {}

  @Test
  @DisplayName("A large turn is synced in portions, and is durable only with the last one")
  void portions() {
    Journal journal =
        new WalJournal(slow, new RecordSerializer(), loss -> slow.crash()).gathering();
    syncs.finish(journal.open());
    List<Text> pieces = Collections.nCopies(5, new Text("x".repeat(1 << 20)));
    journal.replace(9, pieces);
    Future<Void> flushed = journal.flush();
    assertThat(slow.used()).isLessThan(5 << 20);
    syncs.finish(flushed);
    slow.crash();
    assertThat(syncs.finish(journal.open()).snapshot(Text.class)).isEqualTo(pieces);
  }

  @Test
  @DisplayName("A snapshot is written a block at a time, and the journal grows meanwhile")
  void slices() {
    Journal journal = newSlowJournal();
    journal.append(new Größe(1));
    syncs.finish(journal.flush());
    List<Weight> pieces = new ArrayList<>();
    for (long n = 0; n < 1000; n++) {
      pieces.add(new Weight(n));
    }
    Future<Void> compacted = journal.compact(1, pieces);
    int blocks = 0;
    while (!compacted.isComplete()) {
      long before = slow.used();
      journal.append(new Größe(2));
      long appended = slow.used() - before;
      syncs.end(0);
      assertThat(slow.used() - before - appended).isLessThan(2 * BLOCK);
      blocks++;
    }
    assertThat(blocks).isGreaterThan(30);
    syncs.finish(journal.flush());
    slow.crash();
    Journal.Recovered found = syncs.finish(journal.open());
    assertThat(found.snapshot(Weight.class)).isEqualTo(pieces);
    assertThat(found.log(Größe.class)).hasSize(blocks);
  }

  @Test
  @DisplayName("However often a log is compacted or replaced, its files do not grow")
  void bounded() {
    Journal journal = newJournal();
    assertThat(journal.open().succeeded()).isTrue();
    long most = 0;
    for (int round = 1; round <= 100; round++) {
      for (int i = 0; i < 10; i++) {
        journal.append(new Größe(round));
      }
      assertThat(journal.flush().succeeded()).isTrue();
      if (round % 2 == 0) {
        journal.replace(10L * round, List.of(new Weight(round)));
        assertThat(journal.flush().succeeded()).isTrue();
      } else {
        assertThat(journal.compact(10L * round, List.of(new Weight(round))).succeeded())
            .isTrue();
      }
      most = round <= 10 ? Math.max(most, disk.used()) : most;
    }
    assertThat(disk.used()).isLessThanOrEqualTo(most + 100);
  }

  private static final List<Größe> CUT = List.of(new Größe(2), new Größe(3));

  @ParameterizedTest
  @EnumSource(UnsyncedLoss.class)
  @DisplayName("Whenever the power goes, an entry is in the log or aside, whatever the disk lost")
  void inTheLogOrAside(UnsyncedLoss loss) {
    SetAside aside = AsideFormat.of("cut", CUT, new RecordSerializer());
    int whole = 0;
    for (int done = 0; done < 5; done++) {
      syncs.clear();
      Journal journal = newSlowJournal();
      List.of(1, 2, 3).forEach(n -> journal.append(new Größe(n)));
      syncs.finish(journal.flush());
      journal.setAside(aside);
      journal.truncate(1);
      Future<Void> flushed = journal.flush();
      for (int i = 0; i < done && !flushed.isComplete(); i++) {
        syncs.end(0);
      }
      slow.unsyncedLoss(loss);
      slow.crash();
      syncs.clear();
      Journal.Recovered found = syncs.finish(journal.open());
      boolean isCut = found.log(Größe.class).size() == 1;
      assertThat(isCut && journal.setAside().isEmpty()).as("after " + done).isFalse();
      assertThat(journal.setAside()).isSubsetOf(aside);
      whole += isCut ? 0 : 1;
      slow.list().forEach(slow::delete);
    }
    assertThat(whole).isBetween(2, 4);
  }

  @Test
  @DisplayName("Without room to set it aside nothing is cut, and half a file is forgotten")
  void noRoomAside() {
    Journal journal = newJournal();
    assertThat(journal.open().succeeded()).isTrue();
    List.of(1, 2, 3).forEach(n -> journal.append(new Größe(n)));
    assertThat(journal.flush().succeeded()).isTrue();
    long used = disk.used();
    disk.full(used + 5);
    assertThatThrownBy(() -> journal.setAside(AsideFormat.of("cut", CUT, new RecordSerializer())))
        .isInstanceOf(DiskFullException.class);
    disk.full(Long.MAX_VALUE);
    disk.crash();
    assertThat(journal.open().result().log(Größe.class)).hasSize(3);
    assertThat(journal.setAside()).isEmpty();
    assertThat(disk.used()).isEqualTo(used);
  }
}
