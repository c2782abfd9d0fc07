package dev.understudy.storage;

import dev.understudy.storage.internal.wal.JournalRules;
import io.vertx.core.Future;

/**
 * The real journal, whose rules can be left out one by one: a broken twin overrides one of these
 * methods.
 */
public interface JournalTwin extends JournalRules {

  /** Opens the journal of a disk with these rules. */
  default Future<Recovered> open(Disk disk, WriteAheadLog.Options options) {
    return WriteAheadLog.open(disk, options, this);
  }
}
