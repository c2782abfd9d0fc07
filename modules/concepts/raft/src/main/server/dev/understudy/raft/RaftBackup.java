package dev.understudy.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.StoredJournal;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.raft.Admission.Origin;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode.HardState;
import dev.understudy.raft.Snapshots.Header;
import dev.understudy.raft.Snapshots.Piece;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The data of a cluster of {@link RaftServer}s: a snapshot and the entries after it. Nothing here needs
 * the class of the state machine, because the restored members apply the entries.
 *
 * <pre>{@code
 * RaftBackup.take(client, credential);                  // while the cluster runs
 * RaftBackup.of(DistributedCluster.journalIn(folder));  // from a member that does not
 * DistributedCluster.restore(me, backup.journalFor(names), "");  // on each new member
 * }</pre>
 */
public final class RaftBackup {
  /** The first record of a file. The pieces and the entries follow, a line each. */
  private record Head(
      long committedIndex,
      boolean mayLackWrites,
      List<String> voters,
      List<String> flaws,
      int pieces) {}

  /** The committed entries after an old snapshot, and the voters at the last of them. */
  record Tail(List<String> voters, List<Entry> entries) {
    /** Begins with no header, so that a client of 1.1.0 fails and does not take it for a snapshot. */
    List<Piece> after(List<Piece> snapshot, int partLength) {
      List<Piece> pieces = new ArrayList<>(List.of(new Piece(TAIL + snapshot.size())));
      pieces.addAll(snapshot);
      ValueCodec.of(Tail.class)
          .encodeInParts(this, partLength)
          .forEach(part -> pieces.add(new Piece(part)));
      return pieces;
    }
  }

  private static final String TAIL =
      "upgradeThisClient "; // and the number of the snapshot's pieces
  private static final String SEAL = "understudy-raft-backup-1 crc32c "; // begins the last line
  private static final RecordCodec LINES = new RecordCodec();
  private static final ValueCodec<Header> HEADERS = ValueCodec.of(Header.class);

  private final Head head;
  private final List<Piece> snapshot; // empty if the entries begin with the first one
  private final List<Entry> entries;

  private RaftBackup(Head head, List<Piece> snapshot, List<Entry> entries) {
    this.head = head;
    this.snapshot = List.copyOf(snapshot);
    this.entries = List.copyOf(entries);
  }

  /**
   * Takes a backup of a running cluster, with every write that was acknowledged before this call.
   *
   * @param credential for {@link RaftOptions#withOperator}
   * @return the backup, or a failure like that of {@link RaftClient#submit}
   */
  public static Future<RaftBackup> take(Client client, String credential) {
    return Exports.fetch(client, credential).map(RaftBackup::ofExport);
  }

  /**
   * A backup of the state that this instance has now, as if that many entries had led to it.
   *
   * @throws IllegalStateException if the state would not read back as it is
   */
  public static RaftBackup of(StateMachine<?, ?, ?> machine, long index) {
    Header header = new Header(new Position(1, Math.max(1, index)), Configuration.NONE, 1);
    String sessions = ValueCodec.of(Sessions.Table.class).encode(new Sessions().table());
    EncodedMachine<?, ?, ?> encoded = new EncodedMachine<>(machine);
    List<String> state = encoded.snapshot(RaftOptions.defaults().batchBytes());
    List<String> releases = encoded.readings == null
        ? List.of()
        : Releases.pieces(
            new ReleaseTable(
                new TreeMap<>(),
                List.of(encoded.readings.own),
                List.of(0),
                new TreeMap<>(),
                encoded.readings.number),
            encoded.readings.own);
    return ofSnapshot(
        Captures.assemble(HEADERS.encode(header), releases, List.of(sessions), state));
  }

