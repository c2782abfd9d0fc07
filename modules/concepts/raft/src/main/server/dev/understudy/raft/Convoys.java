package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.codec.Convoy;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.raft.EncodedMachine.Decoded;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.storage.Command;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A member's part in a {@link Convoy}. Its writes become one entry, and every member applies all of them,
 * whatever their results are. Its reads stay with the leader, which answers them when that entry is
 * committed: the entry was appended after they were called, so they see every write that had completed
 * by then.
 *
 * <p>A read that is not answered counts as skipped, and the client sends it again. That happens if its
 * leader has failed, or if the answer is full.
 */
final class Convoys {
  private static final int MAX_WASTED = 2; // results that a follower encodes, and has no room for

  /** A convoy that the leader has checked: its entry, and its commands by their places. */
  record Admitted(
      Request entry, SortedMap<Integer, Decoded> writes, SortedMap<Integer, Decoded> reads) {
    boolean isReadOnly() {
      return writes.isEmpty();
    }
  }

  private final RaftServer raft;

  // Volatile.
  private final Map<String, Admitted> uncommitted = new TreeMap<>(); // on leaders, by client
  private boolean isFolderMarked;

  Convoys(RaftServer raft) {
    this.raft = raft;
  }

  /** Each command of an entry as a request of its own. */
  static List<Request> commandsIn(Request request) {
    if (!RequestKind.isConvoy(request)) {
      return List.of(request);
    }
    return textsIn(request).stream()
        .filter(text -> !text.equals(Convoy.GAP))
        .map(text -> with(request, text))
        .toList();
  }

  // Leader

  /** Throws if its client has an earlier version, or any member may be unable to read the convoy. */
  Admitted admit(Request convoy) {
    if (raft.isKeyValueStore
        || RequestKind.of(convoy) != RequestKind.CONVOY
        || !Convoy.isReadByAll(EngineAccess.of(raft).world().placement())
        || !convoy.command().key().equals(raft.machine.readings.key)
        || !raft.releases.haveSameCommands()) {
      throw new RefusedException("not all run the same release: send each command alone");
    }
    List<String> texts = textsIn(convoy);
    SortedMap<Integer, Decoded> writes = new TreeMap<>();
    SortedMap<Integer, Decoded> reads = new TreeMap<>();
    decode(convoy, texts, raft.machine::decodeInConvoy)
        .forEach((place, command) -> (command.isReadOnly() ? reads : writes).put(place, command));
    reads.keySet().forEach(place -> texts.set(place, Convoy.GAP));
    return new Admitted(reads.isEmpty() ? convoy : with(convoy, Convoy.join(texts)), writes, reads);
  }

  /** Appends the writes of a convoy. */
  void propose(Admitted convoy) {
    markFolder();
    raft.propose(convoy.entry());
    uncommitted.put(convoy.entry().client(), convoy);
  }

  /** Adds the results of its reads to the answer to a committed entry. */
  Answer withReads(Request entry, Answer answer) {
    Optional<Admitted> own = admitted(entry);
    own.ifPresent(convoy -> uncommitted.remove(entry.client()));
    return own.filter(convoy -> !convoy.reads().isEmpty())
        .filter(convoy -> answer.kind() == Answer.Kind.DONE)
        .map(convoy -> addReads(convoy, ConvoyAnswer.of(answer)))
        .orElse(answer);
  }

  /** Answers its reads without an entry. Each of its writes, if it has any, gets this answer. */
  Answer query(Admitted convoy, Answer ofWrite) {
    ConvoyAnswer answer =
        ConvoyAnswer.empty(convoy.reads().size() + convoy.writes().size());
    convoy.writes().keySet().forEach(place -> answer.add(place, ofWrite));
    return addReads(convoy, answer);
  }

  /** The first result without room travels by itself, and the reads after it are skipped. */
  private Answer addReads(Admitted convoy, ConvoyAnswer answer) {
    for (int place : convoy.reads().keySet()) {
      Optional<Answer> tooLong = answer.add(place, convoy.reads().get(place).query());
      if (tooLong.isPresent()) {
        raft.longResults.sendNow(convoy.entry(), place, tooLong.get());
        break;
      }
    }
    return answer.whole();
  }

  private Optional<Admitted> admitted(Request entry) {
    return Optional.ofNullable(uncommitted.get(entry.client()))
        .filter(convoy -> raft.isLeader() && convoy.entry().equals(entry));
  }

  // All members

  void endOfTurn() {
    if (!raft.isLeader()) {
      uncommitted.clear();
    }
  }

  /** Called before these entries reach the journal. */
  void beforeStoring(List<Entry> entries) {
    if (!isFolderMarked
        && entries.stream().anyMatch(it -> RequestKind.of(it.request()) == RequestKind.CONVOY)) {
      markFolder();
    }
  }

  private void markFolder() {
    if (!isFolderMarked) {
      Convoy.markFolder(EngineAccess.of(raft).world().placement());
      isFolderMarked = true;
    }
  }

  /**
   * Only the leader that has appended the entry delivers long results. Any other member soon stops
   * encoding them, which could block it for longer than an election timeout.
   */
  Answer apply(Request entry) {
    List<String> texts = textsIn(entry);
    Optional<Admitted> own = admitted(entry);
    SortedMap<Integer, Decoded> writes = own.map(Admitted::writes)
        .orElseGet(() -> decode(entry, texts, raft.machine::decodeInConvoy));
    raft.snapshots.countInConvoy(writes.size());
    ConvoyAnswer answer = ConvoyAnswer.empty(texts.size());
    SortedMap<Integer, Answer> tooLong = new TreeMap<>();
    writes.forEach((place, write) -> {
      Answer result = own.isPresent() || tooLong.size() < MAX_WASTED
          ? write.apply()
          : write.applyWithoutResult().orElse(ConvoyAnswer.LEFT_OUT);
      answer.addWrite(place, result).ifPresent(left -> tooLong.put(place, left));
    });
    own.ifPresent(_ -> raft.longResults.hold(entry, tooLong));
    return answer.whole();
  }

  /** Decodes all commands first: a member that cannot read one of them must not apply any. */
  static SortedMap<Integer, Decoded> decode(
      Request convoy, List<String> texts, Function<Request, Decoded> decoder) {
    SortedMap<Integer, Decoded> commands = new TreeMap<>();
    for (int place = 0; place < texts.size(); place++) {
      if (!texts.get(place).equals(Convoy.GAP)) {
        commands.put(place, decoder.apply(with(convoy, texts.get(place))));
      }
    }
    return commands;
  }

  static List<String> textsIn(Request convoy) {
    return Convoy.split(Encoding.unpack(convoy.command()));
  }

  private static Request with(Request convoy, String text) {
    Command command = new Command.Put(convoy.command().key(), text);
    return new Request(convoy.client(), convoy.sequence(), command, convoy.wish());
  }
}
