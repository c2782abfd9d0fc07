package dev.understudy.blueprint;

import dev.understudy.blueprint.internal.LogFootprint;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage.Forgotten;
import dev.understudy.cluster.internal.CausalText;
import dev.understudy.cluster.protocol.ReplicatedStore;
import dev.understudy.storage.Command;
import dev.understudy.storage.Commit;
import dev.understudy.storage.ExactlyOnceStore.Session;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A member's store, with what a backup needs besides the data: the writes that it has executed, and
 * the answer to each client's last one. It also takes such answers from a restored log.
 */
final class RecordingStore implements ReplicatedStore {
  private static final String DATED = "at "; // begins the wish of a logged request
  private static final String SESSION = "(session) "; // before the client of a restored answer
  private static final long FNV_PRIME = 0x100000001b3L;

  // How an answer begins as text. A result of null is the empty text.
  private static final String RESULT = "=";
  private static final String REFUSAL = "!";
  private static final String UNKNOWN = "?";

  /** A point in a history of writes. The hash covers all of them, and the backup before them. */
  record Position(int writes, long hash) {}

  private record Write(Request request, long hashBefore) {}

  private record Answer(long sequence, Record message) {}

  private final ReplicatedStore store;
  private final List<Write> writes = new ArrayList<>();
  private final SortedMap<String, Answer> answers = new TreeMap<>(); // by client
  private final SortedMap<String, Long> reads = new TreeMap<>(); // the last sequence, by client
  private final LogFootprint footprint;
  private int restoredWrites;
  private boolean hasChanged;
  private long hash;
  private long lastMillis;

  /** The types are those of a machine, or "". They tell two empty stores apart. */
  RecordingStore(ReplicatedStore store, String types) {
    this.store = store;
    footprint = new LogFootprint(store, !types.isEmpty());
    hash = types.hashCode();
  }

  /**
   * The request as a leader logs it. No store reads a wish, so the time goes there. A wish for a
   * causal context stays, because it is refused.
   */
  static Request dated(Request request, long millis) {
    return CausalText.isIn(request.wish())
        ? request
        : new Request(request.client(), request.sequence(), request.command(), DATED + millis);
  }

  /** 0 if its leader doubted its clock, or was of release 1.6.0. */
  private static long millisOf(Request request) {
    String wish = request.wish();
    try {
      return wish.startsWith(DATED) ? Long.parseLong(wish.substring(DATED.length())) : 0;
    } catch (NumberFormatException wishOfClient) {
      return 0;
    }
  }

  static Commit commitOf(Request request) {
    return new Commit(millisOf(request), request.client(), request.sequence(), request.command());
  }

  @Override
  public Optional<Record> apply(Request request) {
    Optional<Record> answer = execute(request);
    footprint.add(request, answer);
    return answer;
  }

  LogFootprint footprint() {
    return footprint;
  }

  /** The answer that a write has got, if it is the last one of its client. */
  Optional<Record> answerTo(Request request) {
    return Optional.ofNullable(answers.get(request.client()))
        .filter(last -> last.sequence() == request.sequence())
        .map(Answer::message);
  }

  private Optional<Record> execute(Request request) {
    String client = request.client();
    if (isRestored(client)) {
      addToHash(request);
      return restore(request);
    }
    lastMillis = millisOf(request);
    Answer last = answers.get(client);
    if (last != null && request.sequence() <= last.sequence()) {
      return answerTo(request);
    }
    Optional<Record> answer = store.apply(request);
    if (request.command().isReadOnly()) {
      reads.merge(client, request.sequence(), Math::max);
    } else if (answer.isPresent()) {
      answers.put(client, new Answer(request.sequence(), answer.get()));
      writes.add(new Write(request, hash));
      hasChanged = hasChanged || store.isWrite(request);
      addToHash(request);
    }
    return answer;
  }