  /**
   * Everything that one member has stored, committed or not. See {@link #toString} before a restore.
   *
   * @throws IllegalArgumentException if the journal has no entry of Raft
   */
  public static RaftBackup of(StoredJournal journal) {
    if (journal.state(HardState.class).isEmpty() && journal.state(Origin.class).isEmpty()) {
      throw new IllegalArgumentException("this journal is not that of a RaftServer");
    }
    List<Piece> pieces = journal.snapshot(Piece.class);
    List<String> founders = journal.state(Origin.class).map(Origin::founders).orElse(List.of());
    Header base = pieces.isEmpty()
        ? new Header(Position.NONE, Configuration.of(founders), 0)
        : Snapshots.header(pieces);
    List<Entry> tail = journal.log(Entry.class).stream()
        .skip(base.last().index() - journal.start())
        .toList();
    if (pieces.isEmpty() && tail.isEmpty()) {
      throw new IllegalArgumentException("this member has no data: no leader has sent it any");
    }
    List<String> voters = tail.stream()
        .filter(entry -> has(RequestKind.MEMBERS, entry))
        .map(entry -> Configuration.CODEC.decode(Encoding.unpack(entry.request().command())))
        .reduce(base.members(), (older, newer) -> newer)
        .voters();
    long noted =
        journal.state(Exports.Committed.class).map(Exports.Committed::index).orElse(0L);
    boolean isSoleVoter = founders.size() == 1 && voters.equals(founders);
    Head head = new Head(
        Math.max(base.last().index(), noted),
        !isSoleVoter || !journal.isWhole(),
        voters,
        journal.flaws(),
        pieces.size());
    return new RaftBackup(head, pieces, tail);
  }

  private static RaftBackup ofExport(List<Piece> pieces) {
    if (!pieces.getFirst().text().startsWith(TAIL)) {
      return ofSnapshot(pieces);
    }
    int end = 1 + Integer.parseInt(pieces.getFirst().text().substring(TAIL.length()));
    List<Piece> old = pieces.subList(1, end);
    Tail tail = ValueCodec.of(Tail.class)
        .decodeParts(pieces.stream().skip(end).map(Piece::text).toList());
    return of(old, tail);
  }

  private static RaftBackup of(List<Piece> old, Tail tail) {
    long index = (old.isEmpty() ? 0 : Snapshots.header(old).last().index())
        + tail.entries().size();
    return new RaftBackup(
        new Head(index, false, tail.voters(), List.of(), old.size()), old, tail.entries());
  }

  private static RaftBackup ofSnapshot(List<Piece> pieces) {
    Header header = Snapshots.header(pieces);
    Head head =
        new Head(header.last().index(), false, header.members().voters(), List.of(), pieces.size());
    return new RaftBackup(head, pieces, List.of());
  }

  // What it has

  /** The entries up to this index are known to be committed. */
  public long committedIndex() {
    return head.committedIndex();
  }

  /** The index of its last entry. */
  public long lastIndex() {
    return base().index() + entries.size();
  }

  /** The term of that entry. Of two members' backups, prefer the later term, then the higher index. */
  public long lastTerm() {
    return entries.isEmpty() ? base().epoch() : entries.getLast().term();
  }

  /**
   * The commands after {@link #committedIndex}, as JSON. A restored cluster applies them, although their
   * clients may never have got an answer.
   */
  public List<String> unconfirmed() {
    return entries.stream()
        .skip(committedIndex() - base().index())
        .filter(entry -> RequestKind.isCommand(entry.request()))
        .flatMap(entry -> Convoys.commandsIn(entry.request()).stream())
        .map(request -> Encoding.isPacked(request.command())
            ? Encoding.jsonIn(request.command())
            : LINES.encode(request.command(), Command.class).toString())
        .toList();
  }

  /** True if it is from one folder, and the cluster could acknowledge writes that this one lacks. */
  public boolean mayLackWrites() {
    return head.mayLackWrites();
  }

  /** The voters of the old cluster, sorted. */
  public List<String> voters() {
    return head.voters();
  }

  /** Says which writes it has, which were perhaps never acknowledged, and which may be missing. */
  @Override
  public String toString() {
    List<String> lines = new ArrayList<>();
    lines.add("The backup ends with entry " + lastIndex() + ". "
        + (committedIndex() == 0
            ? "It does not record which entries were committed."
            : "The entries up to " + committedIndex() + " are known to be committed."));
    if (committedIndex() < lastIndex()) {
      lines.add("Entries " + (committedIndex() + 1) + " to " + lastIndex() + " are included, and"
          + " their commands (" + unconfirmed().size() + ") may never have been acknowledged.");
    }
    if (mayLackWrites()) {
      lines.add("Writes that were acknowledged but are not in this folder are missing: any after"
          + " entry " + lastIndex() + ", and any of a leader that this member never heard of.");
    }
    ReadBack.differencesIn(snapshot)
        .forEach(it -> lines.add("A restore changes values of " + it.place()
            + ", which reads back from the snapshot as another value."));
    head.flaws().forEach(flaw -> lines.add("Damage: " + flaw + "."));
    return String.join("\n", lines);
  }

