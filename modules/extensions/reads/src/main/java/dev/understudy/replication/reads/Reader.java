package dev.understudy.replication.reads;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.protocol.NodeDownException;
import dev.understudy.replication.reads.ReadMessage.Age;
import dev.understudy.replication.reads.ReadMessage.AskAge;
import dev.understudy.replication.reads.ReadMessage.Behind;
import dev.understudy.replication.reads.ReadMessage.Confirm;
import dev.understudy.replication.reads.ReadMessage.Confirmed;
import dev.understudy.replication.reads.ReadMessage.Found;
import dev.understudy.replication.reads.ReadMessage.Full;
import dev.understudy.replication.reads.ReadMessage.Lost;
import dev.understudy.replication.reads.ReadMessage.Read;
import dev.understudy.replication.reads.ReadMessage.TooStale;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;

/**
 * A client that reads from replicas, one after the other until one answers. It remembers what it
 * has seen, so no later answer is older, and every answer includes what it was told of by {@link
 * #saw}. If that is gone, because an acknowledged write was lost, the reader reports this once.
 *
 * <p>One request is under way at a time; further ones wait.
 */
public final class Reader extends Node {
  private static final Duration USUAL_PATIENCE = Duration.ofMillis(300);
  private static final Duration PAUSE = Duration.ofMillis(50);

  private record Question(
      long number,
      String key,
      boolean isAny,
      Duration mostAge,
      Promise<Outcome<Reading>> promise) {}

  /**
   * The state as seen by tests and tools: the last request, its replica, and what the reader has
   * seen.
   */
  public record State(long number, String target, int waiting, List<Position> seen) {}

  private final Duration patience;
  private final List<String> asks; // empty: all members
  private final TreeMap<Long, Long> seen = new TreeMap<>(); // the last index of each epoch
  private final ArrayDeque<Question> questions = new ArrayDeque<>();
  private final TreeMap<String, String> tooStale = new TreeMap<>(); // how old, by whom it was said
  private List<Position> mustHold = List.of();
  private long number;
  private int target;

  /**
   * Creates a reader that asks these replicas, the first one first, or all members if none is
   * named.
   */
  public Reader(String... asks) {
    this(USUAL_PATIENCE, asks);
  }

  /** Creates a reader that gives each replica this much time until it can answer. */
  public Reader(Duration patience, String... asks) {
    this.patience = Require.positive("patience", patience);
    this.asks = List.of(asks);
  }

  /** Reads a key. The answer includes everything that was seen before. */
  public Future<Outcome<Reading>> read(String key) {
    return call(key, false, null);
  }

  /**
   * Reads a key with a maximum age: the answer also includes everything that was committed this
   * long before the request. Fails if no replica can guarantee that.
   */
  public Future<Outcome<Reading>> read(String key, Duration mostAge) {
    return call(key, false, mostAge);
  }

  /** Reads a key at any age. The answer may be older than what was seen before. */
  public Future<Outcome<Reading>> readAny(String key) {
    return call(key, true, null);
  }

  /** From now on, all answers include this entry or report that it is lost. */
  public Future<Void> saw(Position position) {
    return begin(promise -> {
      remember(position);
      promise.complete();
    });
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(ReadMessage.class)
        .on(Found.class, this::onFound)
        .on(TooStale.class, this::onTooStale)
        .on(Behind.class, (from, behind) -> onRefused(from, behind.number()))
        .on(Lost.class, this::onLost)
        .on(Full.class, (from, full) -> onFull(full))
        .answers(Read.class, AskAge.class, Age.class, Confirm.class, Confirmed.class);
  }

  @Override
  public State state() {
    return new State(number, targets().get(target), questions.size(), seen());
  }

  /** A read that is open when this reader stops has failed, like one that gets no answer. */
  private Future<Outcome<Reading>> call(String key, boolean isAny, Duration mostAge) {
    Future<Outcome<Reading>> read = begin(promise -> enqueue(key, isAny, mostAge, promise));
    return read.recover(cause ->
        NodeDownException.ifOpen(cause, Outcome.fail(Cause.STOPPED, "the client has stopped")));
  }

