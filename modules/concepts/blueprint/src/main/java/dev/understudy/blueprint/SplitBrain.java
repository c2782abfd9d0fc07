package dev.understudy.blueprint;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Chain;
import dev.understudy.backup.Contents;
import dev.understudy.backup.Goal;
import dev.understudy.backup.Link;
import dev.understudy.backup.Piece;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.storage.Commit;
import dev.understudy.storage.ExactlyOnceStore.Session;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * With ASYNC or SEMI_SYNC, a link may come from a leader that was already replaced. It then lacks writes
 * from before its date, which only the next full backup can find out.
 */
final class SplitBrain {
  private record WriteId(String client, long sequence) {}

  private SplitBrain() {}

  /**
   * The records with which that backup puts the times from the first such write on in doubt; none after
   * an ordinary failover.
   *
   * @param writes those of a log that does not continue the link
   */
  static List<Commit> doubtAbout(Link last, BackupTarget vault, List<Commit> writes) {
    long date = last.manifest().created().toEpochMilli();
    return writes.stream()
        .filter(write -> write.epochMillis() > 0 && write.epochMillis() <= date)
        .filter(archivedUpTo(last, vault).negate())
        .limit(1)
        .map(write -> LinkEnd.note(write.epochMillis(), "two leaders ran from here"))
        .toList();
  }

  /** A client may have written at both leaders, so its last sequence decides only for the full backup. */
  private static Predicate<Commit> archivedUpTo(Link last, BackupTarget vault) {
    try {
      Chain chain = Chain.to(new Goal.ToLink(last.id()), Contents.of(vault));
      Map<String, Session> sessions = RestoredLog.read(
              Restore.from(vault).toLink(chain.root().id()))
          .content()
          .sessions();
      Set<WriteId> logged =
          new TreeSet<>(Comparator.comparing(WriteId::client).thenComparingLong(WriteId::sequence));
      for (Link link : chain.links().subList(1, chain.links().size())) {
        for (Piece piece : link.manifest().pieces()) {
          LinkFiles.commitsIn(vault, link, piece)
              .forEach(it -> logged.add(new WriteId(it.client(), it.sequence())));
        }
      }
      return write -> logged.contains(new WriteId(write.client(), write.sequence()))
          || (sessions.containsKey(write.client())
              && write.sequence() <= sessions.get(write.client()).lastSequence());
    } catch (RefusedBackupException _) {
      return write -> false; // a full backup must be possible after damage too
    }
  }
}