  // Restore

  /**
   * The first journal of each of these voters of a new cluster. No entry names an old member. The old
   * sessions stay until the old entries are applied, which may be retries. Then they expire, or a new
   * client with the name of an old one would get that one's answers.
   */
  public StoredJournal journalFor(Collection<String> voters) {
    Configuration members = Configuration.of(List.copyOf(voters));
    List<Piece> pieces = new ArrayList<>(snapshot);
    if (!pieces.isEmpty()) {
      Header old = Snapshots.header(pieces);
      pieces.set(0, new Piece(HEADERS.encode(new Header(old.last(), members, old.sessionParts()))));
      Releases.tableIn(pieces.get(1).text())
          .ifPresent(table -> pieces.set(1, new Piece(Releases.pieceOf(withoutMembers(table)))));
    }
    List<Entry> log = new ArrayList<>(entries);
    log.replaceAll(entry -> switch (RequestKind.of(entry.request())) {
      case MEMBERS -> new Entry(entry.term(), null);
      case RELEASES -> {
        Command table =
            Encoding.pack(withoutMembers(Encoding.unpack(entry.request().command())));
        yield new Entry(entry.term(), new Request("", 0, table, RequestKind.RELEASES.wish));
      }
      default -> entry;
    });
    log.add(new Entry(
        lastTerm(), new Request("", lastIndex(), Encoding.pack(""), RequestKind.EXPIRY.wish)));
    List<Record> states =
        List.of(new HardState(lastTerm(), ""), new Origin(members.voters(), Position.NONE));
    return StoredJournal.of(
        states, base().index(), ReadBack.marked(pieces, ReadBack.differencesIn(snapshot)), log);
  }

  private static String withoutMembers(String table) {
    return ReleaseTable.decode(table).withoutMembers().encode();
  }

  // Files

  /** Writes it to a file with a checksum, which is replaced as a whole or not at all. This blocks. */
  public void writeTo(Path file) {
    try {
      PrivateFiles.replaceSecret(file, part -> Files.write(part, lines().toList()));
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot write the backup to " + file + ": " + failed, failed);
    }
  }

  /** The lines of its file, each of which is encoded when it is needed. */
  private Stream<String> lines() {
    List<Record> records = new ArrayList<>(List.of(head));
    records.addAll(snapshot);
    records.addAll(entries);
    CRC32C checksum = new CRC32C();
    return IntStream.rangeClosed(0, records.size())
        .mapToObj(i -> i < records.size()
            ? added(LINES.encode(records.get(i)).toString(), checksum)
            : sealOf(checksum));
  }

  /**
   * Reads a file of {@link #writeTo}. This blocks.
   *
   * @throws IllegalArgumentException if it is damaged, cut off or no backup
   */
  public static RaftBackup read(Path file) {
    String damage = file + " is damaged, cut off or no backup of a RaftServer: use another copy";
    List<String> lines;
    try {
      lines = new ArrayList<>(Files.readAllLines(file));
    } catch (CharacterCodingException noText) {
      throw new IllegalArgumentException(damage, noText);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot read the backup " + file + ": " + failed, failed);
    }
    if (lines.size() < 2 || !lines.removeLast().equals(sealOf(lines))) {
      throw new IllegalArgumentException(damage);
    }
    Head head = decode(lines.subList(0, 1), Head.class).getFirst();
    return new RaftBackup(
        head,
        decode(lines.subList(1, 1 + head.pieces()), Piece.class),
        decode(lines.subList(1 + head.pieces(), lines.size()), Entry.class));
  }

  private static String sealOf(List<String> lines) {
    CRC32C checksum = new CRC32C();
    lines.forEach(line -> added(line, checksum));
    return sealOf(checksum);
  }

  private static String added(String line, CRC32C checksum) {
    checksum.update(line.getBytes(UTF_8));
    checksum.update('\n');
    return line;
  }

  private static String sealOf(CRC32C checksum) {
    return SEAL + Long.toHexString(checksum.getValue());
  }

  private static <R> List<R> decode(List<String> lines, Class<R> type) {
    return lines.stream().map(line -> LINES.decode(Buffer.buffer(line), type)).toList();
  }

  private Position base() {
    return snapshot.isEmpty() ? Position.NONE : Snapshots.header(snapshot).last();
  }

  private static boolean has(RequestKind kind, Entry entry) {
    return RequestKind.of(entry.request()) == kind;
  }
}
