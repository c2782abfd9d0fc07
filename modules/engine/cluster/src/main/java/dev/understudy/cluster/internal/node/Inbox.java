package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.SessionMessage;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.trace.TraceEvent;

/** Passes the messages that reach a node to its handlers, its guest, its open questions or its resident. */
final class Inbox {
  private final IncarnationRuntime runtime;
  private final Dispatcher dispatcher;

  Inbox(IncarnationRuntime runtime, Dispatcher dispatcher) {
    this.runtime = runtime;
    this.dispatcher = dispatcher;
  }

  /** Handles a message in the next turn. */
  void add(Envelope envelope) {
    runtime.turns.add(() -> handle(envelope));
  }

  /** Handles a message that did not come over the network, in the next turn. */
  void hear(String from, Record message) {
    runtime.turns.add(() -> dispatcher.dispatch(from, 0, message));
  }

  private void handle(Envelope envelope) {
    runtime.pass(Point.BEFORE_HANDLING);
    if (runtime.resident().isNamesake(envelope.to())) {
      passToResident(envelope);
      return;
    }
    if (envelope.message() instanceof SessionMessage.Stamp stamp && !dispatcher.handles(stamp)) {
      runtime
          .lastRequest
          .stamped(stamp)
          .ifPresent(again -> runtime.outbox().post(again.client(), envelope.from(), 0, again));
    }
    boolean isAnswer = runtime.questions().isOpen(envelope.answers());
    boolean needsHandler =
        runtime.world().isSimulated() && !(envelope.message() instanceof SessionMessage);
    if (!isAnswer && !needsHandler && !dispatcher.handles(envelope.message())) {
      runtime.warnings().noHandler(runtime.host.verticle(), envelope);
      runtime.record(new TraceEvent.Dropped(
          runtime.at(),
          envelope.id(),
          envelope.from(),
          runtime.name(),
          envelope.message(),
          "no handler"));
      return;
    }
    if (runtime.isTraced()) {
      runtime
          .recorder()
          .delivered(
              runtime.at(), envelope.id(), envelope.from(), envelope.to(), envelope.message());
    }
    Object message = runtime.safeguards.receives(envelope);
    if (isAnswer) {
      runtime.questions().answer(envelope.answers(), message);
    } else {
      // An answer for which the node does not wait, or no longer, is handled like any other
      // message.
      dispatcher.dispatch(envelope.from(), envelope.id(), message);
    }
    runtime.pass(Point.AFTER_HANDLING);
  }

  /** Each start numbers its requests from 1, so an answer to an earlier one must not count. */
  private void passToResident(Envelope envelope) {
    if (runtime.isTraced()) {
      runtime
          .recorder()
          .delivered(
              runtime.at(), envelope.id(), envelope.from(), runtime.name(), envelope.message());
    }
    if (runtime.resident().isCalled(envelope.to())) {
      runtime.resident().hear(runtime.safeguards.receives(envelope));
    }
    runtime.pass(Point.AFTER_HANDLING);
  }
}
