package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.protocol.NodeAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Replaces the log of a node with a snapshot of its current versions, when the two take twice as
 * much memory as those versions. So memory, disk and the time for a restart follow the data.
 *
 * <p>No peer needs the history: a sync is answered from the current versions. A deleted key keeps its
 * last version, the tombstone, because a peer that was away may still have the value.
 */
final class Compaction {
  /** A shorter log is not worth a snapshot. */
  static final int MIN_CHARACTERS = 2_000_000;

  /** A generous estimate for a replica and its number in a version vector. */
  private static final int CHARACTERS_PER_REPLICA = 40;

  /** A restart compares a logged version with each of its siblings, so these count too. */
  private static final int CHARACTERS_PER_SIBLING = 20;

  /** A record of a snapshot, with the node's count of lost writes. */
  record Compacted(Update update, long lost) {}

  private final ActiveActiveNode replica;
  private final NodeAccess node;

  // Durable.
  private List<Compacted> snapshot = List.of();

  // Volatile: a restart counts again.
  private long snapshotCharacters;
  private long logCharacters;

  Compaction(ActiveActiveNode replica) {
    this.replica = replica;
    this.node = NodeAccess.of(replica);
  }

  /** Loads the snapshot, and drops the first records of an update whose last one a crash has lost. */
  void onStart() {
    snapshot = node.loadSnapshot(Compacted.class);
    Log<Update> log = replica.log();
    long end = log.lastIndex();
    while (end > log.start() && !UpdateRecords.isLast(log.get(end))) {
      end--;
    }
    if (end < log.lastIndex()) {
      log.truncate(end);
    }
    count();
  }

  private void count() {
    snapshotCharacters =
        snapshot.stream().mapToLong(it -> characters(it.update())).sum();
    logCharacters =
        replica.log().entries().stream().mapToLong(Compaction::characters).sum();
  }

  /** The updates from which the node rebuilds its state. */
  Stream<Update> updates() {
    return Stream.concat(
        snapshot.stream().map(Compacted::update), replica.log().entries().stream());
  }

  /** The writes that were lost before the snapshot. */
  long lost() {
    return snapshot.isEmpty() ? 0 : snapshot.getFirst().lost();
  }

  /** Logs an update. A snapshot waits for the end of the turn, when no change is half done. */
  void append(Update update) {
    for (Update record : UpdateRecords.of(update)) {
      replica.log().append(record);
      logCharacters += characters(record);
    }
    logCharacters += CHARACTERS_PER_SIBLING * siblingsOf(update);
    if (isDue()) {
      node.runBeforeFlush(this::compactIfDue);
    }
  }

  private long siblingsOf(Update update) {
    return update.versions().stream()
        .map(Version::key)
        .distinct()
        .mapToLong(key -> replica.keptVersions(key).size())
        .sum();
  }

  /** The log counts twice, because the journal holds its encoding. A guest cannot use snapshots. */
  private boolean isDue() {
    return snapshotCharacters + 2 * logCharacters
            > 2 * (replica.index.characters() + MIN_CHARACTERS)
        && !node.isGuest()
        && !replica.log().isCompacting();
  }

  private void compactIfDue() {
    if (!isDue()) {
      return;
    }
    VersionVector known = replica.known();
    List<Version> current = replica.index.unknownTo(VersionVector.EMPTY).toList();
    List<Update> records =
        new ArrayList<>(UpdateRecords.of(new Update(VersionVector.EMPTY, current, known)));
    // The clock must observe the latest times again, although their versions may have been dropped.
    replica
        .clockRepair
        .latestVersions()
        .forEach(latest -> records.add(new Update(known, List.of(latest), known)));
    snapshot =
        records.stream().map(record -> new Compacted(record, replica.lost())).toList();
    replica.log().compact(replica.log().lastIndex(), snapshot);
    count();
  }

  private static long characters(Update record) {
    long replicas =
        (long) record.since().numbers().size() + record.known().numbers().size();
    return UpdateRecords.characters(record.versions()) + replicas * CHARACTERS_PER_REPLICA;
  }
}
