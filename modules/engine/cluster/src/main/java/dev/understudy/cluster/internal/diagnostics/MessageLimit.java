package dev.understudy.cluster.internal.diagnostics;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Stops a cluster whose messages multiply, before they fill the memory. A steady load is never
 * stopped. In real time only {@link #atOnce} applies, to each turn.
 */
public final class MessageLimit {
  public static final String PROMISE = "messages and timers do not multiply";

  /** A message counts once more for each such part, which is about what one in flight costs. */
  static final int MESSAGE_BYTES = 400;

  /** So many messages in flight, or timers, are normal for each node and each call from outside. */
  static final int NORMAL = 10;

  private static final int MAX_COUNTED_OF_A_TURN = 1000; // a paused node answers a lot at once

  private final WatchedWorld world;
  private final Growth growth = new Growth();
  private volatile long perSecond = 100_000;
  private volatile long nodes;
  volatile boolean hasCopied; // until then no message had a part that a receiver could change
  private long callsInRound;
  private long fromOutside; // the most messages that the calls of one round have explained
  private long instant;
  private long sentAtInstant;

  public MessageLimit(WatchedWorld world) {
    this.world = world;
  }

  public void set(long limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("the limit is " + limit + ": expected at least 1 message");
    }
    perSecond = Math.min(limit, Long.MAX_VALUE / 8);
  }

  public void setNodes(int count) {
    nodes = count;
    growth.expect((long) NORMAL * count);
  }

  /** True if it grows as no load does. One message may well cause one on every link. */
  boolean multiplies(Growth population) {
    return population.keepsRising(perSecond)
        || population.explodes(100 + nodes * nodes, perSecond / 10);
  }

  /** How many more may be sent at once than were handled. Everybody may write to everybody. */
  long atOnce() {
    return 3 * perSecond + nodes * nodes + fromOutside;
  }

  /** Counts a turn in virtual time, whose messages are still in the outbox. */
  void turnEnded(Supplier<List<Envelope>> outbox, long sent, int events, int calls) {
    long now = world.nowNanos();
    sentAtInstant = (now == instant ? sentAtInstant : 0) + Math.min(sent, MAX_COUNTED_OF_A_TURN);
    instant = now;
    callsInRound += calls;
    fromOutside = Math.max(fromOutside, NORMAL * callsInRound);
    growth.expect(fromOutside);
    if (growth.add(
        now, sent, events, () -> world.inFlight().size() + outbox.get().size())) {
      callsInRound = 0;
    }
    if (sent > 0 && (multiplies(growth) || growth.surplus() > atOnce())) {
      throw broken(
          inFlight(outbox),
          "ever more messages are in flight, now " + count(inFlight(outbox).size()),
          "Does a handler pass on a message that it has seen before, or answer every answer?");
    } else if (sent > 0 && sentAtInstant > 2 * atOnce()) {
      throw broken(
          outbox.get(),
          "time stands still, because messages cause new ones without any delay",
          "Does a node keep sending to itself? Repeat with setTimer instead.");
    }
  }

  /** Names the most frequent type among these messages, and who sends it. */
  InvariantBroken broken(List<Envelope> envelopes, String what, String cause) {
    Map<String, List<Envelope>> byType = envelopes.stream()
        .collect(Collectors.groupingBy(
            each -> each.message().getClass().getSimpleName(), TreeMap::new, Collectors.toList()));
    String most = byType.keySet().stream()
        .max((one, other) -> byType.get(one).size() - byType.get(other).size())
        .orElse("messages to a resident");
    List<String> senders = byType.getOrDefault(most, List.of()).stream()
        .map(Envelope::from)
        .distinct()
        .sorted()
        .toList();
    String names = String.join(", ", senders.subList(0, Math.min(5, senders.size())))
        + (senders.size() > 5 ? " and others" : "");
    return broken(what + ": mostly " + most + ", sent by " + names, cause);
  }

  InvariantBroken broken(String what, String cause) {
    return new InvariantBroken(
        PROMISE,
        what + ". " + cause
            + " If this load is intended, call cluster.limitMessages with more than "
            + count(perSecond) + ".");
  }

  static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  private List<Envelope> inFlight(Supplier<List<Envelope>> outbox) {
    List<Envelope> all = new ArrayList<>(outbox.get());
    for (World.InFlight flight : world.inFlight()) {
      if (flight.body() instanceof Envelope envelope) {
        all.add(envelope);
      }
    }
    return all;
  }
}
