package dev.understudy.blueprint;

import dev.understudy.backup.Link;
import dev.understudy.backup.Point;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.backup.Restored;
import dev.understudy.blueprint.internal.ScratchDisk;
import dev.understudy.blueprint.internal.SiblingText;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Envelope;
import dev.understudy.launch.internal.Hashes;
import dev.understudy.replication.Entry;
import dev.understudy.sim.internal.Blocking;
import dev.understudy.storage.Command;
import dev.understudy.storage.Commit;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.DurableStore.Options;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Session;
import dev.understudy.storage.WriteAheadLog;
import dev.understudy.storage.internal.format.SegmentNames;
import io.vertx.core.Future;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A point of a vault, and the entries with which a log begins that is restored to it.
 *
 * @param link the one that has the point
 * @param commands those of a machine after its full backup. Only the members can execute them
 */
record RestoredLog(Link link, long record, BackupContent content, List<Commit> commands) {
  static final int MAX_PIECE = 1_000_000; // characters
  private static final String RESTORER = "(restored from a backup)";

  private static final int HASH_BYTES = 8;

  static boolean isRestorer(String client) {
    return client.equals(RESTORER);
  }

  static RestoredLog read(Restore backup) {
    Disk disk = new ScratchDisk();
    Restored restored = Blocking.await(() -> backup.into(disk).recover(RestoredLog::advise));
    List<Commit> journal =
        takeJournal(disk, restored.links().getFirst().manifest().from());
    Clock unused = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC); // the store is only read
    DurableStore base = Blocking.await(
        () -> DurableStore.open(disk, Options.defaults(), unused, restored.system()));
    Link link = restored.links().getLast();
    long record = restored.reached().lsn();
    BackupContent content = new BackupContent(record, base.content(), base.sessions());
    if (content.types().isPresent()) {
      return new RestoredLog(link, record, content, journal);
    }
    ExactlyOnceStore keys = ExactlyOnceStore.of(content.data(), content.notes());
    journal.forEach(write -> keys.apply(write.client(), write.sequence(), write.command()));
    return new RestoredLog(
        link, record, new BackupContent(record, keys.snapshot(), keys.sessions()), List.of());
  }

  private static Future<Restored> advise(Throwable failure) {
    if (failure instanceof RefusedBackupException refused
        && refused.clockDoubt().isPresent()) {
      return Future.failedFuture(new RefusedBackupException(
          "%s. Two leaders at one time look the same, and so does a single server that started twice between two links. Name the write instead, with backups.before(write -> ...), or a backup with toLink."
              + " The backups of a simulated cluster need BlueprintBackups.clockOf(cluster)",
          refused.clockDoubt().get()));
    }
    return Future.failedFuture(failure);
  }

  /** Reads the writes after the snapshot, and leaves only that on the disk. */
  private static List<Commit> takeJournal(Disk disk, Point snapshot) {
    List<Commit> commits = new ArrayList<>();
    var base = new WriteAheadLog.Base(snapshot.lsn(), snapshot.checksum());
    Blocking.await(() -> WriteAheadLog.open(
            disk, Options.defaults().log(), base, (lsn, it) -> commits.add(Commit.decode(it))))
        .log()
        .close();
    SegmentNames.in(disk).forEach(disk::delete);
    return commits.stream().filter(BackupContent::isWrite).toList();
  }

  /**
   * True for the session of a client among processes, where each start has a random name. In one
   * process, a new client with an old name numbers its requests from 1 again.
   */
  static boolean isUnique(String client) {
    return !Envelope.nodeOf(client).equals(Envelope.withoutLane(client));
  }

  /** The clients that have a session at this point. */
  Stream<String> clients() {
    return Stream.concat(
        content.sessions().keySet().stream(), commands.stream().map(Commit::client));
  }

  /** For a design with a leader. It keeps the sessions of the clients that may still retry. */
  List<Entry> entries(Predicate<String> mayRetry) {
    boolean isMachine = content.types().isPresent();
    List<Request> requests = isMachine ? state() : puts(null);
    SortedMap<String, Session> sessions = content.sessions();
    for (Commit command : commands) {
      sessions.remove(command.client());
      requests.add(
          mayRetry.test(command.client())
              ? new Request(command.client(), command.sequence(), command.command())
              : new Request(RESTORER, requests.size() + 1L, command.command()));
    }
    sessions.keySet().removeIf(mayRetry.negate());
    sessions.forEach((client, it) -> requests.add(RecordingStore.restoring(client, it, isMachine)));
    return named(requests);
  }

  /** For the design of this member. It needs no sessions, because a restart voids all tickets. */
  List<Entry> entriesFor(ActiveReplica active) {
    return named(content.types().isPresent() ? state() : puts(active));
  }

  private List<Entry> named(List<Request> requests) {
    MessageDigest digest = Hashes.sha256();
    requests.forEach(request -> digest.update(RecordingStore.commitOf(request).encode()));
    String hash = HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
    String name = link.id() + " (record " + record + ", content " + hash + ")";
    return Stream.concat(
            Stream.of(new Lineage(name, requests.size() + 1L).first()), requests.stream())
        .map(request -> new Entry(BlueprintBackups.EPOCH, request))
        .toList();
  }

  private List<Request> state() {
    return OwnStateStore.requestsOf(content.types().orElseThrow(), piecesOf(content.state()));
  }

  /**
   * Puts each key and each of its siblings.
   *
   * @param active a member of the design if that has no leader; otherwise null
   */
  private List<Request> puts(ActiveReplica active) {
    List<Request> requests = new ArrayList<>();
    content.data().forEach((key, text) -> {
      List<String> values =
          BackupJob.hasSiblings(content, key) ? SiblingText.parse(text) : List.of(text);
      checkFits(key, values, active);
      for (String value : values) {
        for (Command command : active == null ? inPieces(key, value) : whole(key, value)) {
          requests.add(new Request(RESTORER, requests.size() + 1L, command));
        }
      }
    });
    return requests;
  }

  private static void checkFits(String key, List<String> values, ActiveReplica active) {
    if (values.size() > 1 && (active == null || !active.keepsSiblings())) {
      throw new RefusedBackupException(
          "the key '%s' has %d siblings, and this design keeps one value: restore into"
              + " Blueprint.activeActive with Siblings and put one value, or with Merge, and make"
              + " a backup of that",
          key, values.size());
    }
    if (active != null && !values.stream().allMatch(value -> ActiveReplica.fits(key, value))) {
      throw new RefusedBackupException(
          "the key '%s' and its value have more than %d characters, the limit without a leader:"
              + " restore into a design with a leader",
          key, ActiveReplica.MAX_LENGTH);
    }
  }

  private static List<Command> whole(String key, String value) {
    return List.of(new Command.Put(key, value));
  }

  /** Appends may have made a value larger than one record of a journal can be. */
  private static List<Command> inPieces(String key, String value) {
    List<Command> commands = new ArrayList<>();
    for (String piece : piecesOf(value)) {
      commands.add(
          commands.isEmpty() ? new Command.Put(key, piece) : new Command.Append(key, piece));
    }
    return commands;
  }

  private static List<String> piecesOf(String value) {
    List<String> pieces = new ArrayList<>();
    int from = 0;
    do {
      int to = Math.min(value.length(), from + MAX_PIECE);
      if (to < value.length() && Character.isLowSurrogate(value.charAt(to))) {
        to--;
      }
      pieces.add(value.substring(from, to));
      from = to;
    } while (from < value.length());
    return pieces;
  }
}