  private void enqueue(
      String key, boolean isAny, Duration mostAge, Promise<Outcome<Reading>> promise) {
    questions.add(new Question(++number, key, isAny, mostAge, promise));
    if (questions.size() == 1) {
      beginQuestion();
    }
  }

  private void beginQuestion() {
    Question question = questions.peek();
    traceCall(question.number, new Command.Get(question.key));
    tooStale.clear();
    mustHold = question.isAny ? List.of() : seen();
    setTimer("give up", Client.DEADLINE, () -> finish(Outcome.fail(Cause.TIMEOUT, silence())));
    ask();
  }

  private static String silence() {
    return "no replica could answer within " + Client.DEADLINE.toSeconds() + " s";
  }

  private void ask() {
    Question question = questions.peek();
    send(
        targets().get(target),
        new Read(question.number, question.key, mustHold, question.mostAge, patience));
    setTimer("no answer", patience.multipliedBy(2), this::askAnother);
  }

  private void askAnother() {
    target = (target + 1) % targets().size();
    ask();
  }

  private void onFound(String from, Found found) {
    if (isCurrent(found.number())) {
      if (!questions.peek().isAny) {
        mustHold.forEach(this::forget); // the answer includes them
        remember(found.position());
      }
      finish(Outcome.ok(new Reading(found.value(), found.position(), found.age(), from)));
    }
  }

  /** Continues with the other replicas, the leader first. Fails when all have given this answer. */
  private void onTooStale(String from, TooStale answer) {
    if (!isCurrent(answer.number())) {
      return;
    }
    tooStale.put(
        from, answer.age() == null ? "of no known age" : answer.age().toMillis() + " ms old");
    if (tooStale.keySet().containsAll(targets())) {
      finish(Outcome.fail(Cause.TOO_STALE, "too stale: " + tooStale));
    } else if (from.equals(targets().get(target))) {
      int leader = targets().indexOf(answer.leader());
      if (leader >= 0 && !tooStale.containsKey(answer.leader())) {
        target = leader;
        ask();
      } else {
        askAnother();
      }
    }
  }

  private void onRefused(String from, long answered) {
    if (isCurrent(answered) && from.equals(targets().get(target))) {
      askAnother();
    }
  }

  private void onFull(Full full) {
    if (isCurrent(full.number())) {
      setTimer("no answer", PAUSE, this::askAnother);
    }
  }

  private void onLost(String from, Lost lost) {
    if (isCurrent(lost.number())) {
      forget(lost.lost());
      boolean isSure = lost.instead().index() <= lost.lost().index();
      String reason = "lost: what was seen at " + lost.lost()
          + (isSure ? " is gone" : " may be gone") + ", since " + from + " holds " + lost.instead();
      finish(Outcome.fail(isSure ? Cause.LOST : Cause.MAYBE_LOST, reason));
    }
  }

  private void finish(Outcome<Reading> outcome) {
    cancelTimer("no answer");
    cancelTimer("give up");
    Question question = questions.poll();
    traceReturn(
        question.number,
        outcome instanceof Outcome.Ok<Reading> ok ? Outcome.ok(ok.value().value()) : outcome);
    question.promise.complete(outcome);
    if (!questions.isEmpty()) {
      beginQuestion();
    }
  }

  private void remember(Position position) {
    if (!position.equals(Position.NONE)) {
      seen.merge(position.epoch(), position.index(), Math::max);
    }
  }

  /** Removes an entry that need not be in later answers. Later ones of its epoch stay. */
  private void forget(Position position) {
    Long last = seen.get(position.epoch());
    if (last != null && last <= position.index()) {
      seen.remove(position.epoch());
    }
  }

  /** The entries that the next answer must include. Each implies all earlier ones of its epoch. */
  private List<Position> seen() {
    return seen.entrySet().stream()
        .map(last -> new Position(last.getKey(), last.getValue()))
        .toList();
  }

  private List<String> targets() {
    return asks.isEmpty() ? peers() : asks;
  }

  private boolean isCurrent(long answered) {
    return !questions.isEmpty() && questions.peek().number == answered;
  }
}
