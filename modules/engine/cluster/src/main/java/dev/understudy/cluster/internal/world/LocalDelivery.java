package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.ConnectionRefused;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.internal.node.NodeInstance;
import dev.understudy.cluster.internal.world.ClusterWorld.DropListener;
import dev.understudy.cluster.internal.world.LocalLinks.Way;
import dev.understudy.sim.internal.DropReason;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Takes each message of a world in real time to its receiver, in this process or in another. */
final class LocalDelivery {
  /** To the network all clients of other processes are one node, because they come and go. */
  private static final String ELSEWHERE = "(elsewhere)";

  final LocalLinks links;
  volatile DropListener dropListener = (envelope, reason) -> {};

  private final String id = "understudy." + UUID.randomUUID(); // worlds may share an event bus
  private final DeliveryOptions options = new DeliveryOptions().setCodecName(id).setLocalOnly(true);
  private final Map<Vertx, EventBus> buses = new ConcurrentHashMap<>(); // with our codec
  private final Placement placement; // null if all nodes are here
  private final Map<String, NodeInstance> running;
  private final Function<String, Vertx> homes;

  LocalDelivery(
      LocalLinks links,
      Placement placement,
      Map<String, NodeInstance> running,
      Function<String, Vertx> homes) {
    this.links = links;
    this.placement = placement;
    this.running = running;
    this.homes = homes;
  }

  String address(String node) {
    return id + "." + node;
  }

  void close() {
    buses.values().forEach(bus -> bus.unregisterCodec(id));
  }

  void transmit(Envelope envelope) {
    if (links.network.isEventful() && isThere(envelope)) {
      links
          .carry(wayOf(envelope), envelope, () -> arrive(envelope), () -> deliverOrDrop(envelope))
          .ifPresent(reason -> dropListener.dropped(envelope, reason));
    } else {
      arrive(envelope);
    }
  }

  private Way wayOf(Envelope envelope) {
    String to = nodeOf(envelope.to());
    boolean isKnown =
        placement == null || running.containsKey(to) || placement.members().contains(to);
    return new Way(nodeOf(envelope.from()), isKnown ? to : ELSEWHERE);
  }

  private String nodeOf(String name) {
    return placement == null ? name : Envelope.nodeOf(name);
  }

  /** Delivers a message, unless the sender or the receiver has crashed in the meantime. */
  private void arrive(Envelope envelope) {
    NodeInstance sender = running.get(nodeOf(envelope.from()));
    dropUnless(sender != null && sender.life().unlessKilled(() -> deliver(envelope)), envelope);
  }

  void deliverOrDrop(Envelope envelope) {
    dropUnless(deliver(envelope), envelope);
  }

  private void dropUnless(boolean isDelivered, Envelope envelope) {
    if (!isDelivered) {
      dropListener.dropped(envelope, DropReason.CRASHED.text());
    }
  }

  private boolean isRemote(Envelope envelope) {
    return placement != null && placement.isRemote(nodeOf(envelope.from()), nodeOf(envelope.to()));
  }

  /**
   * True if the receiver is running here, or is in another process, whose state is unknown here.
   */
  private boolean isThere(Envelope envelope) {
    return running.containsKey(nodeOf(envelope.to())) || isRemote(envelope);
  }

  void fromElsewhere(Envelope envelope) {
    if (envelope.message() instanceof ConnectionRefused hint) { // it is for the whole process
      running.forEach((name, node) -> {
        if (node.life().hasStarted() && node.dispatcher().handles(hint)) {
          arrived(new Envelope(envelope.id(), envelope.from(), name, 0, hint));
        }
      });
    } else {
      dropUnless(arrived(envelope), envelope);
    }
  }

  /** Delivers a message that has passed the network already, here or in another process. */
  private boolean arrived(Envelope envelope) {
    String to = envelope.to();
    NodeInstance node = running.get(nodeOf(to));
    if (node == null
        || !node.runtime().isListening()
        || !(to.equals(node.self()) || to.startsWith(node.sessionName()))) {
      return false;
    }
    if (placement != null && node.life().hasStarted()) {
      node.runtime().arrive(envelope);
    } else {
      busOf(node.self()).send(address(node.self()), envelope, options);
    }
    return true;
  }

  /** Returns false if the receiver is known to be down. */
  private boolean deliver(Envelope envelope) {
    if (isRemote(envelope)) {
      placement.send(envelope);
      return true;
    }
    return arrived(envelope);
  }

  private EventBus busOf(String node) {
    return buses.computeIfAbsent(
        homes.apply(node), home -> home.eventBus().registerCodec(new EnvelopeCodec(id)));
  }
}
