package dev.understudy.cluster.internal.diagnostics;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.codec.RecordWalk;
import dev.understudy.cluster.internal.codec.RoundTrip;
import java.util.List;
import java.util.function.Supplier;

/**
 * Sees to it that a message arrives as it was sent. In one process it also stops a run whose messages
 * or timers multiply; processes must not stop under load.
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
  private final Growth timers = new Growth();
  private final Growth realTurns = new Growth(); // in real time nobody knows what is in flight
  private final RecordWalk sending = new RecordWalk();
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
  }

  /** Counts a message, and returns it in a form that later changes by the node do not reach. */
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  public Envelope sends(Envelope envelope) {
    if (!isOn) {
      return amongProcesses(envelope);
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
    if (copy != envelope.message()) {
      limit.hasCopied = true;
    }
    boolean hasComparator = sending.hasMetComparator();
    sending.clear();
    return with(envelope, hasComparator ? RecordSerializer.REPEATABLE.asReceived(copy) : copy);
  }

  private Envelope amongProcesses(Envelope envelope) {
    sending.clear();
    Object copy = sending.through(envelope.message());
    if (sending.hasMetComparator()) {
      return with(envelope, RecordSerializer.REPEATABLE.asReceived(copy));
    } else if (!RoundTrip.isExact(copy.getClass()) && isRemote(envelope)) {
      var _ = RecordSerializer.REPEATABLE.asReceived(copy);
    }
    return with(envelope, copy);
  }

  private boolean isRemote(Envelope envelope) {
    return world
        .placement()
        .orElseThrow()
        .isRemote(Envelope.nodeOf(envelope.from()), Envelope.nodeOf(envelope.to()));
  }

  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private static Envelope with(Envelope envelope, Object copy) {
    return copy == envelope.message()
        ? envelope
        : new Envelope(envelope.id(), envelope.from(), envelope.to(), envelope.answers(), copy);
  }

  /** The message for the handler, which may change it: a duplicate and the trace keep their own. */
  public Object receives(Envelope envelope) {
    return limit.hasCopied ? RecordWalk.copyOf(envelope.message()) : envelope.message();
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
