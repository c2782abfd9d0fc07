package dev.understudy.standby;

import dev.understudy.replication.Chunk;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Stamp;
import java.util.List;

/** The messages between an archivist and a replica. */
public sealed interface ArchiveMessage {
  /**
   * To a replica: send me the committed entries after this one.
   *
   * @param index the last entry that the archivist has; 0 for none
   * @param epoch its epoch
   * @param most the maximum number of entries
   */
  record ReadLog(long index, long epoch, int most) implements ArchiveMessage {}

  /**
   * The answer.
   *
   * @param entries the entries after it; empty if no more are committed
   */
  record LogRead(List<Entry> entries) implements ArchiveMessage {
    public LogRead {
      entries = List.copyOf(entries);
    }

    @Override
    public String toString() {
      return "LogRead[" + entries.size() + (entries.size() == 1 ? " entry]" : " entries]");
    }
  }

  /**
   * The answer if the replica does not have that entry in that epoch, or no longer.
   *
   * @param index the entry in the request; 0 for none
   * @param start the index before the first entry of the log; if it is later, a snapshot covers the
   *     requested entries
   */
  record NotHere(long index, long start) implements ArchiveMessage {}

  /**
   * To a replica: send me a chunk of your newest snapshot.
   *
   * @param of the snapshot of which the archivist has chunks already; null for the newest
   * @param number the number of the chunk, from 0
   */
  record ReadSnapshot(Stamp of, int number) implements ArchiveMessage {}

  /** The answer. There is none if the replica does not have that snapshot, or no longer. */
  record SnapshotRead(Chunk chunk) implements ArchiveMessage {}
}
