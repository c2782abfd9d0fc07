package dev.understudy.cluster.internal.diagnostics;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.internal.codec.RecordWalk;
import java.util.List;
import java.util.function.Supplier;

/**
 * Protects a cluster in one process from two mistakes of a node: messages or timers that multiply,
 * and messages that change. It does nothing among processes, which must not stop under load. A
 * simulation also warns of maps and sets that would lose their order.
 */
public final class Safeguards {
  /** While all messages are small, only one in so many is weighed. */
  private static final int SAMPLE = 17;

  private final String node;
  private final Warnings warnings;
  private final WatchedWorld world;
  private final Supplier<List<Envelope>> outbox;
  private final MessageLimit limit;
  private final boolean isOn;
  private final ChangeWatch watch = new ChangeWatch();
  private final OrderWatch order; // null in real time
  private final Growth timers = new Growth();
  private final Growth realTurns = new Growth(); // in real time nobody knows what is in flight
  private final RecordWalk sending;
  private boolean hasHandledEvent;
  private long sinceLarge; // messages
  private long sent; // in this turn, like the next two; a large message counts as several
  private int events;
  private int calls;

  public Safeguards(
      String node,
      MessageLimit limit,
      Warnings warnings,
      WatchedWorld world,
      Supplier<List<Envelope>> outbox) {
    this.node = node;
    this.limit = limit;
    this.warnings = warnings;
    this.world = world;
    this.outbox = outbox;
    isOn = world.placement().isEmpty();
    timers.expect(MessageLimit.NORMAL);
    order = world.isSimulated() ? new OrderWatch(warnings) : null;
    sending = order == null ? new RecordWalk() : new RecordWalk(order::promisesOrder);
  }

  /** Counts a message, and returns it in a form that later changes by the node do not reach. */
  public Envelope sends(Envelope envelope) {
    if (!isOn) {
      return envelope;
    } else if (sent - events > limit.atOnce() / (realTurns.hasRisenOften() ? 4 : 1)) {
      throw limit.broken(
          outbox.get(),
          "a single turn sends too much, " + MessageLimit.count(outbox.get().size())
              + " messages so far",
          "Does a loop never end, or does a handler pass on a message that it has seen before?");
    }
    sending.setWeighing(sinceLarge < SAMPLE || sinceLarge % SAMPLE == 0);
    Object copy = sending.through(envelope.message());
    long size = sending.bytes() / MessageLimit.MESSAGE_BYTES;
    sinceLarge = size > 0 ? 0 : sinceLarge + 1;
    sent += 1 + size;
    watch.add(envelope, sending);
    boolean mayLeaveTheProcess = !node.equals(envelope.to());
    if (order != null && mayLeaveTheProcess && envelope.message() instanceof Record message) {
      order.check(message);
    }
    if (copy != envelope.message()) {
      limit.hasCopied = true;
    }
    sending.clear();
    return copy == envelope.message()
        ? envelope
        : new Envelope(envelope.id(), envelope.from(), envelope.to(), envelope.answers(), copy);
  }

  /** The message for the handler, which may change it: a duplicate and the trace keep their own. */
  public Object receives(Envelope envelope) {
    return limit.hasCopied ? RecordWalk.copyOf(envelope.message()) : envelope.message();
  }

  public void stores(Record record) {
    if (order != null) {
      order.check(record);
    }
  }

  /** Notes the records that the node gets from its disk, and returns them. */
  public <R extends Record> List<R> loads(List<R> records) {
    if (order != null) {
      records.forEach(order::loaded);
    }
    return records;
  }

  public void handlesEvent() {
    if (!hasHandledEvent && world.isSimulated()) {
      warnings.ofMerge.offer();
    }
    hasHandledEvent = true;
    events++;
  }

  public void handlesCall() {
    calls++;
  }

  /** Called for each timer that is set or fires, with the number of those that wait. */
  public void timer(String name, boolean fires, int waiting) {
    if (fires) {
      timers.add(world.nowNanos(), 1, 1, () -> waiting);
    }
    if (isOn && (waiting > limit.atOnce() || limit.multiplies(timers))) {
      throw limit.broken(
          node + " has ever more timers, now " + MessageLimit.count(waiting) + ", such as \"" + name
              + "\"",
          "Does each timer set several new ones? A timer replaces one with the same name.");
    }
  }

  public void turnEnded() {
    watch.check();
    if (world.isSimulated()) {
      limit.turnEnded(outbox, sent, events, calls);
    } else if (isOn && sent > events) {
      realTurns.add(0, sent, events, () -> sent - events);
    }
    sent = 0;
    events = 0;
    calls = 0;
  }
}
