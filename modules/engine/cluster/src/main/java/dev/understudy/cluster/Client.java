package dev.understudy.cluster;

import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage.Forgotten;
import dev.understudy.cluster.SessionMessage.Roster;
import dev.understudy.cluster.SessionMessage.Stamp;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A client. It finds the leader, retries when it gets no answer, and numbers its operations, so
 * that the members apply each of them only once however often it is sent.
 *
 * <p>One operation is under way at a time; further ones wait. After {@link #DEADLINE} the client
 * gives up: a read has then failed, and the outcome of a write is unknown.
 *
 * <p>An answer is a single value. A protocol that answers with several values and a causal context,
 * which the next write must return, needs its own client class.
 */
public final class Client extends Node {
  /** The time limit for an operation, from its first attempt. */
  public static final Duration DEADLINE = Duration.ofSeconds(10);

  private static final Duration FIRST_PATIENCE = Duration.ofMillis(200);
  private static final Duration MOST_PATIENCE = Duration.ofSeconds(2);
  private static final Duration PAUSE_WITHOUT_LEADER = Duration.ofMillis(50);
  private static final Duration STAMP_LIFE = Duration.ofSeconds(1);

  private record Call(
      long sequence, Command command, String wish, Promise<Outcome<String>> promise) {}

  /** The state as seen by tests and tools. */
  public record State(long sequence, String target, int waiting, Duration patience) {}

  private final List<String> asks; // empty: all members
  private final List<String> hinted = new ArrayList<>(); // members that are not among the peers
  private final ArrayDeque<Call> calls = new ArrayDeque<>();
  private final OpenCalls openCalls = new OpenCalls();
  private long sequence; // volatile: each start is a new session
  private int target;
  private Duration patience = FIRST_PATIENCE;
  private String silent = ""; // the member that last gave no answer to this call
  private Duration silentUntil = Duration.ZERO;
  private Position position = Position.NONE; // of the operation that was done last
  private Stamp stamp; // null unless the cluster gave one; the same for all attempts of a call
  private Duration stampedAt = Duration.ZERO;
  private boolean wasStamped;

  /**
   * Creates a client that talks only to these members, for clusters in which not every member
   * serves clients. Without names it talks to all members, and to any leader that they name.
   */
  public Client(String... asks) {
    this.asks = List.of(asks);
  }

  /** Sets a key. The result is the previous value, or null. */
  public Future<Outcome<String>> put(String key, String value) {
    return execute(new Command.Put(key, value));
  }

  /** Sets a key with a requested durability, which the protocol defines. */
  public Future<Outcome<String>> put(String key, String value, String wish) {
    return execute(new Command.Put(key, value), wish);
  }

  /** Reads a key. The result is its value, or null. */
  public Future<Outcome<String>> get(String key) {
    return execute(new Command.Get(key));
  }

  /** Removes a key. The result is the previous value, or null. */
  public Future<Outcome<String>> delete(String key) {
    return execute(new Command.Delete(key));
  }

  /** Appends to the value of a key. The result is the previous value, or null. */
  public Future<Outcome<String>> append(String key, String suffix) {
    return execute(new Command.Append(key, suffix));
  }

  /** Sets a key if it has the expected value (null means absent). The result is the value found. */
  public Future<Outcome<String>> compareAndSet(String key, String expected, String value) {
    return execute(new Command.CompareAndSet(key, expected, value));
  }

  /**
   * Sends any command. The future succeeds with the outcome, whatever that is; it never completes
   * if this client crashes. On an application's own Vertx the outcome is then unknown.
   */
  public Future<Outcome<String>> execute(Command command) {
    return execute(command, "");
  }

  /** Like {@link #execute(Command)}, with a requested durability, which the protocol defines. */
  public Future<Outcome<String>> execute(Command command, String wish) {
    Supplier<Future<Outcome<String>>> operation =
        () -> begin(promise -> enqueue(command, wish, promise));
    boolean isEmbedded = setting != null && setting.world().isEmbedded();
    return isEmbedded ? openCalls.run(promiseForCaller(), operation) : operation.get();
  }

  /**
   * The position in the log of the last operation that was done. A replica that has this entry
   * shows what this client wrote.
   */
  public Future<Position> position() {
    return begin(promise -> promise.complete(position));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(ClientMessage.class, SessionMessage.class)
        .on(Done.class, this::onDone)
        .on(NotLeader.class, this::onNotLeader)
        .on(Rejected.class, this::onRejected)
        .on(Busy.class, this::onBusy)
        .on(Stamp.class, this::onStamp)
        .on(Forgotten.class, this::onForgotten)
        .on(Roster.class, this::onRoster)
        .on(ConnectionRefused.class, this::onConnectionRefused)
        .answers(Request.class);
  }

  @Override
  protected void onStart() {
    sequence = earlierStarts() << 32;
  }

  @Override
  public Future<?> stop() throws Exception {
    openCalls.stop();
    return super.stop();
  }

  @Override
  public State state() {
    return new State(sequence, targets().isEmpty() ? "" : target(), calls.size(), patience);
  }

  private void enqueue(Command command, String wish, Promise<Outcome<String>> promise) {
    // Before any attempt: a refusal by one member must not hide that another has taken the request.
    Optional<String> objection =
        setting.world().objection(new Request(self(), sequence, command, wish));
    if (objection.isPresent()) {
      promise.complete(Outcome.fail(objection.get()));
      return;
    }
    Call call = new Call(++sequence, command, wish, promise);
    calls.add(call);
    if (calls.size() == 1) {
      beginCall();
    }
  }

  private void beginCall() {
    Call call = calls.peek();
    traceCall(call.sequence(), call.command());
    if (targets().isEmpty()) {
      finish(
          Outcome.fail(
              "there was no member when this client joined: start the members first, in one process with Cluster.start"));
      return;
    }
    patience = FIRST_PATIENCE;
    silent = "";
    if (stamp != null && now().minus(stampedAt).compareTo(STAMP_LIFE) > 0) {
      stamp = null;
    }
    setTimer("give up", DEADLINE, this::giveUp);
    attempt();
  }

  private void attempt() {
    Call call = calls.peek();
    String wish = stamp == null ? call.wish() : new Stamped(stamp.index(), call.wish()).text();
    sendInSession(target(), new Request(sessionName(), call.sequence(), call.command(), wish));
    setTimer("no answer", patience, this::onNoAnswer);
  }

  /** Doubles the wait, with some randomness so that clients do not retry all at the same time. */
  private void onNoAnswer() {
    long doubled = Math.min(patience.toMillis() * 2, MOST_PATIENCE.toMillis());
    patience = Duration.ofMillis(doubled * 3 / 4 + random().nextInt((int) doubled / 4));
    silent = target();
    silentUntil = now().plus(patience);
    askAnother();
  }

  /**
   * During an election, skips the member that has just been silent. It is probably the leader that
   * failed, and asking it would cost the doubled wait while its successor is already serving. In
   * virtual time only clusters that give stamps get this, so that stored seeds and schedules of all
   * others repeat their runs.
   */
  private void lookForLeader() {
    boolean maySkip = (!setting.strict() || wasStamped) && now().compareTo(silentUntil) < 0;
    if (maySkip && targets().get((target + 1) % targets().size()).equals(silent)) {
      target++;
    }
    askAnother();
  }

  private void askAnother() {
    target = (target + 1) % targets().size();
    attempt();
  }

  private void onDone(String from, Done done) {
    if (isCurrent(done.sequence())) {
      position = done.position();
      finish(Outcome.ok(done.result()));
    }
  }

  private void onRejected(String from, Rejected rejected) {
    if (isCurrent(rejected.sequence())) {
      finish(Outcome.fail(rejected.reason()));
    }
  }

  /** A call keeps its first stamp: with a later one, a forgotten retry would pass as new. */
  private void onStamp(String from, Stamp given) {
    if (isCurrent(given.sequence()) && stamp == null) {
      stamp = given;
      stampedAt = now();
      wasStamped = true;
      target = Math.max(0, targets().indexOf(from));
      attempt();
    }
  }

  private void onForgotten(String from, Forgotten forgotten) {
    if (isCurrent(forgotten.sequence())) {
      stamp = null;
      finish(Outcome.unknown(forgotten.reason()));
    }
  }

  /** Only adds names, because the sender may be out of date. */
  private void onRoster(String from, Roster roster) {
    roster.members().forEach(this::learn);
  }

  private void learn(String member) {
    if (asks.isEmpty() && !member.isEmpty() && !targets().contains(member)) {
      hinted.add(member);
    }
  }

  /** Retries the same member after the wait for a missing answer. */
  private void onBusy(String from, Busy busy) {
    if (isCurrent(busy.sequence()) && from.equals(target())) {
      setTimer("no answer", patience, this::attempt);
    }
  }

  private void onNotLeader(String from, NotLeader answer) {
    if (!isCurrent(answer.sequence()) || !from.equals(target())) {
      return;
    }
    learn(answer.leader());
    int leader = targets().indexOf(answer.leader());
    if (leader >= 0 && leader != target) {
      target = leader;
      attempt();
    } else {
      setTimer("no answer", PAUSE_WITHOUT_LEADER, this::lookForLeader);
    }
  }

  /** The member has died with the request, so no answer will come. */
  private void onConnectionRefused(String member, ConnectionRefused hint) {
    if (!calls.isEmpty()) {
      onNotLeader(member, new NotLeader(calls.peek().sequence(), ""));
    }
  }

  private void giveUp() {
    String silence = "no answer within " + DEADLINE.toSeconds() + " s";
    List<String> troubles = setting.world().troubles();
    if (!troubles.isEmpty()) {
      silence += ": " + String.join("; ", troubles);
    }
    // A read without an answer changed nothing; a write may still be under way.
    finish(calls.peek().command().isReadOnly() ? Outcome.fail(silence) : Outcome.unknown(silence));
  }

  private void finish(Outcome<String> outcome) {
    cancelTimer("no answer");
    cancelTimer("give up");
    Call call = calls.poll();
    traceReturn(call.sequence(), outcome);
    call.promise().complete(outcome);
    if (!calls.isEmpty()) {
      beginCall();
    }
  }

  private List<String> targets() {
    List<String> known = asks.isEmpty() ? peers() : asks;
    return hinted.isEmpty()
        ? known
        : Stream.concat(known.stream(), hinted.stream()).distinct().toList();
  }

  private String target() {
    List<String> targets = targets(); // may have become shorter
    return targets.get(target % targets.size());
  }

  private boolean isCurrent(long answered) {
    return !calls.isEmpty() && calls.peek().sequence() == answered;
  }
}
