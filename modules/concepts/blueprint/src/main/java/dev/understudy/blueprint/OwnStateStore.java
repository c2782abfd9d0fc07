package dev.understudy.blueprint;

import dev.understudy.blueprint.OwnState.MachineTypes;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.protocol.ReplicatedStore;
import dev.understudy.raft.internal.Machines;
import dev.understudy.replication.Entry;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The user's machine at one member, with the two kinds of entries that no {@code RaftClient} sends. A
 * backup marks its moment with a read. A restored state is the beginning of the log, so that a folder
 * opens without the backup: its pieces are appends, and a put with its types ends them.
 */
final class OwnStateStore implements ReplicatedStore {
  private static final String RESTORER = "(state restored from a backup)";

  final Machines.Store machine;
  private StringBuilder pieces = new StringBuilder();

  OwnStateStore(Machines.Store machine) {
    this.machine = machine;
  }

  /** The requests with which a log begins with this state. */
  static List<Request> requestsOf(MachineTypes types, List<String> pieces) {
    List<Request> requests = new ArrayList<>();
    for (String piece : pieces) {
      requests.add(new Request(RESTORER, requests.size() + 1L, new Command.Append("", piece)));
    }
    Command end = new Command.Put(types.forms(), types.name());
    requests.add(new Request(RESTORER, requests.size() + 1L, end));
    return requests;
  }

  static boolean isRestorer(String client) {
    return client.equals(RESTORER);
  }

  /** The types in such a log; empty for any other. */
  static Optional<MachineTypes> typesIn(List<Entry> entries) {
    for (Entry entry : entries) {
      Request request = entry.request();
      if (request != null
          && request.client().equals(RESTORER)
          && request.command() instanceof Command.Put(String key, String value)) {
        return Optional.of(new MachineTypes(value, key));
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<String> objection(Request request) {
    return MemberReading.isMark(request) ? Optional.empty() : machine.objection(request);
  }

  @Override
  public Optional<Record> apply(Request request) {
    if (MemberReading.isMark(request)) {
      return Optional.of(new Done(request.sequence(), null));
    } else if (!request.client().equals(RESTORER)) {
      return machine.apply(request);
    } else if (request.command() instanceof Command.Append piece) {
      pieces.append(piece.suffix());
    } else {
      machine.restore(pieces.toString());
      pieces = new StringBuilder();
    }
    return Optional.empty();
  }

  /** A restore is one write, however many pieces it has. */
  @Override
  public boolean isWrite(Request request) {
    return request.client().equals(RESTORER)
        ? request.command() instanceof Command.Put
        : machine.isWrite(request);
  }

  @Override
  public SortedMap<String, String> snapshot() {
    return machine.snapshot();
  }
}
