package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.forms.internal.Advice;
import dev.understudy.raft.ServerMessage.Release;
import dev.understudy.raft.ServerMessage.ReleaseReply;
import dev.understudy.storage.Command;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Rolling releases of an application's class. Each member tells its leader which forms of commands and
 * state it reads. The leader writes that into the log as a {@link ReleaseTable}, so that later leaders
 * know it while the member is down. Nothing is stored that a voter could not read.
 */
final class Releases {
  /** The beginning of the piece of a snapshot with a {@link ReleaseTable}. */
  private static final String PIECE = "releases ";

  /** The beginning of the next piece, which has the form of the state. */
  private static final String FORM = "form ";

  /** The {@link ValueCodec#form forms} of the commands and the state of one release. */
  record Forms(String commands, String state) {
    List<String> both() {
      return List.of(commands, state);
    }
  }

  /** What a member runs. Release 1.0.0 of this library put what it had run before in front. */
  record History(List<Forms> releases) {
    Forms last() {
      return releases.getLast();
    }
  }

  private static final ValueCodec<History> HISTORIES = ValueCodec.of(History.class);

  /** The hash in a {@link ReleaseReply} of a leader that does not know the release. */
  private static final int NOT_HEARD = 0;

  // Fields next to a History or a ReleaseTable, which 1.1.0 of this library ignores.
  private static final String NUMBER = "number";
  private static final String LATER = "later";
  private static final String LATER_INDEX = "laterIndex";

  private final RaftServer raft;
  private History own; // null in a key-value store, which has no releases
  private int number; // of its own release, or 0
  private String announcement; // of both
  private Forms presumed; // what all run before any table says so

  // Volatile, and read again from snapshot and log.
  private ReleaseTable committed;
  private ReleaseTable latest; // the last one in the log
  private long latestIndex;

  // Volatile.
  private final Set<String> heard = new TreeSet<>(); // on leaders: who has told them in this term
  private boolean haveVotersChanged;
  private long toldTerm; // its leader has confirmed what this member reads

  Releases(RaftServer raft) {
    this.raft = raft;
  }

  // All members

  /** Old entries are read with all that the log says, also about the releases after them. */
  void begin(Optional<History> saved) {
    own = new History(List.of(raft.machine.readings.own));
    number = raft.machine.readings.number;
    String forms = HISTORIES.encode(own);
    announcement =
        number == 0 ? forms : new JsonObject(forms).put(NUMBER, number).encode();
    presumed = saved.orElse(own).releases().getFirst();
    committed = ReleaseTable.of(new TreeMap<>(), saved.stream().toList());
    readLog(raft.log.start());
  }

  private void readLog(long after) {
    follow(committed, after);
    for (long index = raft.log.lastIndex(); index > latestIndex; index--) {
      Request request = raft.log.get(index).request();
      if (RequestKind.of(request) == RequestKind.RELEASES) {
        follow(ReleaseTable.decode(Encoding.unpack(request.command())), index);
      }
    }
  }

  private void follow(ReleaseTable table, long index) {
    latest = table;
    latestIndex = index;
    raft.machine.readings.follow(table);
  }

  /** Applies an entry. A late message of an earlier start may have misled the leader. */
  void apply(String table, long index) {
    committed = ReleaseTable.decode(table);
    if (index >= latestIndex || !latest.known().containsAll(committed.known())) {
      follow(committed, index);
    }
    if (committed.members().containsKey(raft.self())
        && !committed.runs(raft.self(), own.last(), number)) {
      toldTerm = 0;
    }
    raft.snapshots.retryNow();
    raft.releaseCheck.checkTable();
  }

  ReleaseTable committed() {
    return committed;
  }

  ReleaseTable latest() {
    return latest;
  }

  /** What a member runs according to this table. */
  Forms formsOf(String member, ReleaseTable table) {
    return table.members().containsKey(member)
        ? table.members().get(member).last()
        : table.last().filter(last -> !table.members().isEmpty()).orElse(presumed);
  }

