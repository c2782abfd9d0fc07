package dev.understudy.zoo.backup;

import static dev.understudy.backup.internal.RememberedStore.opened;
import static dev.understudy.backup.internal.RememberedStore.result;
import static dev.understudy.storage.internal.ViolatedPromise.require;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.BackupTwin;
import dev.understudy.backup.Contents;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.ForgedLink;
import dev.understudy.backup.Job;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.Pace;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.backup.Retention;
import dev.understudy.backup.internal.RememberedStore;
import dev.understudy.backup.internal.WatchedDisk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.zoo.backup.BackupStep.BackUp;
import dev.understudy.zoo.backup.BackupStep.Prune;
import dev.understudy.zoo.backup.BackupStep.RestoreForged;
import dev.understudy.zoo.backup.BackupStep.RestoreLink;
import dev.understudy.zoo.backup.BackupStep.RestoreOver;
import dev.understudy.zoo.backup.BackupStep.RestoreTime;
import dev.understudy.zoo.backup.BackupStep.RestoreWithoutParent;
import dev.understudy.zoo.backup.BackupStep.TakeSnapshot;
import dev.understudy.zoo.backup.BackupStep.VerifyRotten;
import dev.understudy.zoo.backup.BackupStep.Write;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A random run with a store and its backups. The store is written to while it is copied. It is
 * restored completely, to a time, with a missing link, to a disk that is not empty, from a damaged
 * source, and after a power failure during a retention. Throws {@link AssertionError} if one of B1
 * to B7 does not hold; its message begins with the number.
 */
public final class BackupChaos {
  /** The events that are counted. Runs in which one never happened prove nothing about it. */
  public enum Seen {
    LINK,
    COMMITS_MEANWHILE,
    RESTORED,
    RESTORED_TO_A_TIME,
    REFUSED_WITHOUT_A_LINK,
    REFUSED_PLACE,
    REFUSED_NAME,
    PRUNED,
    INTERRUPTED_PRUNE,
    REFUSED_ROT
  }

  private static final int MOST_CHUNKS = 6; // after which commands are executed, per backup

  private final BackupTwin twin;
  private final Map<Seen, Integer> seen;
  private final RememberedStore source = new RememberedStore(1).write(1);
  private final WatchedDisk vault;
  private final BackupTarget target;
  private Random tearing = new Random(0);

  /** Begins with an empty target, and counts events in {@code seen}. */
  public BackupChaos(BackupTwin twin, Map<Seen, Integer> seen) {
    this.twin = twin;
    this.seen = seen;
    this.vault = new WatchedDisk(new SimulatedDisk(() -> tearing.nextLong()));
    this.target = DirectoryTarget.on(vault, "the vault");
  }

  public void step(BackupStep step) {
    switch (step) {
      case Write write -> source.write(write.commands());
      case TakeSnapshot _ -> source.snapshot();
      case BackUp made -> backUp(made);
      case RestoreTime time -> restoreTime(time.commit());
      case RestoreLink restore -> pick(restore.link(), link -> true, this::restore);
      case RestoreWithoutParent restore ->
        pick(restore.link(), BackupChaos::hasParent, this::restoreWithoutParent);
      case RestoreOver restore -> pick(restore.link(), link -> true, this::restoreOver);
      case RestoreForged restore ->
        pick(restore.link(), link -> !link.manifest().pieces().isEmpty(), this::restoreForged);
      case Prune prune -> prune(prune);
      case VerifyRotten rotten -> verifyRotten(rotten);
    }
  }

  private List<Link> links() {
    return Contents.of(target).links();
  }

  private static boolean hasParent(Link link) {
    return link.manifest().parent() != null;
  }

  private void pick(int which, Predicate<Link> isMeant, Consumer<Link> use) {
    List<Link> links = links().stream().filter(isMeant).toList();
    if (!links.isEmpty()) {
      use.accept(links.get(which % links.size()));
    }
  }

  private void backUp(BackUp made) {
    Kind kind = isLogKept(made.kind()) ? made.kind() : Kind.FULL;
    int[] chunks = {0};
    Pace pace = bytes -> {
      if (made.meanwhile() > 0 && chunks[0]++ < MOST_CHUNKS) {
        source.write(made.meanwhile()).snapshot();
        count(Seen.COMMITS_MEANWHILE);
      }
      return Future.succeededFuture();
    };
    Future<Link> backup = twin.backups(target, source.clock)
        .as(Job.plain().withPace(pace))
        .create(kind, source.store::hold);
    require(backup.succeeded(), "B4", "a backup under load failed: %s", backup.cause());
    count(Seen.LINK);
    Link link = backup.result();
    long lsn = link.manifest().to().lsn();
    SimulatedDisk place = place();
    Future<?> restored = Restore.from(target).toLink(link.id()).into(place);
    require(
        restored.succeeded() && isState(opened(place), lsn),
        "B4",
        "%s does not contain exactly the first %d commits",
        link.id(),
        lsn);
  }

  /** False if the store has deleted log after the last link; then a full backup is needed. */
  private boolean isLogKept(Kind kind) {
    List<Link> parents = links().stream()
        .filter(link -> kind != Kind.INCREMENTAL || link.manifest().kind() != Kind.LOG)
        .toList();
    return !parents.isEmpty()
        && source.store.extents().get(0).firstLsn()
            <= parents.get(parents.size() - 1).manifest().to().lsn() + 1;
  }

  private boolean isState(DurableStore store, long lsn) {
    return store.lastLsn() == lsn && store.stateHash() == source.hashAt(lsn);
  }

  private void restore(Link link) {
    SimulatedDisk place = place();
    Future<?> restored = twin.restore(target).toLink(link.id()).into(place);
    require(
        restored.succeeded() && isState(opened(place), link.manifest().to().lsn()),
        "B1",
        "the restore of %s does not give the state that was backed up: %s",
        link.id(),
        restored);
    count(Seen.RESTORED);
  }

