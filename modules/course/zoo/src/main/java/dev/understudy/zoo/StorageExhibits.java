package dev.understudy.zoo;

import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.storage.Disk;
import dev.understudy.storage.JournalTwin;
import dev.understudy.storage.Recovered;
import dev.understudy.storage.StoreTwin;
import dev.understudy.storage.WriteAheadLog;
import dev.understudy.zoo.storage.AcknowledgeBeforeSync;
import dev.understudy.zoo.storage.AppliedBeforeFlush;
import dev.understudy.zoo.storage.BufferedInTheProcess;
import dev.understudy.zoo.storage.CorruptMiddleCut;
import dev.understudy.zoo.storage.CutBeforeSnapshot;
import dev.understudy.zoo.storage.DirectoryNotSynced;
import dev.understudy.zoo.storage.HalfSnapshotTaken;
import dev.understudy.zoo.storage.JournalChaos;
import dev.understudy.zoo.storage.JournalStep;
import dev.understudy.zoo.storage.RecoveredNotSynced;
import dev.understudy.zoo.storage.SessionsNotInSnapshot;
import dev.understudy.zoo.storage.SnapshotNotSynced;
import dev.understudy.zoo.storage.SnapshotOfTheFuture;
import dev.understudy.zoo.storage.StoreChaos;
import dev.understudy.zoo.storage.StoreStep;
import dev.understudy.zoo.storage.SyncRetriedAfterError;
import dev.understudy.zoo.storage.TornTailAccepted;
import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The twins of the journal and of the store. */
final class StorageExhibits {
  private static final Lives.Kind<JournalStep> JOURNAL = new Lives.Kind<>(
      JournalStep.class,
      JournalStep::draw,
      JournalStep::words,
      JournalStep::simpler,
      new TreeMap<>());
  private static final Lives.Kind<StoreStep> STORE = new Lives.Kind<>(
      StoreStep.class, StoreStep::draw, StoreStep::words, StoreStep::simpler, new TreeMap<>());

  static {
    JOURNAL
        .promises()
        .put("W1", "what was acknowledged comes back, and nothing but what was written");
    JOURNAL.promises().put("W2", "damage to records that a mark proves durable is refused");
    JOURNAL.promises().put("W3", "records are numbered without a gap");
    JOURNAL.promises().put("W5", "after a failed sync nothing is promised");
    JOURNAL.promises().put("W6", "what was recovered once is recovered again");
    STORE.promises().putAll(JOURNAL.promises());
    STORE.promises().put("W7", "nothing is visible that a crash can take back");
    STORE
        .promises()
        .put("S1", "a snapshot and the journal behind it give the state of all commits");
    STORE.promises().put("S2", "the journal is cut only before a durable snapshot");
    STORE.promises().put("S3", "an incomplete snapshot is never used");
    STORE.promises().put("S4", "a snapshot holds only what is durable");
  }

  private StorageExhibits() {}

  static List<Exhibit> all() {
    return Stream.concat(ofJournals().stream(), ofStores().stream()).toList();
  }

  private static List<Exhibit> ofJournals() {
    return List.of(
        journal("Z14.1", AcknowledgeBeforeSync::new, "W1")
            .does("acknowledges a record before the sync that covers it")
            .needs("power cut", "etcd issue 14370"),
        journal("Z15", SyncRetriedAfterError::new, "W1")
            .does("tries a failed sync again, and believes it when it succeeds")
            .needs("failing sync, power cut", "PostgreSQL's fsyncgate, 2018"),
        journal("Z16.1", TornTailAccepted::new, "W1")
            .does("accepts a record whose checksum does not match")
            .needs("torn write", "tests of etcd's journal"),
        journal("Z16.2", CorruptMiddleCut::new, "W2")
            .does("cuts the journal at any damage, also in what was promised")
            .needs("rot", "tests of etcd's journal"),
        journal("Z17", DirectoryNotSynced::new, "W1")
            .does("does not sync the directory after it has begun a segment")
            .needs("power cut", "etcd issue 6368"),
        journal("storage-1", RecoveredNotSynced::new, "W6")
            .does("returns recovered records before it has synced them")
            .needs("killed process, then a power cut", ""),
        journal("storage-2", OnBufferedInTheProcess::new, "W1")
            .does("keeps what is appended in its own memory when it is asked for a sync")
            .needs("power cut", ""));
  }

  private static List<Exhibit> ofStores() {
    return List.of(
        store("storage-3", AppliedBeforeFlush::new, "W7")
            .does("applies a command when it is written, not when it is durable")
            .needs("power cut", ""),
        store("storage-4", SessionsNotInSnapshot::new, "S1")
            .does("leaves the sessions of its clients out of the snapshot")
            .needs("power cut, a client that asks again", ""),
        store("storage-5", CutBeforeSnapshot::new, "S2")
            .does("cuts the journal for a snapshot that is still to be written")
            .needs("", ""),
        store("storage-6", SnapshotNotSynced::new, "S2")
            .does("gives a snapshot its name before its bytes are durable")
            .needs("power cut", ""),
        store("storage-7", HalfSnapshotTaken::new, "S3")
            .does("opens a snapshot without checking its checksums")
            .needs("rot", ""),
        store("storage-8", SnapshotOfTheFuture::new, "S4")
            .does("stamps a snapshot with the last record written, durable or not")
            .needs("slow sync", ""));
  }

  /** A journal on a disk that buffers appends in the process, where no sync reaches them. */
  private static final class OnBufferedInTheProcess implements JournalTwin {
    @Override
    public Future<Recovered> open(Disk disk, WriteAheadLog.Options options) {
      return WriteAheadLog.open(new BufferedInTheProcess(disk), options);
    }
  }

  static Subject soundJournal() {
    return journal("journal", () -> new JournalTwin() {});
  }

  static Subject soundStore() {
    return store("store", () -> new StoreTwin() {});
  }

  private static ExhibitEntry journal(String number, Supplier<JournalTwin> twin, String breaks) {
    return new ExhibitEntry(number, twin.get(), breaks)
        .subjects(name -> journal(name, twin), soundJournal());
  }

  private static Lives<JournalStep> journal(String name, Supplier<JournalTwin> twin) {
    return new Lives<>(name, JOURNAL, () -> {
      JournalChaos chaos = new JournalChaos(twin.get());
      return new Lives.Life<>(chaos::step, chaos::end);
    });
  }

  private static ExhibitEntry store(String number, Supplier<StoreTwin> twin, String breaks) {
    return new ExhibitEntry(number, twin.get(), breaks)
        .subjects(name -> store(name, twin), soundStore());
  }

  private static Lives<StoreStep> store(String name, Supplier<StoreTwin> twin) {
    return new Lives<>(name, STORE, () -> {
      StoreChaos chaos = new StoreChaos(twin.get(), new EnumMap<>(StoreChaos.Seen.class));
      return new Lives.Life<>(chaos::step, chaos::end);
    });
  }
}