  private static boolean isRestored(String client) {
    return client.equals(Lineage.CLIENT)
        || RestoredLog.isRestorer(client)
        || OwnStateStore.isRestorer(client)
        || client.startsWith(SESSION);
  }

  private Optional<Record> restore(Request request) {
    if (request.client().startsWith(SESSION)) {
      Record message = answerIn(request.command().key(), request.sequence());
      answers.put(
          request.client().substring(SESSION.length()), new Answer(request.sequence(), message));
    } else if (!request.client().equals(Lineage.CLIENT)) {
      restoredWrites++;
      return store.apply(request);
    }
    return Optional.empty();
  }

  private void addToHash(Request request) {
    for (ByteBuffer bytes = commitOf(request).encode(); bytes.hasRemaining(); ) {
      hash = (hash ^ Byte.toUnsignedLong(bytes.get())) * FNV_PRIME;
    }
  }

  // For the archive

  boolean hasApplied(Request read) {
    return reads.getOrDefault(read.client(), Long.MIN_VALUE) >= read.sequence();
  }

  Position position() {
    return new Position(writes.size(), hash);
  }

  /** False if the data are as the log began: empty, or those of a backup. */
  boolean hasChanged() {
    return hasChanged;
  }

  /** The writes that have led to the data, with those of a backup that the log begins with. */
  long allWrites() {
    return (long) restoredWrites + writes.size();
  }

  /** The time at which a leader logged the last request that was applied. */
  long lastMillis() {
    return lastMillis;
  }

  /** Empty if that position is not in this history. */
  Optional<List<Commit>> writesAfter(Position from) {
    boolean isOwn = from.writes() < writes.size()
        ? writes.get(from.writes()).hashBefore() == from.hash()
        : from.equals(position());
    return isOwn ? Optional.of(writesFrom(from.writes())) : Optional.empty();
  }

  /** The writes after this number of them. */
  List<Commit> writesFrom(int first) {
    return writes.subList(first, writes.size()).stream()
        .map(Write::request)
        .filter(store::isWrite)
        .map(RecordingStore::commitOf)
        .toList();
  }

  // Sessions

  /** The sessions for a backup. Those of keys have plain results, as in any store. */
  SortedMap<String, Session> sessions(boolean isMachine) {
    SortedMap<String, Session> sessions = new TreeMap<>();
    answers.forEach((client, last) -> {
      String text = isMachine ? textOf(last.message()) : ((Done) last.message()).result();
      sessions.put(client, new Session(last.sequence(), text));
    });
    return sessions;
  }

  /** The request that restores one of those. It is a read, so nothing counts it as a write. */
  static Request restoring(String client, Session session, boolean isMachine) {
    long sequence = session.lastSequence();
    String text =
        isMachine ? session.lastResult() : textOf(new Done(sequence, session.lastResult()));
    if (text.length() > RestoredLog.MAX_PIECE) {
      text = UNKNOWN + "the command was applied, but its result was too long for a restore";
    }
    return new Request(SESSION + client, sequence, new Command.Get(text));
  }

  private static String textOf(Record answer) {
    return switch (answer) {
      case Done done -> done.result() == null ? "" : RESULT + done.result();
      case Rejected no -> REFUSAL + no.reason();
      default -> UNKNOWN + ((Forgotten) answer).reason();
    };
  }

  private static Record answerIn(String text, long sequence) {
    String rest = text.isEmpty() ? null : text.substring(1);
    if (text.startsWith(REFUSAL)) {
      return new Rejected(sequence, rest);
    }
    return text.startsWith(UNKNOWN) ? new Forgotten(sequence, rest) : new Done(sequence, rest);
  }

  @Override
  public Optional<String> objection(Request request) {
    return store.objection(request);
  }

  @Override
  public boolean isWrite(Request request) {
    return store.isWrite(request);
  }

  @Override
  public SortedMap<String, String> snapshot() {
    return store.snapshot();
  }
}
