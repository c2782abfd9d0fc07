package dev.understudy.backup;

import dev.understudy.storage.DiskFile;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.Hold;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The backups of one store in one target: creates, lists, copies and deletes them.
 *
 * <p>Only one job at a time can work in a target. A job that fails or is cancelled leaves no link,
 * and the next job deletes the files that a crash has left.
 *
 * <p>A target has one living store. The backups of a restored copy are refused there, until it
 * {@linkplain #takeOver(DurableStore) takes the target over}.
 *
 * <p>This class never makes a store keep its log. Snapshots delete log that the next incremental
 * backup needs, unless you call {@link DurableStore#backedUpTo(long)} after each backup.
 */
public final class Backups {
  private final BackupTarget target;
  private final Clock clock;
  private final Job job;
  private final BackupRules rules;

  private Backups(BackupTarget target, Clock clock, Job job, BackupRules rules) {
    this.target = target;
    this.clock = clock;
    this.job = job;
    this.rules = rules;
  }

  /** The backups in a target. The clock gives their dates. */
  public static Backups of(BackupTarget target, Clock clock) {
    return of(target, clock, BackupRules.KEPT);
  }

  static Backups of(BackupTarget target, Clock clock, BackupRules rules) {
    return new Backups(target, clock, Job.plain(), rules);
  }

  /** A copy with other settings for long jobs. */
  public Backups as(Job newJob) {
    return new Backups(target, clock, newJob, rules);
  }

  /** The content of the target. */
  public Contents list() {
    return Contents.of(target);
  }

  /**
   * The link that was made last, without reading the others; empty if there is none.
   *
   * @throws RefusedBackupException if its manifest is damaged
   */
  public Optional<Link> lastLink() {
    return Optional.ofNullable(FileNames.newest(target.list(), true))
        .map(id -> Contents.read(target, id));
  }

  /** Copies the newest snapshot and the log after it: {@link Kind#FULL}. */
  public Future<Link> full(DurableStore store) {
    return create(Kind.FULL, store::hold);
  }

  /** Copies the log since the last full or incremental link: {@link Kind#INCREMENTAL}. */
  public Future<Link> incremental(DurableStore store) {
    return create(Kind.INCREMENTAL, store::hold);
  }

  /** Copies the log since the last link of any kind: {@link Kind#LOG}. */
  public Future<Link> log(DurableStore store) {
    return create(Kind.LOG, store::hold);
  }

  /**
   * Makes a full backup of a restored store that replaces its original. From then on the target takes
   * this store's backups, and refuses those of every other copy. The earlier links stay. Call it once,
   * and never for a trial restore.
   */
  public Future<Link> takeOver(DurableStore store) {
    return takeOver(store::hold);
  }

  /** Like {@link #takeOver(DurableStore)}, for a source as in {@link #create}. */
  public Future<Link> takeOver(Supplier<Hold> source) {
    return add(Kind.FULL, source, true);
  }

  /**
   * Creates a link while the store continues to work. It contains the commits that were durable at
   * the beginning.
   *
   * @param source holds the files of the store, for example {@code store::hold}
   * @return the link, when it is durable; or the existing one, if there are no commits since. Fails
   *     with {@link RefusedBackupException} if the store does not continue the last link, if the
   *     target belongs to another store or to another copy of this one, or if another job is running there
   */
  public Future<Link> create(Kind kind, Supplier<Hold> source) {
    return add(kind, source, false);
  }

  private Future<Link> add(Kind kind, Supplier<Hold> source, boolean takesOver) {
    return leased(target, "make a backup", names -> {
      String last = FileNames.newest(names, true);
      long number = last == null ? 1 : FileNames.number(last) + 1;
      Link newest = newest(kind, kind == Kind.INCREMENTAL ? FileNames.newest(names, false) : last);
      Instant created = clock.instant(); // first, since the link claims every commit until then
      Hold hold = rules.held(source);
      return Future.<Void>succeededFuture()
          .compose(_ -> {
            Ownership owner = new Ownership(kind, hold, newest, takesOver);
            owner.check();
            BackupWriter writer = new BackupWriter(kind, hold, kind == Kind.FULL ? null : newest);
            return writer.isEmpty()
                ? target.sync().map(newest) // the job that published it may not have synced it
                : writer.write(target, number, job, created, owner);
          })
          .onComplete(_ -> hold.close());
    });
  }

  /** The link to build on. A full backup only compares with it, and takes an older one if it is damaged. */
  private Link newest(Kind kind, String id) {
    if (id == null && kind != Kind.FULL) {
      throw new RefusedBackupException(
          "there is no backup here that one of kind %s could build on: make a full backup first",
          kind.word());
    }
    try {
      Link newest = id == null ? null : Contents.read(target, id);
      if (kind != Kind.FULL) {
        Contents.checkPieces(target, newest);
      }
      return newest;
    } catch (RefusedBackupException damaged) {
      if (kind == Kind.FULL) {
        return list().links().reversed().stream().findFirst().orElse(null);
      }
      throw new RefusedBackupException(
          "%s: no other backup can build on it; make a full backup", damaged.getMessage());
    }
  }

  /**
   * Copies to another target, for example in another region, the links that it lacks. A link is
   * copied only if all its bytes match its manifest, so damage does not spread.
   *
   * @return the copied links. Fails with {@link RefusedBackupException} before anything is written
   *     if a chain is broken here, or if the other target has different links with the same ids.
   *     After any other failure the links that were copied completely stay
   */
  public Future<List<Link>> copyTo(BackupTarget other) {
    return leased(other, "copy backups here", names -> {
      List<Link> missing = missingIn(other);
      long bytes = missing.stream().mapToLong(link -> link.manifest().bytes()).sum();
      Chunks chunks = new Chunks(job, bytes);
      return Sightings.save(other, Sightings.savedIn(target))
          .compose(saved -> missing.isEmpty()
              ? other.sync() // an interrupted copy may not have synced its last link
              : Steps.each(missing, link -> copy(link, other, chunks)))
          .map(missing);
    });
  }

  private List<Link> missingIn(BackupTarget other) {
    Contents here = list();
    Contents there = Contents.of(other);
    for (String damage : here.damaged().values()) {
      throw new RefusedBackupException("%s: nothing was copied", damage);
    }
    for (RefusedBackupException broken : Chain.broken(here, rules).values()) {
      throw broken;
    }
    List<Link> missing = new ArrayList<>();
    for (Link link : here.links()) {
      String damage = there
          .damaged()
          .getOrDefault(FileNames.manifest(link.id()), there.incomplete().get(link.id()));
      if (damage != null) {
        throw new RefusedBackupException(
            "in %s %s: delete it there, and copy again", other.where(), damage);
      }
      Link copy = there.link(link.id()).orElse(null);
      if (copy == null) {
        missing.add(link);
      } else if (!copy.sha256().equals(link.sha256())) {
        throw new RefusedBackupException(
            "%s in %s is not the same backup as in %s: copy each target to a folder of its own",
            link.id(), other.where(), target.where());
      }
    }
    return missing;
  }

  private Future<Void> copy(Link link, BackupTarget other, Chunks chunks) {
    String manifest = FileNames.manifest(link.id());
    Buffer content = Contents.whole(target, manifest); // byte for byte: the next link has its hash
    return Steps.each(link.manifest().pieces(), piece -> {
          DiskFile file = other.create(FileNames.piece(link.id(), piece.file()));
          return chunks
              .read(target, link, piece, file::append)
              .compose(read -> file.sync())
              .onComplete(_ -> file.close());
        })
        .compose(copied -> other.publish(manifest, content));
  }

  /**
   * Deletes the links that a retention does not keep. Whenever this is interrupted, the remaining
   * links can be restored.
   *
   * @return the deleted links. Fails with {@link RefusedBackupException}, and deletes none, if a
   *     link that would stay is damaged
   */
  public Future<List<Link>> prune(Retention retention) {
    return leased(target, "prune", names -> {
      Contents contents = list();
      return dropped(retention, contents).compose(order -> delete(order, contents));
    });
  }

  /** What {@link #prune} would delete, or its refusal. Changes nothing. */
  public Future<List<Link>> wouldPrune(Retention retention) {
    return Future.<Void>succeededFuture().compose(_ -> dropped(retention, list()));
  }

  private Future<List<Link>> dropped(Retention retention, Contents contents) {
    List<Link> dropped = retention.dropped(contents);
    return Retention.checkRest(dropped, contents, target, job).map(dropped);
  }

  private Future<List<Link>> delete(List<Link> dropped, Contents contents) {
    List<Link> order = rules.inOrderOfDeletion(dropped, contents.links());
    // The link that replaces these may be unsynced, and a crash could keep only the deletes.
    Future<Void> durable = order.isEmpty()
        ? Future.succeededFuture()
        : target.sync().compose(synced -> Reach.beforeDeleting(order, contents, target, job));
    return durable
        .compose(synced -> Steps.each(order, link -> {
          target.delete(FileNames.verified(link.id()));
          target.delete(FileNames.manifest(link.id()));
          return target.sync();
        }))
        .compose(deleted -> Contents.sweep(target))
        .map(order);
  }

  /**
   * Runs a job that writes to a target, and gives it the names of the files there. Files without a
   * manifest are deleted before the job, and again if it fails.
   */
  private static <T> Future<T> leased(
      BackupTarget target, String what, Function<List<String>, Future<T>> work) {
    return Future.<Void>succeededFuture().compose(_ -> {
      BackupTarget.Lease lease = target.lease(what);
      return Contents.sweep(target)
          .compose(work)
          .recover(cause -> Contents.sweep(target).transform(swept -> Future.failedFuture(cause)))
          .onComplete(_ -> lease.giveBack());
    });
  }
}
