package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.raft.EncodedMachine.Unreadable;
import dev.understudy.raft.ServerMessage.Release;
import dev.understudy.raft.ServerMessage.ReleaseReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Rolling releases of an application's class. Each member tells its leader which forms of commands and
 * state it reads. The leader writes changes into the log, so that later leaders know them while the
 * member is down. Until the first change, all count as running the first release of this disk.
 */
final class Releases {
  /** The beginning of the piece of a snapshot with a {@link Table}. */
  static final String PIECE = "releases ";

  /** The {@link ValueCodec#form forms} of the commands and the state of one release. */
  record Forms(String commands, String state) {}

  /** The releases that a member has run, the present one last. A rollback removes those after it. */
  record History(List<Forms> releases) {
    Forms last() {
      return releases.get(releases.size() - 1);
    }
  }

  /** What each member has said. */
  record Table(SortedMap<String, History> members) {}

  private static final ValueCodec<History> HISTORIES = ValueCodec.of(History.class);
  private static final ValueCodec<Table> TABLES = ValueCodec.of(Table.class);
  private static final int MAX_HISTORY = 8;

  private final RaftServer raft;
  private History own; // durable; null in a key-value store, which has no releases

  // Volatile.
  private Table committed = new Table(new TreeMap<>()); // read again from snapshot and log
  private Table latest = committed; // on leaders: the last one in the log
  private final Set<String> heard = new TreeSet<>(); // on leaders: who has told them in this term
  private long toldTerm; // its leader has confirmed what this member reads

  Releases(RaftServer raft) {
    this.raft = raft;
  }

  // All members

  void begin(Optional<History> saved) {
    Forms present = new Forms(raft.machine.commandForm(), raft.machine.stateForm());
    List<Forms> before = saved.map(History::releases).orElse(List.of()).stream()
        .takeWhile(forms -> !forms.equals(present))
        .toList();
    own = new History(Stream.concat(before.stream(), Stream.of(present))
        .skip(Math.max(0, before.size() + 1 - MAX_HISTORY))
        .toList());
    if (!saved.equals(Optional.of(own))) {
      raft.host.save(own);
    }
  }

  /** Applies an entry. A late message of an earlier start may have misled the leader. */
  void apply(String table) {
    committed = TABLES.decode(table);
    if (!own.equals(committed.members().getOrDefault(raft.self(), own))) {
      toldTerm = 0;
    }
    raft.snapshots.retryNow();
  }

  /** The piece for a snapshot, unless the class has never changed. */
  List<String> pieces() {
    return committed.members().isEmpty() ? List.of() : List.of(PIECE + TABLES.encode(committed));
  }

  /** Reads the piece of a snapshot that follows the header, and says whether it is a table. */
  boolean restore(String piece) {
    committed = new Table(new TreeMap<>());
    if (piece.startsWith(PIECE)) {
      apply(piece.substring(PIECE.length()));
    }
    return piece.startsWith(PIECE);
  }

  /** Throws if this member would drop a field of a committed command that another one reads. */
  void checkCommand(Request request) {
    if (!committed.members().isEmpty()) {
      Supplier<String> json = () -> Encoding.unpack(request.command());
      droppedField(raft.membership.committed(), Forms::commands, json).ifPresent(why -> {
        throw raft.machine.unreadable(request, why);
      });
    }
  }

  /** The same for the state in a snapshot. */
  void checkState(Configuration members, List<String> parts) {
    droppedField(members, Forms::state, () -> String.join("", parts)).ifPresent(why -> {
      throw new Unreadable(raft.self() + " cannot read a snapshot", why);
    });
  }

  /** Anything else that it cannot read shows when it decodes the text. */
  private Optional<String> droppedField(
      Configuration members, Function<Forms, String> kind, Supplier<String> json) {
    boolean isMixed = members.members().stream()
        .filter(member -> !member.equals(raft.self()))
        .map(committed.members()::get)
        .anyMatch(its -> its != null && !kind.apply(its.last()).equals(kind.apply(own.last())));
    return isMixed
        ? whyUnreadable(kind, own, json.get(), committed)
            .filter(why -> ValueCodec.isReadable(kind.apply(own.last()), json.get()))
        : Optional.empty();
  }

  /** Names, on any thread, those of these members that could not read a state; empty if all can. */
  Function<List<String>, Optional<String>> objectionToState(List<String> members) {
    Table table = raft.isLeader() ? latest : committed;
    return parts -> own == null
        ? Optional.empty()
        : objection(table, members, Forms::state, () -> String.join("", parts), Optional.empty());
  }

