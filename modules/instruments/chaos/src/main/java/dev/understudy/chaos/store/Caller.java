package dev.understudy.chaos.store;

import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.SessionMessage.Forgotten;
import dev.understudy.cluster.SessionMessage.Roster;
import dev.understudy.cluster.SessionMessage.Stamp;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A client that neither backs off nor gives up, so that no outcome stays unknown and an outage is the
 * store's own. Only a {@link Done} ends an operation. All of its state is volatile.
 */
final class Caller extends Node {
  private static final Duration TIMEOUT = Duration.ofMillis(200);
  private static final Duration RETRY = Duration.ofMillis(20);

  private final Ledger ledger;
  private final Function<RandomGenerator, Optional<Command>> commands; // empty: wait to be woken
  private final int maxThinkMillis;
  private final boolean abandons; // an unanswered read, instead of repeating it
  private final List<Request> oldRequests = new ArrayList<>();
  private List<String> pinned; // the only nodes that it asks; empty for all
  private String target = "";
  private Request open; // null between two operations
  private long sequence;
  private int answers;
  private boolean isIdle; // it has no timer

  private Caller(
      Ledger ledger,
      Function<RandomGenerator, Optional<Command>> commands,
      int maxThinkMillis,
      List<String> pinned) {
    this.ledger = ledger;
    this.commands = commands;
    this.maxThinkMillis = maxThinkMillis;
    this.abandons = !pinned.isEmpty();
    this.pinned = pinned;
  }

  /** Follows the hints of the nodes, and repeats a request until it is answered. */
  static Caller roaming(
      Ledger ledger, Function<RandomGenerator, Optional<Command>> commands, int maxThinkMillis) {
    return new Caller(ledger, commands, maxThinkMillis, List.of());
  }

  /** Reads from one node, whatever its role is. */
  static Caller reader(
      Ledger ledger, Function<RandomGenerator, Optional<Command>> reads, String node) {
    return new Caller(ledger, reads, 50, List.of(node));
  }

  /** The number of operations that have ended. */
  int answers() {
    return answers;
  }

  boolean isIdle() {
    return isIdle;
  }

  Optional<Request> open() {
    return Optional.ofNullable(open);
  }

  /** Asks only these nodes from now on, and in quick succession. An empty list ends that. */
  void pin(List<String> nodes) {
    pinned = nodes;
  }

  /** Sends its next request now. */
  void wake() {
    begin(_ -> retry(target));
  }

  /** Sends an earlier request again, as a network may that has kept a copy. */
  void repeatOldRequest(List<String> nodes) {
    begin(_ -> {
      Request old =
          oldRequests.get(random().nextInt(4) == 0 ? 0 : random().nextInt(oldRequests.size()));
      ledger.repeated(old);
      nodes.forEach(node -> send(node, old));
    });
  }

  /** Sends copies of a new request, and is then silent until it is answered or woken. */
  void submit(Command command, String node, int copies) {
    begin(_ -> {
      cancelTimer("next");
      target = "";
      isIdle = true;
      openRequest(command);
      Collections.nCopies(copies, open).forEach(copy -> send(node, copy));
    });
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Done.class, this::onDone)
        .on(NotLeader.class, (node, no) -> onRefusal(node, no.sequence(), no.leader()))
        .on(Busy.class, (node, no) -> onRefusal(node, no.sequence(), node))
        .on(Rejected.class, (node, no) -> onRefusal(node, no.sequence(), ""))
        .on(Forgotten.class, (node, no) -> onRefusal(node, no.sequence(), ""))
        .on(Stamp.class, this::onStamp)
        .on(Roster.class, (node, roster) -> {});
  }

  @Override
  protected void onStart() {
    think();
  }

  private void think() {
    int millis = 1 + random().nextInt(isHurried() ? (int) RETRY.toMillis() : maxThinkMillis);
    setTimer("next", Duration.ofMillis(millis), this::call);
  }

  private void call() {
    abandon();
    cancelTimer("next");
    Optional<Command> next = commands.apply(random());
    isIdle = next.isEmpty();
    next.ifPresent(command -> {
      openRequest(command);
      attempt(target);
    });
  }

  private void openRequest(Command command) {
    open = new Request(self(), ++sequence, command);
    traceCall(sequence, command);
    ledger.called(open);
  }

  private void abandon() {
    if (open != null) {
      traceReturn(sequence, Outcome.unknown("it gives up"));
      oldRequests.add(open);
      open = null;
    }
  }

  private void retry(String hint) {
    if (open == null || abandons || (isIdle && open.command().isReadOnly())) {
      call();
    } else {
      isIdle = false;
      ledger.repeated(open);
      attempt(hint);
    }
  }

  private void attempt(String hint) {
    List<String> nodes = pinned.isEmpty() ? peers() : pinned;
    target = nodes.contains(hint) ? hint : nodes.get(random().nextInt(nodes.size()));
    send(target, open);
    setTimer("next", isHurried() ? RETRY : TIMEOUT, () -> retry(""));
  }

  private void onDone(String node, Done done) {
    if (isOpen(done.sequence())) {
      traceReturn(sequence, Outcome.ok(done.result()));
      oldRequests.add(open);
      answers++;
      ledger.answered(open, done.result(), node);
      open = null;
      think();
    } else if (done.sequence() == sequence && !oldRequests.isEmpty()) {
      // No node can know that the first answer has arrived, so this one must be right too.
      ledger.answeredAgain(oldRequests.get(oldRequests.size() - 1), done.result(), node);
    }
  }

  private void onRefusal(String node, long refused, String hint) {
    if (isOpen(refused) && abandons) {
      abandon();
      think();
    } else if (isOpen(refused) && node.equals(target)) {
      setTimer("next", RETRY, () -> attempt(hint == null ? "" : hint));
    }
  }

  private void onStamp(String node, Stamp stamp) {
    if (isOpen(stamp.sequence()) && open.wish().isEmpty()) {
      open = new Request(self(), sequence, open.command(), new Stamped(stamp.index(), "").text());
      attempt(node);
    }
  }

  private boolean isHurried() {
    return !pinned.isEmpty() && !abandons;
  }

  private boolean isOpen(long answered) {
    return open != null && answered == sequence;
  }
}
