package dev.understudy.cluster;

import dev.understudy.cluster.Node.Question;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.trace.TraceEvent;

/** Passes the messages that reach a node to its handlers, its guest or its open questions. */
final class Inbox {
  private final Node node;

  /** The sender of the message that is being handled; null if none is. */
  String sender;

  /** The id of that message, which a reply names. */
  long id;

  Inbox(Node node) {
    this.node = node;
  }

  /** Handles a message in the next turn. */
  void add(Envelope envelope) {
    node.turns.add(() -> handle(envelope));
  }

  /** Handles a message that did not come over the network, in the next turn. */
  void hear(String from, Record message) {
    node.turns.add(() -> dispatch(from, 0, message));
  }

  private void handle(Envelope envelope) {
    node.pass(Point.BEFORE_HANDLING);
    if (envelope.message() instanceof SessionMessage.Stamp stamp && !node.handlers.know(stamp)) {
      node.lastRequest
          .stamped(stamp)
          .ifPresent(again -> node.outbox.post(again.client(), envelope.from(), 0, again));
    }
    Question question = node.asked.remove(envelope.answers());
    boolean needsHandler = node.setting.strict() && !(envelope.message() instanceof SessionMessage);
    if (question == null && !needsHandler && !node.handlers.know(envelope.message())) {
      node.setting.warnings().noHandler(node, envelope);
      node.record(new TraceEvent.Dropped(
          node.at(),
          envelope.id(),
          envelope.from(),
          node.self(),
          envelope.message(),
          "no handler"));
      return;
    }
    if (node.isTraced()) {
      node.recorder()
          .delivered(node.at(), envelope.id(), envelope.from(), envelope.to(), envelope.message());
    }
    Object message = node.safeguards.receives(envelope);
    if (question != null) {
      node.timers.cancel("ask " + envelope.answers());
      question.then().accept(Outcome.ok(message));
    } else {
      // An answer for which the node does not wait, or no longer, is handled like any other
      // message.
      dispatch(envelope.from(), envelope.id(), message);
    }
    node.pass(Point.AFTER_HANDLING);
  }

  /** Runs the handler of this message now. */
  void dispatch(String from, long messageId, Object message) {
    if (node.guest != null && node.guest.takes(node.handlers, from, messageId, message)) {
      return;
    }
    sender = from;
    id = messageId;
    node.handlers.handle(node.self(), from, message);
    sender = null;
  }
}
