package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.fault.Fault.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The messages of a turn, which leave when the turn is durable. A crash before that loses
 * them, so nobody was promised anything.
 */
public final class Outbox {
  private final IncarnationRuntime runtime;
  private final Life life;
  private final List<Envelope> envelopes = new ArrayList<>();
  private final List<Envelope> early = new ArrayList<>(); // to be sent before the flush
  private final List<Record> forResident = new ArrayList<>();
  private final List<Runnable> whenDurable = new ArrayList<>();
  private final List<Runnable> forNextTurn = new ArrayList<>(); // each adds to a list above
  private MessageIds ids;

  Outbox(IncarnationRuntime runtime, Life life, MessageIds ids) {
    this.runtime = runtime;
    this.life = life;
    this.ids = ids;
  }

  /** Sets the counters for message ids. */
  public void countOn(MessageIds newIds) {
    ids = newIds;
  }

  boolean hasMessages() {
    return !envelopes.isEmpty();
  }

  /** The messages that have not left yet. */
  public List<Envelope> envelopes() {
    return List.copyOf(envelopes);
  }

  /** Adds a message that answers none, from the node or from its session. */
  void send(String from, String to, Record message) {
    runtime.lastRequest.onSent(message);
    post(from, to, 0, message);
  }

  /** Adds a message. */
  void post(String to, long answers, Record message) {
    post(runtime.name(), to, answers, message);
  }

  /** Adds a message from the node, or from its session. */
  public void post(String from, String to, long answers, Record message) {
    if (runtime.resident().isCalled(to)) {
      add(forResident, message);
      return;
    }
    add(envelopes, envelope(ids.said(), from, Envelope.withoutLane(to), answers, message));
  }

  /** Adds a message that expects an answer. */
  Envelope question(String to, Record message) {
    Envelope question = envelope(ids.asked(), runtime.name(), to, 0, message);
    add(envelopes, question);
    return question;
  }

  /** Adds a message that leaves before the turn is durable. */
  void postEarly(String to, long answers, Record message) {
    early.add(envelope(ids.said(), runtime.name(), to, answers, message));
  }

  private Envelope envelope(AtomicLong id, String from, String to, long answers, Record message) {
    return runtime.safeguards.sends(new Envelope(id.incrementAndGet(), from, to, answers, message));
  }

  /** Runs an action when this turn is durable, after its messages have left. */
  void whenDurable(Runnable action) {
    add(whenDurable, action);
  }

  /** What comes between two turns waits for the next: a flush in progress may lack its records. */
  private <T> void add(List<T> ofTurn, T item) {
    if (runtime.turns.isHandling()) {
      ofTurn.add(item);
    } else if (!life.isKilled()) {
      forNextTurn.add(() -> ofTurn.add(item));
      runtime.turns.demand();
    }
  }

  /** Takes over what has come since the last turn. */
  void beginTurn() {
    forNextTurn.forEach(Runnable::run);
    forNextTurn.clear();
  }

  /** Sends the messages that do not wait for the flush. */
  void releaseEarly() {
    transmit(early);
  }

  /** Sends the messages that the node allows to leave while its entries are synced. */
  void releaseDuringSync() {
    int waiting = 0;
    for (Envelope envelope : envelopes) {
      if (runtime.host.hooks.mayLeaveDuringSync((Record) envelope.message())) {
        early.add(envelope);
      } else {
        envelopes.set(waiting++, envelope);
      }
    }
    envelopes.subList(waiting, envelopes.size()).clear();
    transmit(early);
  }

  private void transmit(List<Envelope> leaving) {
    for (Envelope envelope : leaving) {
      if (life.isKilled()) { // in real time, by another thread
        break;
      }
      runtime.pass(Point.BEFORE_SEND);
      if (runtime.isTraced()) {
        String to = runtime.world().receiverOf(envelope.to());
        runtime
            .recorder()
            .sent(runtime.at(), envelope.id(), envelope.from(), to, envelope.message());
      }
      runtime.transmit(envelope);
      runtime.pass(Point.AFTER_SEND);
    }
    leaving.clear();
  }

  /** Sends the messages of the turn, whether it is durable or not. */
  void releaseMessages() {
    transmit(envelopes);
    if (!forResident.isEmpty()) {
      List<Record> heard = new ArrayList<>(forResident);
      forResident.clear();
      heard.forEach(runtime.resident()::hear);
    }
  }

  /** Sends the messages of the turn, which is now durable. */
  void release() {
    releaseMessages();
    if (!whenDurable.isEmpty()) {
      List<Runnable> due = new ArrayList<>(whenDurable);
      whenDurable.clear();
      for (Runnable action : due) {
        if (!life.isKilled()) { // a listener or a callback before it may have crashed the node
          action.run();
        }
      }
    }
  }
}
