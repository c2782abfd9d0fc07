package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.codec.Convoy;
import dev.understudy.cluster.internal.codec.Convoy.End;
import dev.understudy.cluster.internal.codec.Convoy.Result;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.raft.EncodedMachine.Decoded;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A member's part in a {@link Convoy}. Its writes become one entry, and are applied one after the other.
 * Its reads stay with the leader, which answers them when that entry is committed: the entry was appended
 * after they were called, so they see every write that had completed by then.
 *
 * <p>A command that is not answered counts as skipped, and the client sends it again. That happens to
 * reads whose leader has failed, and to what follows long results.
 */
final class Convoys {
  private static final int MAX_RESULTS = 512 << 10; // characters, after which the rest is skipped

  /** A convoy that the leader has checked: its entry, and its commands by their places. */
  record Admitted(
      Request entry, SortedMap<Integer, Decoded> writes, SortedMap<Integer, Decoded> reads) {
    boolean isReadOnly() {
      return writes.isEmpty();
    }

    /** Answers its reads without an entry. Each of its writes, if it has any, gets this answer. */
    Answer query(Answer ofWrite) {
      List<Result> results = skipped(reads.size() + writes.size());
      writes.keySet().forEach(place -> results.set(place, resultOf(ofWrite)));
      return run(reads, results, Decoded::query);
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
    if (RequestKind.of(request) != RequestKind.CONVOY) {
      return List.of(request);
    }
    return textsIn(request).stream()
        .filter(text -> !text.equals(Convoy.GAP))
        .map(text -> with(request, text))
        .toList();
  }

  // Leader

  /** Throws if any member may be unable to read the convoy. */
  Admitted admit(Request convoy) {
    if (raft.isKeyValueStore
        || !Convoy.isReadByAll(EngineAccess.of(raft).world().placement())
        || !convoy.command().key().equals(raft.machine.readings.key)
        || !raft.releases.haveSameCommands()) {
      throw new RefusedException("not all run the same release: send each command alone");
    }
    List<String> texts = textsIn(convoy);
    SortedMap<Integer, Decoded> writes = new TreeMap<>();
    SortedMap<Integer, Decoded> reads = new TreeMap<>();
    decode(convoy, texts)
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
        .filter(convoy -> answer.kind() == Answer.Kind.DONE && answer.length() <= MAX_RESULTS)
        .map(convoy -> run(convoy.reads(), Convoy.resultsIn(answer.text()), Decoded::query))
        .orElse(answer);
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

  /** Decodes all commands first: a member that cannot read one of them must not apply any. */
  Answer apply(Request entry) {
    List<String> texts = textsIn(entry);
    SortedMap<Integer, Decoded> writes =
        admitted(entry).map(Admitted::writes).orElseGet(() -> decode(entry, texts));
    raft.snapshots.countInConvoy(writes.size());
    return run(writes, skipped(texts.size()), Decoded::apply);
  }

  private SortedMap<Integer, Decoded> decode(Request convoy, List<String> texts) {
    SortedMap<Integer, Decoded> commands = new TreeMap<>();
    for (int place = 0; place < texts.size(); place++) {
      if (!texts.get(place).equals(Convoy.GAP)) {
        commands.put(place, raft.machine.decodeInConvoy(with(convoy, texts.get(place))));
      }
    }
    return commands;
  }

  /** Fills in the results of these commands, for as long as the answer has room. */
  private static Answer run(
      SortedMap<Integer, Decoded> commands, List<Result> results, Function<Decoded, Answer> how) {
    long length = results.stream().mapToLong(result -> result.text().length()).sum();
    int last = 0;
    for (int place : commands.keySet()) {
      if (length <= MAX_RESULTS) {
        Answer answer = how.apply(commands.get(place));
        results.set(place, resultOf(answer));
        length += answer.length();
        last = place;
      }
    }
    Answer all = EncodedMachine.sendable(Answer.done(Convoy.answerOf(results)));
    if (all.kind() == Answer.Kind.DONE) {
      return all;
    }
    results.set(last, resultOf(all)); // only the last result can be that long
    return Answer.done(Convoy.answerOf(results));
  }

  /** The answer to a convoy with another one in place of its long result. */
  static Answer withoutLongResult(Answer answer, Answer instead) {
    List<Result> results = Convoy.resultsIn(answer.text());
    results.replaceAll(it -> it.text().length() > MAX_RESULTS ? resultOf(instead) : it);
    return Answer.done(Convoy.answerOf(results));
  }

  private static List<Result> skipped(int count) {
    return new ArrayList<>(Collections.nCopies(count, Result.SKIPPED));
  }

  private static Result resultOf(Answer answer) {
    End end = switch (answer.kind()) {
      case DONE -> End.DONE;
      case REFUSED -> End.REFUSED;
      case FORGOTTEN -> End.UNKNOWN;
    };
    return new Result(end, answer.text());
  }

  private static List<String> textsIn(Request convoy) {
    return Convoy.split(Encoding.unpack(convoy.command()));
  }

  private static Request with(Request convoy, String text) {
    Command command = new Command.Put(convoy.command().key(), text);
    return new Request(convoy.client(), convoy.sequence(), command, convoy.wish());
  }
}
