package dev.understudy.backup;

import dev.understudy.storage.RecordWalk;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Checks, while a log is copied or restored, that its records follow one another without a gap:
 * from a snapshot or the end of the parent to the position that the manifest names.
 */
final class LogCheck {
  private final Point from;
  private final RecordWalk.Visitor visitor;
  private final Function<String, RefusedBackupException> refusal;
  private RecordWalk walk;

  /**
   * Begins a check.
   *
   * @param from the log must continue from here
   * @param visitor is called for each record, also for those before {@code from}
   * @param refusal makes an exception of what is wrong
   */
  LogCheck(
      Point from, RecordWalk.Visitor visitor, Function<String, RefusedBackupException> refusal) {
    this.from = from;
    this.visitor = visitor;
    this.refusal = refusal;
  }

  /** Reads and checks the log of one link. The visitor sees records before the check has ended. */
  static Future<Void> read(Link link, BackupTarget target, Job job, RecordWalk.Visitor visitor) {
    Chunks chunks = Chunks.silent(job);
    LogCheck log = new LogCheck(
        link.manifest().from(), visitor, why -> RefusedBackupException.altered(link, why));
    return Steps.each(
        link.manifest().logPieces(),
        piece -> chunks.read(target, link, piece, log.of(piece.file(), piece.offset())));
  }

  /** Returns the check for the chunks of the next file from this offset. It ignores snapshots. */
  Consumer<ByteBuffer> of(String file, long offset) {
    if (!FileNames.isSegment(file)) {
      return _ -> {};
    }
    check(() -> enter(file, offset));
    return chunk -> check(() -> walk.pass(chunk));
  }

  /** Checks that the log ends here. */
  void checkEnd(Point to) {
    check(() -> {
      if (walk == null) {
        checkEnd(from.lsn(), from.checksum(), to);
      } else {
        walk.checkBetweenRecords();
        checkEnd(walk.lastLsn(), walk.lastChecksum(), to);
      }
    });
  }

  private void check(Runnable step) {
    try {
      step.run();
    } catch (IllegalArgumentException wrong) {
      throw refusal.apply(wrong.getMessage());
    }
  }

  private void enter(String segment, long offset) {
    if (walk == null) {
      long first = FileNames.firstLsn(segment);
      if (offset == 0 && first > from.lsn() + 1) {
        throw new IllegalArgumentException("%s begins with record %d, and record %d is missing"
            .formatted(segment, first, from.lsn() + 1));
      }
      boolean beginsBefore = offset == 0 && first <= from.lsn(); // with records of the snapshot
      walk = beginsBefore
          ? RecordWalk.fromAnywhere(this::passed)
          : RecordWalk.behind(from.lsn(), from.checksum(), visitor);
    }
    walk.enter(segment, offset);
  }

  private void passed(long lsn, int checksum, long end, long epochMillis) {
    if (lsn == from.lsn() && checksum != from.checksum()) {
      throw new IllegalArgumentException(
          "record %d is not the one with which the snapshot or the parent ends".formatted(lsn));
    }
    visitor.passed(lsn, checksum, end, epochMillis);
  }

  private static void checkEnd(long lsn, int checksum, Point to) {
    if (lsn != to.lsn() || checksum != to.checksum()) {
      throw new IllegalArgumentException(
          "the log ends with record %d (checksum %08x) instead of record %d (checksum %08x)"
              .formatted(lsn, checksum, to.lsn(), to.checksum()));
    }
  }
}
