package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.cluster.Resident;
import dev.understudy.cluster.SessionMessage.Forgotten;
import dev.understudy.cluster.internal.RefusalTag;
import dev.understudy.cluster.protocol.NodeDownException;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Map;

/** Does the work of a {@link Resident} for one incarnation of its node. */
public final class ResidentClient {
  private record Asked(long number, Command command, Promise<Outcome<String>> promise) {}

  private static final char INCARNATION = '#';

  private final NodeCore node;
  private final String name;
  private final ArrayDeque<Asked> asked = new ArrayDeque<>(); // volatile, oldest first
  private long sequence; // volatile: the next incarnation's resident has another name
  private long overdue; // volatile: asked up to here before the deadline was set; 0 if none is set

  /** Creates the client of this start of a node. Members identify its operations by its name. */
  ResidentClient(NodeCore node, String session, int incarnation) {
    this.node = node;
    name = session + INCARNATION + incarnation;
  }

  /** The node that gets the messages to this name, which may be that of its resident. */
  public static String receiverOf(String name, Map<String, NodeCore> nodes) {
    int mark = name.lastIndexOf(INCARNATION);
    boolean isOfResident = mark > 0
        && !nodes.containsKey(name)
        && nodes.containsKey(name.substring(0, mark))
        && name.substring(mark + 1).chars().allMatch(Character::isDigit);
    return isOfResident ? name.substring(0, mark) : name;
  }

  /** True for its own name, and for that of the resident of another start of its node. */
  boolean isNamesake(String someone) {
    return someone.regionMatches(0, name, 0, name.lastIndexOf(INCARNATION) + 1);
  }

  public Future<Outcome<String>> execute(Command command) {
    return node.entrance()
        .call(
            down -> NodeDownException.ifOpen(
                down, Outcome.unknown(Cause.STOPPED, "the client has stopped")),
            promise -> ask(command, promise));
  }

  /** True if this is the name under which its requests arrive. */
  public boolean isCalled(String someone) {
    return name.equals(someone);
  }

  /** Gets an answer from its node or from another, once it is durable there. */
  void hear(Object message) {
    if (message instanceof Done done) {
      finish(done.sequence(), Outcome.ok(done.result()));
    } else if (message instanceof NotLeader other) {
      finish(
          other.sequence(),
          Outcome.fail(
              Cause.NOT_LEADER,
              node.self() + " does not lead"
                  + (other.leader().isEmpty() ? "" : ": ask " + other.leader())));
    } else if (message instanceof Rejected rejected) {
      finish(rejected.sequence(), RefusalTag.outcomeOf(rejected));
    } else if (message instanceof Forgotten forgotten) {
      finish(forgotten.sequence(), Outcome.unknown(forgotten.reason()));
    } else if (message instanceof Busy busy) {
      finish(
          busy.sequence(),
          Outcome.fail(
              Cause.OVERLOADED,
              node.self() + " is busy, " + busy.waiting() + " wait: ask again later"));
    }
  }

  private void ask(Command command, Promise<Outcome<String>> promise) {
    asked.add(new Asked(++sequence, command, promise));
    node.traceCall(sequence, command);
    if (overdue == 0) {
      setDeadline();
    }
    node.runtime().inbox.hear(name, new Request(name, sequence, command));
  }

  /**
   * Sets one timer for all operations, because one per operation would cost more than the
   * operation.
   */
  private void setDeadline() {
    overdue = sequence;
    node.setTimer("resident", Client.DEADLINE, this::giveUp);
  }

  private void giveUp() {
    while (!asked.isEmpty() && asked.peek().number() <= overdue) {
      Asked call = asked.poll();
      String silence = "no answer within " + Client.DEADLINE.toSeconds() + " s";
      complete(
          call,
          call.command().isReadOnly()
              ? Outcome.fail(Cause.TIMEOUT, silence)
              : Outcome.unknown(Cause.TIMEOUT, silence));
    }
    overdue = 0;
    if (!asked.isEmpty()) {
      setDeadline();
    }
  }

  /** Answers come in the order of the requests, except for refusals, which may overtake them. */
  private void finish(long number, Outcome<String> outcome) {
    Asked oldest = asked.peek();
    if (oldest != null && oldest.number() == number) {
      complete(asked.poll(), outcome);
      return;
    }
    for (Asked call : asked) {
      if (call.number() == number) {
        asked.remove(call);
        complete(call, outcome);
        return;
      }
    }
  }

  private void complete(Asked call, Outcome<String> outcome) {
    node.traceReturn(call.number(), outcome);
    call.promise().complete(outcome);
  }
}
