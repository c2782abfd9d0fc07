package dev.understudy.backup;

import dev.understudy.storage.Disk;
import dev.understudy.storage.Hold;
import io.vertx.core.Future;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/**
 * The rules behind the promises of backups, one per method, so that a broken twin can omit exactly
 * one and the tests can prove that they notice.
 */
interface BackupRules {
  BackupRules KEPT = new BackupRules() {};

  /** B1: a restore replays every link of the chain. */
  default List<Link> replayed(List<Link> chain) {
    return chain;
  }

  /** B2: a link builds on the parent that its manifest names, and on no other. */
  default Link parentOf(Link child, Contents contents) {
    return Chain.parentOf(child, contents);
  }

  /** B3: a restore contains a commit only if the goal includes it. */
  default boolean isIn(long lsn, long epochMillis, Goal goal) {
    return goal.includes(lsn, epochMillis);
  }

  /** B4: the files of the store are held until they are copied. */
  default Hold held(Supplier<Hold> source) {
    return source.get();
  }

  /** B5: a link is deleted only with all links that build on it, and after them. */
  default List<Link> inOrderOfDeletion(List<Link> dropped, List<Link> all) {
    return Retention.childrenFirst(dropped);
  }

  /** B6: only a store that was restored and opened shows what a backup contains. */
  default Future<Verified> verified(
      List<Link> chain, Clock clock, Supplier<Future<Verified>> restoredAndOpened) {
    return restoredAndOpened.get();
  }

  /** B7: a restore writes only to an empty disk. */
  default void checkPlace(Disk place) {
    Restore.checkEmpty(place);
  }

  /** B7: a manifest names only files of a store. */
  default void checkNames(Link link) {
    Chain.checkNames(link);
  }
}
