package dev.understudy.blueprint;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Link;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.storage.Commit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * With ASYNC or SEMI_SYNC, a link may come from a leader that was already replaced. It then lacks writes
 * from before its date, which only the next full backup can find out.
 */
final class SplitBrain {
  private SplitBrain() {}

  /**
   * The records with which that backup puts the times from the first such write on in doubt; none after
   * an ordinary failover.
   *
   * @param writes those of a log that does not continue the link
   */
  static List<Commit> doubtAbout(Link last, BackupTarget vault, List<Commit> writes) {
    long date = last.manifest().created().toEpochMilli();
    Map<String, Long> archived = lastSequencesIn(last, vault);
    return writes.stream()
        .filter(write -> write.epochMillis() > 0 && write.epochMillis() <= date)
        .filter(write -> write.sequence() > archived.getOrDefault(write.client(), Long.MIN_VALUE))
        .limit(1)
        .map(write -> LinkEnd.note(write.epochMillis(), "two leaders ran from here"))
        .toList();
  }

  /** None if the chain is damaged, so that every write counts as missing. */
  private static Map<String, Long> lastSequencesIn(Link link, BackupTarget vault) {
    Map<String, Long> sequences = new TreeMap<>();
    try {
      RestoredLog log = RestoredLog.read(Restore.from(vault).toLink(link.id()));
      log.content().sessions().forEach((client, it) -> sequences.put(client, it.lastSequence()));
      log.commands().forEach(command -> sequences.put(command.client(), command.sequence()));
    } catch (RefusedBackupException _) {
      // a full backup must still be possible
    }
    return sequences;
  }
}
