package dev.understudy.backup;

import dev.understudy.storage.DiskFile;
import io.vertx.core.Future;
import java.util.List;

/**
 * An older link stands in for a damaged one in a restore to an index. This refuses that if what is
 * left of the damaged link shows another commit at this index: the older one is then of an
 * abandoned history.
 */
final class ForkCheck {
  private final Link damaged;
  private final Point reached;
  private int lastChecksum;
  private boolean isForked;

  private ForkCheck(Link damaged, Point reached) {
    this.damaged = damaged;
    this.reached = reached;
  }

  /** Compares the commit that a chain has reached with the newer links that have its index. */
  static Future<Void> of(
      Chain chain, Point reached, Contents contents, BackupTarget target, Job job) {
    Goal index = new Goal.ToIndex(reached.lsn());
    List<Link> skipped = contents.links().stream()
        .filter(
            link -> FileNames.number(link.id()) > FileNames.number(chain.tip().id()))
        .filter(link -> Span.of(link).contains(index))
        .toList();
    return Steps.each(skipped, link -> {
      ForkCheck check = new ForkCheck(link, reached);
      return check
          .read(target, job)
          .compose(_ -> check.isForked
              ? Future.failedFuture(check.refusal(chain, contents))
              : Future.succeededFuture());
    });
  }

  /** Follows the headers of the records as far as they are intact. */
  private Future<Void> read(BackupTarget target, Job job) {
    Manifest manifest = damaged.manifest();
    isForked = differs(manifest.from()) || differs(manifest.to());
    LogCheck log = new LogCheck(
        manifest.from(), this::passed, why -> RefusedBackupException.altered(damaged, why));
    return Steps.each(manifest.logPieces(), piece -> {
          DiskFile file = target.open(FileNames.piece(damaged.id(), piece.file()));
          return Future.<Void>succeededFuture()
              .compose(_ -> Chunks.silent(job)
                  .read(file, 0, file.size(), log.of(piece.file(), piece.offset())))
              .onComplete(_ -> file.close());
        })
        .recover(cause -> cause instanceof RefusedBackupException
            ? Future.succeededFuture()
            : Future.failedFuture(cause));
  }

  /** A checksum may itself be the damage, so it counts when the next record has repeated it. */
  private void passed(long lsn, int checksum, long end, long epochMillis) {
    if (lsn == reached.lsn() + 1 && reached.lsn() > damaged.manifest().from().lsn()) {
      isForked = lastChecksum != reached.checksum();
    }
    lastChecksum = checksum;
  }

  private boolean differs(Point point) {
    return point.lsn() == reached.lsn() && !point.isSame(reached);
  }

  private RefusedBackupException refusal(Chain chain, Contents contents) {
    return Chain.broken(contents, BackupRules.KEPT)
        .getOrDefault(damaged.id(), RefusedBackupException.altered(damaged, "its log is damaged"))
        .followedBy("the record %d in %s is of another history"
            .formatted(reached.lsn(), chain.tip().id()));
  }
}