  private int numberOf(String member) {
    if (latest.members().containsKey(member)) {
      return latest.numbers().getOrDefault(member, 0);
    }
    return latest.members().isEmpty() && presumed.equals(own.last()) ? number : latest.number();
  }

  /** The pieces for a snapshot of this release. */
  List<String> pieces() {
    return own == null ? List.of() : pieces(committed, own.last());
  }

  static List<String> pieces(ReleaseTable table, Forms writer) {
    return List.of(pieceOf(table.encode()), FORM + writer.state());
  }

  /** The piece of a snapshot that holds this encoded table. */
  static String pieceOf(String table) {
    return PIECE + table;
  }

  /** The encoded table in such a piece; empty for any other. */
  static Optional<String> tableIn(String piece) {
    return piece.startsWith(PIECE)
        ? Optional.of(piece.substring(PIECE.length()))
        : Optional.empty();
  }

  /** Adds today's table to that of an old snapshot: a new member must read the log as the others do. */
  String withLaterTable(String piece) {
    return piece.startsWith(PIECE)
        ? PIECE
            + new JsonObject(piece.substring(PIECE.length()))
                .put(LATER, committed.encode())
                .put(LATER_INDEX, raft.commitIndex)
                .encode()
        : piece;
  }

  /** Reads the pieces of a snapshot that follow the header, and returns how many are its own. */
  int restore(List<String> pieces, long index) {
    if (!pieces.getFirst().startsWith(PIECE)) {
      return 0;
    }
    String table = pieces.getFirst().substring(PIECE.length());
    JsonObject fields = new JsonObject(table);
    if (fields.getLong(LATER_INDEX, 0L) > latestIndex) {
      follow(ReleaseTable.decode(fields.getString(LATER)), fields.getLong(LATER_INDEX));
    }
    apply(table, index);
    return formIn(pieces) == null ? 1 : 2;
  }

  /** The form of the state that these pieces name; null in a snapshot of 1.0.0 or earlier. */
  static String formIn(List<String> pieces) {
    return pieces.get(0).startsWith(PIECE) && pieces.get(1).startsWith(FORM)
        ? pieces.get(1).substring(FORM.length())
        : null;
  }

  /** Names, on any thread, those of these members that could not read a state; empty if all can. */
  Function<List<String>, Optional<String>> objectionToState(List<String> members) {
    if (own == null) {
      return parts -> Optional.empty();
    }
    String form = own.last().state();
    var states = raft.machine.readings.states;
    SortedMap<String, String> readers = formsOf(members, Forms::state);
    readers.values().removeIf(form::equals);
    return parts ->
        objection(readers, reader -> states.whyUnreadable(form, reader, String.join("", parts)));
  }

  private SortedMap<String, String> formsOf(List<String> members, Function<Forms, String> kind) {
    SortedMap<String, String> forms = new TreeMap<>();
    for (String member : members) {
      forms.put(
          member, kind.apply(member.equals(raft.self()) ? own.last() : formsOf(member, latest)));
    }
    return forms;
  }

  private static Optional<String> objection(
      SortedMap<String, String> readers, Function<String, Optional<String>> whyUnreadable) {
    SortedMap<String, String> reasons = new TreeMap<>();
    readers.forEach(
        (member, form) -> whyUnreadable.apply(form).ifPresent(why -> reasons.put(member, why)));
    return reasons.values().stream()
        .findFirst()
        .map(why -> String.join(", ", reasons.keySet()) + " cannot read it ("
            + Advice.withoutRule(why)
            + "): if it is new, upgrade every voter first");
  }

  // Follower

  void tell(String leader, long term) {
    if (own != null && term > toldTerm && term >= raft.currentTerm) {
      raft.host.send(leader, new Release(term, announcement));
    }
  }

  void onReply(String leader, ReleaseReply reply) {
    if (own != null && reply.hash() == announcement.hashCode()) {
      toldTerm = Math.max(toldTerm, reply.term());
    } else if (reply.hash() == NOT_HEARD) {
      toldTerm = 0;
    }
  }

  // Leader

  void becomeLeader() {
    heard.clear();
    if (own != null) {
      readLog(raft.commitIndex);
      learn(raft.self(), own.last(), number);
    }
  }

