package dev.understudy.cluster;

import dev.understudy.cluster.Client.Call;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.cluster.internal.codec.Convoy;
import dev.understudy.cluster.internal.codec.Packed;
import dev.understudy.storage.Command;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends the commands that wait in a {@link Client} together, as a {@link Convoy}. The client retries a
 * convoy like any other call. If the leader refuses it, none of its commands was applied, and any one of
 * them may be the cause. Then each goes alone, and so gets its own result or refusal.
 */
final class ConvoySender {
  private static final Duration PAUSE = Duration.ofSeconds(1); // of convoys, after a refusal
  private static final Duration LONG_WAIT = Duration.ofSeconds(2); // for the next long result
  private static final int ALWAYS_FITS = 4000; // characters of a packed command, also as JSON

  private final Client client;
  private final Deque<Call> queue;
  private final Map<Long, Map<Integer, Convoy.Result>> longResults =
      new TreeMap<>(); // by convoy and place
  private int followers; // the commands in flight that are not the first of their convoy
  private Duration pausedUntil = Duration.ZERO;

  /** Takes commands from this queue of the client, and puts back those that must be sent again. */
  ConvoySender(Client client, Deque<Call> queue) {
    this.client = client;
    this.queue = queue;
  }

  /** How many more commands than calls are in flight. */
  int followers() {
    return followers;
  }

  /** A command as the limit for a request sees it, which is the same in a convoy as outside. */
  static Command measured(Command command) {
    return command.length() < ALWAYS_FITS ? command : asJson(command);
  }

  /** The call to start for this one: a convoy of at most so many commands, or that call itself. */
  Call lead(Call first, int room) {
    if (!mayJoin(first)
        || client.now().compareTo(pausedUntil) < 0
        || !Convoy.isReadByAll(client.instance.world().placement())) {
      first.command = asJson(first.command);
      return first;
    }
    List<Call> calls = new ArrayList<>(List.of(first));
    int length = first.command.length();
    while (calls.size() < Math.min(room, Convoy.MAX_COMMANDS)
        && !queue.isEmpty()
        && mayFollow(queue.peek(), first)
        && length + queue.peek().command.length() <= Convoy.MAX_CHARACTERS) {
      length += queue.peek().command.length();
      calls.add(queue.poll());
    }
    return convoyOf(calls);
  }

  private static boolean mayJoin(Call call) {
    return !call.goesAlone
        && call.wish.isEmpty()
        && isTyped(call.command)
        && call.command.length() <= Convoy.MAX_CHARACTERS;
  }

  /** A convoy has the deadline of its first call, so no other may be much earlier or later. */
  private static boolean mayFollow(Call call, Call first) {
    return mayJoin(call)
        && call.command.key().equals(first.command.key())
        && call.deadline.equals(first.deadline)
        && call.calledAt.minus(first.calledAt).abs().toNanos() <= first.deadline.toNanos() / 100;
  }

  private Call convoyOf(List<Call> calls) {
    List<String> commands = new ArrayList<>();
    for (Call call : calls) {
      commands.add(((Command.Put) call.command).value());
      call.isSent = true;
    }
    followers += calls.size() - 1;
    Call first = calls.get(0);
    Command all = new Command.Put(first.command.key(), Convoy.join(commands));
    Call convoy = client.new Call(all, Convoy.WISH, first.calledAt, first.deadline, false);
    convoy.promise = Promise.promise();
    convoy.promise.future().onSuccess(outcome -> onEnd(convoy.number, calls, outcome));
    return convoy;
  }

  /** Keeps a result of this convoy until its answer comes, and asks for the next. No other member has it. */
  void onLongResult(Call convoy, String member, Convoy.LongResult it) {
    longResults.computeIfAbsent(it.sequence(), _ -> new TreeMap<>()).put(it.place(), it.result());
    convoy.ask(member, new Convoy.Received(it.client(), it.sequence(), it.place()), LONG_WAIT);
  }

  private void onEnd(long sequence, List<Call> calls, Outcome<String> outcome) {
    followers -= calls.size() - 1;
    Map<Integer, Convoy.Result> sentAhead = longResults.remove(sequence);
    if (outcome instanceof Outcome.Ok<String> answer) {
      List<Convoy.Result> results = Convoy.resultsIn(answer.value());
      if (sentAhead != null) {
        sentAhead.forEach(results::set);
      }
      sendAgain(complete(calls, results));
    } else if (outcome instanceof Outcome.Fail) {
      pausedUntil = client.now().plus(PAUSE);
      calls.forEach(call -> call.goesAlone = true);
      sendAgain(calls);
    } else {
      calls.forEach(call -> call.promise.complete(outcome));
    }
  }

  /** Gives each call its result, and returns those that were skipped. */
  private static List<Call> complete(List<Call> calls, List<Convoy.Result> results) {
    List<Call> skipped = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      Call call = calls.get(i);
      String text = results.get(i).text();
      switch (results.get(i).end()) {
        case DONE -> call.promise.complete(Outcome.ok(text));
        case REFUSED -> call.promise.complete(Outcome.fail(Cause.REJECTED, text));
        case UNKNOWN -> call.promise.complete(Outcome.unknown(text));
        case SKIPPED -> skipped.add(call);
      }
    }
    return skipped;
  }

  /** They go to the front, because their deadlines come first. */
  private void sendAgain(List<Call> calls) {
    for (int i = calls.size() - 1; i >= 0; i--) {
      calls.get(i).isSent = false;
      queue.addFirst(calls.get(i));
    }
  }

  private static Command asJson(Command command) {
    return isTyped(command)
        ? new Command.Put(command.key(), Packed.asJson(((Command.Put) command).value()))
        : command;
  }

  private static boolean isTyped(Command command) {
    return command instanceof Command.Put && TypedKey.isLikeOne(command.key());
  }
}
