package dev.understudy.cluster;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.world.SimulatedWorld;
import dev.understudy.sim.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Shows what a cluster in virtual time is about to do. Reading it does not change the run. */
public final class ClusterProbe {
  /** A message in the network, and when it will arrive. */
  public record InFlight(Envelope envelope, Duration arrival) {}

  private final Cluster cluster;
  private final World world;

  /**
   * Creates a probe.
   *
   * @throws IllegalArgumentException if the cluster runs in real time
   */
  public ClusterProbe(Cluster cluster) {
    if (!(cluster.world instanceof SimulatedWorld simulated)) {
      throw new IllegalArgumentException("a probe needs virtual time: use Cluster.simulated(seed)");
    }
    this.cluster = cluster;
    this.world = simulated.world;
  }

  /** Calls a visitor while other code runs the cluster, as {@link World#at} does. */
  public void at(Duration moment, Runnable visitor) {
    world.at(moment, visitor);
  }

  /** When something happens next; empty if nothing will. */
  public Optional<Duration> nextEvent() {
    return world.nextTask();
  }

  /** The names of all nodes, clients included, in the order in which they joined. */
  public List<String> names() {
    return cluster.core.members.all().stream().map(member -> member.name).toList();
  }

  /** The faults in effect, by the number that {@link Cluster#end} takes. */
  public Map<Long, Fault> faults() {
    return cluster.core.faults.byNumber();
  }

  /** The messages in the network, those of one sender in the order of sending. */
  public List<InFlight> inFlight() {
    return world.inFlight().stream()
        .filter(flight -> flight.body() instanceof Envelope)
        .map(flight -> new InFlight((Envelope) flight.body(), flight.arrival()))
        .toList();
  }

  /** Loses the message with this id, if it is in the network. */
  public void drop(long id) {
    world.inFlight().stream()
        .filter(flight -> flight.body() instanceof Envelope envelope && envelope.id() == id)
        .forEach(flight -> flight.drop().run());
  }

  /** Fires a timer in the node's next turn, as if its time were up. Does nothing if it is not set. */
  public void expire(String node, String timer) {
    if (cluster.isRunning(node)) {
      cluster.core.members.get(node).node().runtime().timers().expire(timer);
    }
  }

  /** The monotonic clock of a node, which may drift. */
  public Duration clock(String node) {
    return Duration.ofNanos(
        cluster.world.nanosOf(cluster.core.members.get(node).name).getAsLong());
  }

  /** The time left on each timer of a node by its own clock; none if the node is down. */
  public SortedMap<String, Duration> timers(String node) {
    SortedMap<String, Duration> left = new TreeMap<>();
    if (cluster.isRunning(node)) {
      cluster
          .core
          .members
          .get(node)
          .node()
          .runtime()
          .timers()
          .due()
          .forEach((name, nanos) -> left.put(name, Duration.ofNanos(nanos).minus(clock(node))));
    }
    return left;
  }

  /** True if the node is running and has a handler for messages like this one. */
  public boolean handles(String node, Record message) {
    return cluster.isRunning(node)
        && cluster.core.members.get(node).node().dispatcher().handles(message);
  }
}