  /** Members with this one's form have its reason, if it has one. */
  private Optional<String> objection(
      Table table,
      List<String> members,
      Function<Forms, String> kind,
      Supplier<String> json,
      Optional<String> here) {
    SortedMap<String, String> reasons = new TreeMap<>();
    here.ifPresent(why -> reasons.put(raft.self(), why));
    for (String member : members) {
      History its = member.equals(raft.self()) ? own : saidBy(member, table);
      boolean isAlike = kind.apply(its.last()).equals(kind.apply(own.last()));
      (isAlike ? here : whyUnreadable(kind, its, json.get(), table))
          .ifPresent(why -> reasons.put(member, why));
    }
    return reasons.values().stream()
        .findFirst()
        .map(why -> String.join(", ", reasons.keySet()) + " cannot read it (" + why
            + "): if it is new, upgrade every voter first");
  }

  /** A field that the reader does not know is no loss if one of the releases before it had it. */
  private Optional<String> whyUnreadable(
      Function<Forms, String> kind, History reader, String json, Table table) {
    List<History> histories = new ArrayList<>(table.members().values());
    histories.addAll(List.of(own, reader));
    List<String> all = histories.stream()
        .flatMap(it -> it.releases().stream())
        .map(kind)
        .distinct()
        .toList();
    Stream<String> earlier = histories.stream()
        .flatMap(it ->
            it.releases().stream().limit(Math.max(0, it.releases().indexOf(reader.last()))))
        .map(kind)
        .distinct();
    return ValueCodec.whyUnreadable(kind.apply(reader.last()), json, all)
        .filter(why -> !ValueCodec.isReadable(kind.apply(reader.last()), json)
            || earlier.allMatch(
                form -> ValueCodec.whyUnreadable(form, json, all).isPresent()));
  }

  private History saidBy(String member, Table table) {
    return table.members().getOrDefault(member, new History(own.releases().subList(0, 1)));
  }

  // Follower

  void tell(String leader, long term) {
    if (own != null && term > toldTerm && term >= raft.currentTerm) {
      raft.host.send(leader, new Release(term, HISTORIES.encode(own)));
    }
  }

  void onReply(String leader, ReleaseReply reply) {
    if (own != null && reply.hash() == HISTORIES.encode(own).hashCode()) {
      toldTerm = Math.max(toldTerm, reply.term());
    }
  }

  // Leader

  void becomeLeader() {
    latest = committed;
    heard.clear();
    for (long index = raft.commitIndex + 1; index <= raft.log.lastIndex(); index++) {
      Request request = raft.log.get(index).request();
      if (RequestKind.of(request) == RequestKind.RELEASES) {
        latest = TABLES.decode(Encoding.unpack(request.command()));
      }
    }
    if (own != null) {
      learn(raft.self(), own);
    }
  }

  void onRelease(String follower, Release release) {
    if (own != null && raft.isReplyToLeader(follower, release.term())) {
      heard.add(follower);
      learn(follower, HISTORIES.decode(release.forms()));
      raft.host.send(follower, new ReleaseReply(release.term(), release.forms().hashCode()));
    }
  }

  /** A member that comes back under the same name may run another release. */
  void followConfiguration() {
    heard.retainAll(raft.others);
  }

  /** True if this follower has said what it reads, and the next snapshot would say so too. */
  boolean isCommitted(String follower) {
    return own == null || (heard.contains(follower) && latest.equals(committed));
  }

  /** True if a voter runs the same release, so that all committed data is readable for it. */
  boolean isLikeVoter(String follower) {
    return own == null
        || raft.voters.stream()
            .anyMatch(voter ->
                saidBy(voter, latest).last().equals(saidBy(follower, latest).last()));
  }

  private void learn(String member, History history) {
    if (!history.equals(saidBy(member, latest))) {
      SortedMap<String, History> members = new TreeMap<>(latest.members());
      members.keySet().retainAll(raft.membership.latest().members());
      raft.voters.forEach(voter -> members.put(voter, saidBy(voter, latest)));
      members.put(member, history);
      latest = new Table(members);
      raft.propose(
          new Request("", 0, Encoding.pack(TABLES.encode(latest)), RequestKind.RELEASES.wish));
    }
  }

  /** Names the voters that could not read this command; empty if all can. */
  Optional<String> objectionTo(Request request) {
    if (own == null) {
      return Optional.empty();
    }
    String json = Encoding.unpack(request.command());
    Optional<String> here;
    try {
      here = raft.machine.writesAlike(request.command())
          ? Optional.empty()
          : whyUnreadable(Forms::commands, own, json, latest);
    } catch (IllegalArgumentException unreadable) {
      here = Optional.of(unreadable.getMessage());
    }
    return objection(latest, raft.voters, Forms::commands, () -> json, here)
        .map(why -> "the command is refused, because " + why);
  }
}