  private void restoreTime(int commit) {
    Instant time = source.timeOf(1 + commit % source.last());
    SimulatedDisk place = place();
    Future<?> restored = twin.restore(target).toTime(time).into(place);
    if (restored.failed()) {
      require(
          restored.cause() instanceof RefusedBackupException,
          "B3",
          "a restore to %s fails: %s",
          time,
          restored.cause());
      return; // the backups do not cover this time
    }
    long commits = source.commitsUpTo(time);
    require(
        isState(opened(place), commits),
        "B3",
        "the restored store does not contain exactly the %d commits up to %s",
        commits,
        time);
    count(Seen.RESTORED_TO_A_TIME);
  }

  private void restoreWithoutParent(Link link) {
    String missing = link.manifest().parent();
    withoutHarm(missing, () -> {
      filesOf(missing).forEach(vault::delete);
      isRefused(twin.restore(target).toLink(link.id()), new WatchedDisk(), "B2", missing);
    });
    count(Seen.REFUSED_WITHOUT_A_LINK);
  }

  private void restoreOver(Link link) {
    WatchedDisk place = new WatchedDisk();
    place.open("somebody.elses").close();
    isRefused(twin.restore(target).toLink(link.id()), place, "B7", "somebody.elses");
    count(Seen.REFUSED_PLACE);
  }

  private void restoreForged(Link link) {
    withoutHarm(link.id(), () -> {
      ForgedLink.withPiece(target, link.id(), "endpoint.json");
      isRefused(twin.restore(target).toLink(link.id()), new WatchedDisk(), "B7", "endpoint.json");
    });
    count(Seen.REFUSED_NAME);
  }

  private static void isRefused(Restore restore, WatchedDisk place, String promise, String named) {
    int before = place.changes();
    Throwable cause = restore.into(place).cause();
    require(
        cause instanceof RefusedBackupException && cause.getMessage().contains(named),
        promise,
        "there is no refusal that names %s: %s",
        named,
        cause);
    require(place.changes() == before, promise, "the place was changed before the refusal");
  }

  /** Runs something, and then restores the files of this link. */
  private void withoutHarm(String id, Runnable harm) {
    Map<String, Buffer> before = new TreeMap<>();
    for (String name : filesOf(id)) {
      DiskFile file = vault.open(name);
      before.put(name, file.read(0, (int) file.size()));
    }
    harm.run();
    filesOf(id).forEach(vault::delete);
    before.forEach((name, bytes) -> {
      DiskFile file = vault.open(name);
      file.append(bytes);
      result(file.sync());
    });
    result(vault.syncDirectory());
  }

  private List<String> filesOf(String id) {
    return vault.list().stream().filter(name -> name.startsWith(id)).toList();
  }

  private void prune(Prune prune) {
    Retention retention = Retention.keepFull(prune.keep());
    if (prune.powerCutAt() > 0) {
      tearing = new Random(prune.chance());
      vault.disk.unsyncedLoss(prune.loss());
      vault.dieAt(prune.powerCutAt());
      boolean isDone = twin.backups(target, source.clock).prune(retention).succeeded();
      vault.recover();
      vault.disk.crash();
      count(isDone ? Seen.PRUNED : Seen.INTERRUPTED_PRUNE);
      checkAllCanBeRestored();
    }
    Future<?> pruned = twin.backups(target, source.clock).prune(retention);
    require(pruned.succeeded(), "B5", "the remaining links cannot be pruned: %s", pruned.cause());
    count(Seen.PRUNED);
    checkAllCanBeRestored();
  }

  private void checkAllCanBeRestored() {
    for (Link link : links()) {
      Future<?> restored = Restore.from(target).toLink(link.id()).into(place());
      require(
          restored.succeeded(),
          "B5",
          "%s remains, and cannot be restored: %s",
          link.id(),
          restored.cause());
    }
  }

  private void verifyRotten(VerifyRotten rotten) {
    List<String> journal =
        source.disk.list().stream().filter(name -> name.startsWith("wal-")).toList();
    String file = journal.get(rotten.place() % journal.size());
    long at = rotten.place() % Math.max(1, source.disk.open(file).size());
    source.disk.corrupt(file, at, 1 << rotten.bit());
    Future<Link> backup = twin.backups(target, source.clock).full(source.store);
    source.disk.corrupt(file, at, 1 << rotten.bit());
    if (backup.failed()) {
      require(
          backup.cause() instanceof RefusedBackupException,
          "B6",
          "a backup of the damaged store fails with %s",
          backup.cause());
      return;
    }
    Link link = backup.result();
    boolean isVerified =
        twin.verification(target, source.clock).ofLink(link.id()).on(place()).succeeded();
    require(
        !isVerified || opensAsIs(link),
        "B6",
        "%s was verified, although its store cannot be opened",
        link.id());
    if (!isVerified) {
      count(Seen.REFUSED_ROT);
    }
    filesOf(link.id()).forEach(vault::delete);
    result(vault.syncDirectory());
  }

  private boolean opensAsIs(Link link) {
    SimulatedDisk place = place();
    if (Restore.from(target).toLink(link.id()).into(place).failed()) {
      return false;
    }
    Future<DurableStore> store =
        DurableStore.open(place, RememberedStore.SMALL, source.clock, RememberedStore.SYSTEM);
    return store.succeeded() && isState(store.result(), link.manifest().to().lsn());
  }

  private static SimulatedDisk place() {
    return new SimulatedDisk(new Random(5));
  }

  private void count(Seen what) {
    seen.merge(what, 1, Integer::sum);
  }
}
