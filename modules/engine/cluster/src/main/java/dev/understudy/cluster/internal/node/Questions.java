package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The messages of {@code Node.ask} that wait for an answer. Each ends with it, or with a timeout. */
public final class Questions {
  private record Question(Envelope envelope, Consumer<Outcome<Object>> then) {}

  private final Outbox outbox;
  private final Timers timers;
  private final Map<Long, Question> open = new TreeMap<>(); // by the id of the message

  Questions(Outbox outbox, Timers timers) {
    this.outbox = outbox;
    this.timers = timers;
  }

  void ask(String to, Record message, Duration timeout, Consumer<Outcome<Object>> then) {
    Envelope question = outbox.question(to, message);
    long id = question.id();
    open.put(id, new Question(question, then));
    timers.set(
        timerOf(id),
        timeout,
        () -> end(id, Outcome.unknown(Cause.TIMEOUT, "no answer from " + to)));
  }

  boolean isOpen(long id) {
    return open.containsKey(id);
  }

  void answer(long id, Object message) {
    timers.cancel(timerOf(id));
    end(id, Outcome.ok(message));
  }

  public List<Envelope> envelopes() {
    return open.values().stream().map(Question::envelope).toList();
  }

  private void end(long id, Outcome<Object> outcome) {
    open.remove(id).then().accept(outcome);
  }

  private static String timerOf(long id) {
    return "ask " + id;
  }
}
