package dev.understudy.storage;

import dev.understudy.storage.internal.snapshot.StoreRules;
import io.vertx.core.Future;
import java.time.Clock;

/**
 * The real durable store, whose rules can be left out one by one: a broken twin overrides one of
 * these methods.
 */
public interface StoreTwin extends StoreRules {

  /** Opens the store of a disk with these rules. */
  default Future<DurableStore> open(
      Disk disk, DurableStore.Options options, Clock clock, String system) {
    return DurableStore.open(disk, options, clock, system, this);
  }

  /** Opens the journal of a disk, with snapshots and with these rules. */
  default Future<SnapshotJournal.Opened> openJournal(Disk disk, DurableStore.Options options) {
    return SnapshotJournal.open(disk, options, this);
  }
}
