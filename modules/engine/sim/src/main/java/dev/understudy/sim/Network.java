package dev.understudy.sim;

import dev.understudy.sim.Disturbance.Delay;
import dev.understudy.sim.Disturbance.Duplication;
import dev.understudy.sim.Disturbance.Loss;
import dev.understudy.sim.Disturbance.Obstacle;
import dev.understudy.sim.Disturbance.Reordering;
import dev.understudy.sim.Disturbance.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The network between the nodes: how long messages take, and which of them are lost or duplicated.
 * Links are directed, so a cut from {@code a} to {@code b} leaves the way back open.
 *
 * <p>Messages on one link stay in order, as the event bus promises, unless {@link
 * #reordering(boolean)} allows otherwise. Messages that a node sends to itself do not use the
 * network.
 *
 * <p>Thread-safe, because worlds with real threads use this class, too.
 */
public final class Network {
  /**
   * What happens to one message.
   *
   * @param dropped why it is lost, or null if it arrives
   * @param delayNanos how long it takes, in nanoseconds
   * @param duplicateDelayNanos how long a duplicate takes, in nanoseconds, or -1 if there is none
   */
  public record Fate(String dropped, long delayNanos, long duplicateDelayNanos) {
    static final Fate AT_ONCE = new Fate(null, 0, -1);
  }

  private static final class Link {
    long leastNanos = -1;
    long mostNanos;
    long lastArrivalNanos;

    /** Returns the arrival time, or that of the link's previous message if it is later. */
    long inOrder(long arrivalNanos) {
      lastArrivalNanos = Math.max(arrivalNanos, lastArrivalNanos);
      return lastArrivalNanos;
    }
  }

  private static final int MOST_TIMES = 100; // the maximum factor for delays in the heavy tail

  private final RandomStream random;
  private final LongSupplier nowNanos;
  private final Map<String, Map<String, Link>> links = new HashMap<>(); // the order does not matter
  private Runnable onDelayEnded = () -> {};
  private Consumer<String> onNamed = node -> {};
  private BiConsumer<Disturbance, Boolean> onChange = (disturbance, isInForce) -> {};
  private long leastNanos;
  private long mostNanos;

  // The disturbances in force, by kind, in the order in which they began.
  private final List<Obstacle> obstacles = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();
  private final List<Delay> delays = new ArrayList<>();
  private final List<Duplication> duplications = new ArrayList<>();
  private final List<Reordering> reorderings = new ArrayList<>();

  // Disturbances that the next call of the same method replaces; null if there are none.
  private Obstacle partition;
  private Loss loss;
  private Duplication duplication;

  /** False while every message arrives immediately, so that a send need not take the lock. */
  private volatile boolean eventful;

  /**
   * Creates a network without delays and faults.
   *
   * @param random decides delays and losses
   * @param nowNanos the current time in nanoseconds, to which delays are added
   */
  public Network(RandomStream random, LongSupplier nowNanos) {
    this.random = random;
    this.nowNanos = nowNanos;
  }

  /** Sets who hears of each node that a cut names, and of each disturbance that begins or ends. */
  synchronized void watch(Consumer<String> named, BiConsumer<Disturbance, Boolean> changed) {
    onNamed = named;
    onChange = changed;
  }

  /** Sets the latency of every link, drawn evenly from {@code least} to {@code most}. */
  public synchronized void latency(Duration least, Duration most) {
    checkLatency(least, most);
    leastNanos = least.toNanos();
    mostNanos = most.toNanos();
    eventful = true;
  }

  /**
   * Sets the latency of one direction of one link; it takes precedence over the general latency.
   */
  public synchronized void latency(String from, String to, Duration least, Duration most) {
    checkLatency(least, most);
    Link link = link(from, to);
    link.leastNanos = least.toNanos();
    link.mostNanos = most.toNanos();
    eventful = true;
  }

  /** Starts a disturbance. It adds to the others and lasts until {@link #end} or {@link #heal}. */
  public synchronized void begin(Disturbance disturbance) {
    listOf(disturbance).add(disturbance);
    eventful = true;
    onChange.accept(disturbance, true);
  }

  /** Ends this disturbance, or an equal one. Does nothing if none is in force. */
  public synchronized void end(Disturbance disturbance) {
    if (disturbance != null && listOf(disturbance).remove(disturbance)) {
      onChange.accept(disturbance, listOf(disturbance).contains(disturbance));
      if (disturbance instanceof Delay) {
        release();
      }
    }
  }

  /** Lets the delayed messages arrive sooner, after a delay has ended. */
  private void release() {
    links.values().forEach(ways -> ways.values().forEach(link -> link.lastArrivalNanos = 0));
    onDelayEnded.run();
  }

  /**
   * Sets what is called whenever a delay has ended. The listener must ask for the new {@link
   * #arrival} of all messages under way, in the order in which they were sent. The lock of this
   * network is held during the call.
   */
  public synchronized void onDelayEnded(Runnable listener) {
    onDelayEnded = listener;
  }

  /**
   * When a message that is under way arrives after a delay has ended: as planned, but no later than
   * a message sent now, unless another delay still applies to it. Times are in nanoseconds.
   */
  public synchronized long arrival(String from, String to, Object body, long plannedNanos) {
    Link link = link(from, to);
    long most = link.leastNanos >= 0 ? link.mostNanos : mostNanos;
    boolean isDelayed = delays.stream().anyMatch(each -> each.to().includes(from, to, body));
    long arrival = isDelayed ? plannedNanos : Math.min(plannedNanos, nowNanos.getAsLong() + most);
    return mayOvertake(from, to, body) ? arrival : link.inOrder(arrival);
  }

  /** Loses each message with this probability. */
  public synchronized void loss(double probability) {
    Loss next = new Loss(Traffic.ALL, probability);
    end(loss);
    begin(next);
    loss = next;
  }

  /** Duplicates each message with this probability. */
  public synchronized void duplication(double probability) {
    Duplication next = new Duplication(Traffic.ALL, probability);
    end(duplication);
    begin(next);
    duplication = next;
  }

  /** Allows messages of one link to overtake each other, or forbids it again. */
  public synchronized void reordering(boolean allowed) {
    Reordering all = new Reordering(Traffic.ALL);
    end(all);
    if (allowed) {
      begin(all);
    }
  }

  /** Loses everything that {@code from} sends to {@code to}. The way back stays open. */
  public synchronized void cut(String from, String to) {
    List.of(from, to).forEach(onNamed);
    mend(from, to);
    begin(cutOf(from, to));
  }

  /** Opens the way from {@code from} to {@code to} again. */
  public synchronized void mend(String from, String to) {
    end(cutOf(from, to));
  }

  /** Cuts the links between this node and all others, in both directions. */
  public synchronized void isolate(String node) {
    onNamed.accept(node);
    begin(new Obstacle(Traffic.of(node), "isolated"));
  }

  /**
   * Lets messages pass only within each group. A node that is in no group still reaches every node.
   * Replaces the partition of an earlier call.
   */
  public synchronized void partition(List<List<String>> groups) {
    groups.forEach(group -> group.forEach(onNamed));
    end(partition);
    partition = new Obstacle(Traffic.between(groups), "partition");
    begin(partition);
  }

  /** Ends all disturbances. Latencies stay. */
  public synchronized void heal() {
    boolean wasDelayed = !delays.isEmpty();
    for (List<? extends Disturbance> kind :
        List.of(obstacles, losses, delays, duplications, reorderings)) {
      kind.forEach(disturbance -> onChange.accept(disturbance, false));
      kind.clear();
    }
    if (wasDelayed) {
      release();
    }
  }

  /** False if no latency and no fault was ever set: every message has arrived immediately. */
  public boolean isEventful() {
    return eventful;
  }

  /** True if a cut, a partition, an isolation or a total loss stops all that {@code from} sends to {@code to}. */
  public synchronized boolean isCut(String from, String to) {
    return obstacle(from, to, "") != null
        || losses.stream()
            .anyMatch(each -> each.probability() == 1 && each.to().includes(from, to, ""));
  }

  /** Decides what happens to the next message from one node to another. */
  public Fate fate(String from, String to, Object body) {
    if (!eventful || from.equals(to)) {
      return Fate.AT_ONCE;
    }
    return decide(from, to, body);
  }

  private synchronized Fate decide(String from, String to, Object body) {
    String obstacle = obstacle(from, to, body);
    if (obstacle != null) {
      return new Fate(obstacle, 0, -1);
    }
    if (isLost(from, to, body)) {
      return new Fate("loss", 0, -1);
    }
    long delay = delay(from, to, body);
    long duplicate = isDoubled(from, to, body) ? delay(from, to, body) : -1;
    return delay == 0 && duplicate == -1 ? Fate.AT_ONCE : new Fate(null, delay, duplicate);
  }

  private String obstacle(String from, String to, Object body) {
    for (Obstacle obstacle : obstacles) {
      if (obstacle.to().includes(from, to, body)) {
        return obstacle.reason();
      }
    }
    return null;
  }

  private boolean isLost(String from, String to, Object body) {
    for (Loss each : losses) {
      if (each.probability() > 0
          && each.to().includes(from, to, body)
          && random.chance(each.probability())) {
        return true;
      }
    }
    return false;
  }

  /** Makes one duplicate at most, even if several disturbances apply. */
  private boolean isDoubled(String from, String to, Object body) {
    boolean twice = false;
    for (Duplication each : duplications) {
      if (each.probability() > 0 && each.to().includes(from, to, body)) {
        twice |= random.chance(each.probability());
      }
    }
    return twice;
  }

  private boolean mayOvertake(String from, String to, Object body) {
    for (Reordering each : reorderings) {
      if (each.to().includes(from, to, body)) {
        return true;
      }
    }
    return false;
  }

  private long delay(String from, String to, Object body) {
    Link link = link(from, to);
    long least = link.leastNanos >= 0 ? link.leastNanos : leastNanos;
    long most = link.leastNanos >= 0 ? link.mostNanos : mostNanos;
    long delay = evenly(least, most) + extraDelay(from, to, body);
    if (!mayOvertake(from, to, body)) {
      long now = nowNanos.getAsLong();
      delay = link.inOrder(now + delay) - now;
    }
    return delay;
  }

  private long extraDelay(String from, String to, Object body) {
    long sum = 0;
    for (Delay each : delays) {
      if (each.to().includes(from, to, body)) {
        long extra = evenly(each.least().toNanos(), each.most().toNanos());
        boolean tail = each.heavyTail() > 0 && random.chance(each.heavyTail());
        sum += tail ? extra * (2 + random.nextInt(MOST_TIMES - 1)) : extra;
      }
    }
    return sum;
  }

  private long evenly(long least, long most) {
    return least == most ? least : least + random.nextLong(most - least + 1);
  }

  @SuppressWarnings("unchecked")
  private List<Disturbance> listOf(Disturbance disturbance) {
    List<? extends Disturbance> list = switch (disturbance) {
      case Obstacle _ -> obstacles;
      case Loss _ -> losses;
      case Delay _ -> delays;
      case Duplication _ -> duplications;
      case Reordering _ -> reorderings;
    };
    return (List<Disturbance>) list;
  }

  private Link link(String from, String to) {
    return links
        .computeIfAbsent(from, key -> new HashMap<>())
        .computeIfAbsent(to, key -> new Link());
  }

  private static Obstacle cutOf(String from, String to) {
    return new Obstacle(Traffic.way(from, to), "cut");
  }

  private static void checkLatency(Duration least, Duration most) {
    if (least.isNegative() || most.compareTo(least) < 0) {
      throw new IllegalArgumentException(
          "expected a latency from 0 up, least <= most, but got " + least + " to " + most);
    }
  }
}
