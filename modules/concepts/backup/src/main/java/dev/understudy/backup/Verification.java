package dev.understudy.backup;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import io.vertx.core.Future;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Verifies a backup by restoring it: nothing else proves that it can be restored. The store is
 * opened, and the result is saved next to the backup.
 */
public final class Verification {
  private final BackupTarget target;
  private final Clock clock;
  private final Goal goal;
  private final Job job;
  private final DurableStore.Options options;
  private final BackupRules rules;

  private Verification(
      BackupTarget target,
      Clock clock,
      Goal goal,
      Job job,
      DurableStore.Options options,
      BackupRules rules) {
    this.target = target;
    this.clock = clock;
    this.goal = goal;
    this.job = job;
    this.options = options;
    this.rules = rules;
  }

  /** Verifies the newest chain of a target. The clock gives the date and the duration. */
  public static Verification of(BackupTarget target, Clock clock) {
    return of(target, clock, BackupRules.KEPT);
  }

  static Verification of(BackupTarget target, Clock clock, BackupRules rules) {
    return new Verification(
        target, clock, new Goal.Latest(), Job.plain(), DurableStore.Options.defaults(), rules);
  }

  /** A copy that verifies the chain up to this link. */
  public Verification ofLink(String id) {
    return new Verification(target, clock, new Goal.ToLink(id), job, options, rules);
  }

  /** A copy with other settings for long jobs. */
  public Verification as(Job newJob) {
    return new Verification(target, clock, goal, newJob, options, rules);
  }

  /** A copy that opens the restored store with these options. */
  public Verification withOptions(DurableStore.Options newOptions) {
    return new Verification(target, clock, goal, job, newOptions, rules);
  }

  /**
   * Restores the backup to an empty disk, opens the store, and empties the disk again.
   *
   * @return the result, when it is saved next to the backup; a backup on a read-only medium is
   *     verified without that. Fails if the restore or the opening fails, and then the backup is
   *     not verified
   */
  public Future<Verified> on(Disk scratch) {
    return Future.<Void>succeededFuture()
        .compose(_ -> {
          List<Link> chain = Chain.to(goal, Contents.of(target), rules).links();
          return rules.verified(chain, clock, () -> restoreAndOpen(chain, scratch));
        })
        .compose(verified -> save(verified).map(verified));
  }

  private Future<Void> save(Verified verified) {
    return Future.<Void>succeededFuture()
        .compose(_ -> target.publish(FileNames.verified(verified.id()), verified.write()))
        .recover(failure -> {
          boolean isReadOnly = failure instanceof UncheckedIOException
              && String.valueOf(failure.getMessage()).contains("Read-only file system");
          return isReadOnly ? Future.succeededFuture() : Future.failedFuture(failure);
        });
  }

  private Future<Verified> restoreAndOpen(List<Link> chain, Disk scratch) {
    Instant begin = clock.instant();
    return Restore.from(target, rules)
        .toLink(chain.getLast().id())
        .as(job)
        .into(scratch)
        .compose(restored -> DurableStore.open(scratch, options, clock, restored.system())
            .map(store -> compared(store, restored, begin))
            .onComplete(_ -> scratch.list().forEach(scratch::delete)));
  }

  private Verified compared(DurableStore store, Restored restored, Instant begin) {
    try {
      List<Link> links = restored.links();
      String id = links.getLast().id();
      Point expected = restored.reached();
      if (store.lastLsn() != expected.lsn() || !store.lastTime().equals(expected.time())) {
        throw RefusedBackupException.damaged(
            "%s does not contain what its manifest says: the store ends with record %d of %s instead of %s",
            id, store.lastLsn(), store.lastTime(), expected);
      }
      if (!store.report().isClean()) {
        throw RefusedBackupException.damaged(
            "%s is damaged: %s", id, String.join(" ", store.report().sentences()));
      }
      Instant end = clock.instant();
      return new Verified(
          id,
          links.stream().map(Link::sha256).toList(),
          end,
          store.lastLsn(),
          store.stateHash(),
          Duration.between(begin, end).toMillis());
    } finally {
      store.close();
    }
  }
}