  void onRelease(String follower, Release release) {
    if (own != null && raft.isReplyToLeader(follower, release.term())) {
      heard.add(follower);
      learn(
          follower,
          HISTORIES.decode(release.forms()).last(),
          new JsonObject(release.forms()).getInteger(NUMBER, 0));
      raft.host.send(follower, new ReleaseReply(release.term(), release.forms().hashCode()));
    }
  }

  /** A member that comes back under the same name may run another release. */
  void followConfiguration() {
    heard.retainAll(raft.others);
    haveVotersChanged = true;
  }

  /** A member that was removed and added in one term believes that its leader still knows it. */
  void askUnlessHeard(String follower) {
    if (!heard.contains(follower)) {
      raft.host.send(follower, new ReleaseReply(raft.currentTerm, NOT_HEARD));
    }
  }

  /** The last voter of an old release may have been removed, or the first of a new one added. */
  void endOfLeadersTurn() {
    if (own != null && haveVotersChanged) {
      haveVotersChanged = false;
      learn(raft.self(), own.last(), number);
    }
  }

  /** True if this follower has said what it reads, and the next snapshot would say so too. */
  boolean isCommitted(String follower) {
    return own == null || (heard.contains(follower) && latest.equals(committed));
  }

  /** True if a voter runs the same release, so that all committed data is readable for it. */
  boolean isLikeVoter(String follower) {
    return own == null
        || raft.voters.stream()
            .anyMatch(voter -> formsOf(voter, latest).equals(formsOf(follower, latest)));
  }

  /** True if a voter runs the same release, or has run it. */
  boolean isKnown(String follower) {
    return isLikeVoter(follower) || latest.known().contains(formsOf(follower, latest));
  }

  private void learn(String member, Forms forms, int release) {
    SortedMap<String, History> members = new TreeMap<>(latest.members());
    members.keySet().retainAll(raft.membership.latest().members());
    raft.voters.forEach(voter -> members.put(voter, new History(List.of(formsOf(voter, latest)))));
    members.put(member, new History(List.of(forms)));
    SortedMap<String, Integer> numbers = new TreeMap<>();
    members
        .keySet()
        .forEach(name -> numbers.put(name, name.equals(member) ? release : numberOf(name)));
    numbers.values().removeIf(none -> none == 0);
    ReleaseTable next = latest.with(members, numbers, raft.voters);
    if (latest.members().isEmpty()
        || release != numberOf(member)
        || !forms.equals(formsOf(member, latest))
        || !next.withoutMembers().equals(latest.withoutMembers())) {
      Request entry = new Request("", 0, Encoding.pack(next.encode()), RequestKind.RELEASES.wish);
      follow(next, raft.propose(entry));
    }
  }

  /** True if every voter has the commands of this member. */
  boolean haveSameCommands() {
    return formsOf(raft.voters, Forms::commands).values().stream()
        .allMatch(own.last().commands()::equals);
  }

  /** The request as it enters the log. Throws a RefusedException if a voter could not read it. */
  Request admit(Request request) {
    if (own == null) {
      return request;
    }
    Readings<?, ?> readings = raft.machine.readings;
    Encoding.unpack(request.command()); // throws for a command of a key-value store
    SortedMap<String, String> readers = formsOf(raft.voters, Forms::commands);
    Optional<String> objection;
    Command command = request.command();
    try {
      command = readings.named(command);
      String form = readings.formOf(command);
      String text = Encoding.unpack(command);
      readers.values().removeIf(form::equals);
      objection = objection(readers, reader -> readings.commands.whyUnreadable(form, reader, text));
    } catch (IllegalArgumentException unreadable) {
      readers.values().retainAll(List.of(readings.own.commands()));
      readers.put(raft.self(), readings.own.commands());
      objection = objection(readers, reader -> Optional.of(unreadable.getMessage()));
    }
    if (objection.isPresent()) {
      throw new RefusedException("the command is refused, because " + objection.get());
    }
    return new Request(request.client(), request.sequence(), command, request.wish());
  }
}
