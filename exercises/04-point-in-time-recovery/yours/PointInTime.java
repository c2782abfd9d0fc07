import dev.understudy.backup.Link;
import dev.understudy.backup.Point;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.suite.Archive;
import dev.understudy.backup.suite.Archive.Numbered;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Restores a past state of a store: loads the snapshot of a full link, and replays the log up to
 * the right commit and no further.
 *
 * <p>Commits are numbered without gaps. Their times never go back, but several commits may have the
 * same time: a lot happens in a millisecond, and a clock may stand still.
 */
final class PointInTime {
  /** A restored state: the number of the last commit that it contains, and all values. */
  record Restored(long lsn, SortedMap<String, String> content) {}

  private final Archive archive;

  PointInTime(Archive archive) {
    this.archive = archive;
  }

  /** The state at a time. It includes all commits up to and in that millisecond. */
  Restored restoreTo(Instant time) {
    Link tip = tipFor(time);
    // Which commits belong to the result?
    return replay(archive.chain(tip), numbered -> true);
  }

  /** Finds a link whose chain contains all commits up to this time. */
  private Link tipFor(Instant time) {
    // The snapshot of its chain has no later commit, and no other link has a commit up to
    // this time that the chain lacks. Without such a link, throw a RefusedBackupException.
    // See start() and end().
    return archive.links().getFirst();
  }

  /** Loads the snapshot of a chain, and applies those of its commits for which isIn is true. */
  private Restored replay(List<Link> chain, Predicate<Numbered> isIn) {
    Link full = chain.getFirst();
    KeyValueStore store = KeyValueStore.of(archive.snapshot(full));
    long lsn = full.manifest().from().lsn();
    // The store gets the commit().command() of each such commit exactly once, in order, and
    // lsn is the number of the last commit in it.
    return new Restored(lsn, store.snapshot());
  }

  /** The state just before the latest delete of a key, with everything up to then. */
  Restored restoreBeforeDeleteOf(String key) {
    // The result has every commit before that delete, even of the same millisecond, and no
    // other. Refuse if the archive cannot give that. See deletes().
    return new Restored(0, new KeyValueStore().snapshot());
  }

  // The code below is complete. Use it, and leave it as it is.

  /** The position of the snapshot in this link's chain, which contains all commits up to there. */
  private Point start(Link link) {
    return archive.chain(link).getFirst().manifest().from();
  }

  /** The last commit of a link. */
  private static Point end(Link link) {
    return link.manifest().to();
  }

  private static Instant timeOf(Numbered numbered) {
    return Instant.ofEpochMilli(numbered.commit().epochMillis());
  }

  private static boolean deletes(Numbered numbered, String key) {
    return numbered.commit().command() instanceof Command.Delete(String deleted)
        && deleted.equals(key);
  }
}
