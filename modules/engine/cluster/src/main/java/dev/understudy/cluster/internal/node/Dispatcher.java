package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.internal.codec.RecordWalk;
import io.vertx.core.Future;
import java.util.Objects;

/** Runs the handler of a message, and meanwhile knows where a reply goes. */
public final class Dispatcher {
  private final NodeCore node;
  private HandlerTable handlers; // null before the start
  private String sender; // of the message that is being handled; null if none is
  private long messageId;

  Dispatcher(NodeCore node) {
    this.node = node;
  }

  /** Takes the handlers of a node that starts. Throws if one is missing, or a message cannot travel. */
  void register(HandlerTable table) {
    handlers = table;
    table.check(node.self());
    table.declare(node.self(), node.world());
  }

  public HandlerTable handlers() {
    return handlers;
  }

  /** True if the node or its guest has a handler for this type of message. */
  public boolean handles(Object message) {
    Guest guest = node.guest();
    return handlers.has(message) || (guest != null && guest.node().dispatcher().handles(message));
  }

  void dispatch(String from, long id, Object message) {
    Guest guest = node.guest();
    if (guest != null && guest.takes(handlers, from, id, message)) {
      return;
    }
    sender = from;
    messageId = id;
    Object passed = node.interceptor.inbound(from, message);
    if (passed != null) {
      handlers.handle(node.self(), from, passed);
    }
    sender = null;
  }

  public void reply(Record message) {
    if (sender == null) {
      throw new IllegalStateException(
          "reply(" + message + ") outside the handler of a message: nobody to answer");
    }
    node.runtime().outbox().post(sender, messageId, message);
  }

  public void replyWhen(Future<? extends Record> answer) {
    String to = Objects.requireNonNull(sender, "replyWhen outside the handler of a message");
    long id = messageId;
    IncarnationRuntime runtime = node.runtime();
    answer.onComplete(
        message -> {
          Record copy = (Record) RecordWalk.copyOf(message); // it waits for a turn
          node.onLoop(() -> runtime.turns.add(() -> runtime.outbox().post(to, id, copy)));
        },
        node.failures::ifBug);
  }

  public void replyBeforeFlush(Record message) {
    if (sender == null) {
      throw new IllegalStateException("replyBeforeFlush(" + message + ") outside a handler");
    }
    node.runtime().outbox().postEarly(sender, messageId, message);
  }
}
