package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Envelope;
import dev.understudy.sim.Network;
import dev.understudy.sim.RandomStream;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;

/** The network of a world in real time: it loses, delays and duplicates messages as its faults say. */
final class LocalLinks {
  /** A sender and a receiver. */
  record Way(String from, String to) {}

  /** A message that arrives later; {@code number} orders those that arrive at the same time. */
  private record UnderWay(long arrivalNanos, long number, Envelope envelope, Runnable arrival) {}

  final Network network;
  private final Context worldContext;
  private final LongSupplier nanos;
  private final Map<Way, Link> links = new LinkedHashMap<>(); // guarded by network
  private long sendingNanos; // guarded by network

  LocalLinks(long seed, Context worldContext, LongSupplier nanos) {
    this.worldContext = worldContext;
    this.nanos = nanos;
    network = new Network(new RandomStream(seed, "network"), () -> sendingNanos);
    network.onDelayEnded(this::hasten);
  }

  /** Runs the arrivals of a message and of its duplicate when they are due, or says why it is lost. */
  Optional<String> carry(Way way, Envelope envelope, Runnable arrival, Runnable again) {
    synchronized (network) { // to use the same time by which arrivals are ordered
      sendingNanos = nanos.getAsLong();
      Network.Fate fate = network.fate(way.from(), way.to(), envelope);
      if (fate.dropped() == null) {
        Link link = links.computeIfAbsent(way, Link::new);
        link.carry(envelope, fate.delayNanos(), arrival);
        if (fate.duplicateDelayNanos() >= 0) {
          link.carry(envelope, fate.duplicateDelayNanos(), again);
        }
      }
      return Optional.ofNullable(fate.dropped());
    }
  }

  /** Called when a delay has ended, with the lock of the network held. */
  private void hasten() {
    sendingNanos = nanos.getAsLong();
    links.values().forEach(Link::hasten);
  }

  /** One direction of a link, with its messages under way. */
  private final class Link {
    private final PriorityQueue<UnderWay> underWay = new PriorityQueue<>(
        Comparator.comparingLong(UnderWay::arrivalNanos).thenComparingLong(UnderWay::number));
    private final Way way;
    private long carried;

    Link(Way way) {
      this.way = way;
    }

    synchronized void carry(Envelope envelope, long delayNanos, Runnable arrival) {
      if (delayNanos == 0 && underWay.isEmpty()) {
        arrival.run();
        return;
      }
      underWay.add(new UnderWay(sendingNanos + delayNanos, carried++, envelope, arrival));
      arriveAfter(delayNanos);
    }

    /** Lets messages that a delay held back arrive soon. The later ones stay in order. */
    synchronized void hasten() {
      List<UnderWay> inOrder = new ArrayList<>(underWay);
      inOrder.sort(Comparator.comparingLong(UnderWay::number));
      underWay.clear();
      for (UnderWay each : inOrder) {
        Envelope envelope = each.envelope();
        long arrival = network.arrival(way.from(), way.to(), envelope, each.arrivalNanos());
        underWay.add(new UnderWay(arrival, each.number(), envelope, each.arrival()));
        arriveAfter(arrival - sendingNanos);
      }
    }

    private void arriveAfter(long delayNanos) {
      long millis = Math.max(1, (delayNanos + 999_999) / 1_000_000); // never early
      worldContext.runOnContext(v -> worldContext.owner().setTimer(millis, id -> arriveDue()));
    }

    /**
     * Delivers all due messages. Timers count whole milliseconds from when they are set, so they
     * may fire in another order than the messages are due; therefore each delivers everything that
     * is due and not only its own message.
     */
    private synchronized void arriveDue() {
      while (!underWay.isEmpty() && underWay.peek().arrivalNanos() <= nanos.getAsLong()) {
        underWay.remove().arrival().run();
      }
    }
  }
}
