package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.StoredJournal;
import dev.understudy.forms.internal.Difference;
import dev.understudy.raft.Admission.Origin;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode.HardState;
import dev.understudy.raft.Releases.History;
import dev.understudy.raft.Snapshots.Header;
import dev.understudy.raft.Snapshots.Piece;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The folder of a sole voter, with what only earlier versions of this library wrote. */
final class OldFolder implements AutoCloseable {
  static final String NAME = "athens";

  final Cluster cluster = Cluster.simulated(1);
  private final List<Entry> log = new ArrayList<>(List.of(new Entry(1, null)));
  private ReleaseTable table = ReleaseTable.of(new TreeMap<>(), List.of());
  private List<Piece> snapshot = List.of();
  private Node next;

  /** All voters have run this release, whatever its doubts. */
  OldFolder ran(StateMachine<?, ?, ?> release) {
    return ran(release, List.of(NAME));
  }

  /** This member has run the release. Any other of these voters still runs the one before. */
  OldFolder ran(StateMachine<?, ?, ?> release, List<String> voters) {
    TreeMap<String, History> said = new TreeMap<>();
    table.last().ifPresent(last -> voters.forEach(it -> said.put(it, new History(List.of(last)))));
    said.put(NAME, new History(List.of(new EncodedMachine<>(release).readings.own)));
    table = table.with(said, new TreeMap<>(), voters);
    return append(Encoding.pack(table.encode()), RequestKind.RELEASES);
  }

  OldFolder append(Command command, RequestKind kind) {
    log.add(new Entry(1, new Request("", 0, command, kind.wish)));
    return this;
  }

  /** The log has been replaced with this text of the state, marked with a difference. */
  OldFolder marked(String state, Difference difference) {
    Header header = new Header(new Position(1, log.size()), Configuration.of(List.of(NAME)), 1);
    List<Piece> pieces = Captures.assemble(
        Captures.HEADERS.encode(header),
        Releases.pieces(table, table.last().orElseThrow()),
        List.of(Captures.TABLES.encode(new Sessions().table())),
        List.of(state));
    snapshot = ReadBack.marked(pieces, List.of(difference));
    log.clear();
    return this;
  }

  /** Starts or restarts the member. */
  RaftServer start(StateMachine<?, ?, ?> release) {
    if (next == null) {
      long start = snapshot.isEmpty() ? 0 : Snapshots.header(snapshot).last().index();
      List<Record> states = List.of(new HardState(1, ""), new Origin(List.of(NAME), Position.NONE));
      next = new BackupScenarioTest.Writer(StoredJournal.of(states, start, snapshot, log));
      cluster.start(() -> next, NAME);
      cluster.runFor(Duration.ofSeconds(1));
    }
    RaftServer server = new RaftServer(release, RaftOptions.defaults().withOperator(any -> true));
    next = server;
    cluster.crash(NAME);
    cluster.restart(NAME);
    cluster.runFor(Duration.ofSeconds(5));
    return server;
  }

  <C, R> R submit(Class<? extends StateMachine<C, R, ?>> release, C command) {
    return cluster.await(RaftClient.of(release, cluster.client("alice")).submit(command));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
