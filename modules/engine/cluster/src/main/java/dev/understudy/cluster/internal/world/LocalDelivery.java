package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.node.ResidentClient;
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

/**
 * Takes each message of a world in real time to its receiver in this process. {@link
 * DistributedDelivery} adds the receivers in other processes.
 */
sealed class LocalDelivery permits DistributedDelivery {
  final Map<String, NodeCore> running;
  volatile DropListener dropListener = (envelope, reason) -> {};

  private final String id = "understudy." + UUID.randomUUID(); // worlds may share an event bus
  private final DeliveryOptions options = new DeliveryOptions().setCodecName(id).setLocalOnly(true);
  private final Map<Vertx, EventBus> buses = new ConcurrentHashMap<>(); // with our codec
  private final LocalLinks links;
  private final Function<String, Vertx> homes;

  LocalDelivery(LocalLinks links, Map<String, NodeCore> running, Function<String, Vertx> homes) {
    this.links = links;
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

  /** The link of the network on which a message travels. */
  Way wayOf(Envelope envelope) {
    return new Way(envelope.from(), nodeOf(envelope.to()));
  }

  /** The node behind the name of a sender or a receiver. */
  String nodeOf(String name) {
    return ResidentClient.receiverOf(name, running);
  }

  /** False if the receiver is known to be down. */
  boolean isThere(Envelope envelope) {
    return running.containsKey(nodeOf(envelope.to()));
  }

  /** Delivers a message, unless the sender or the receiver has crashed in the meantime. */
  private void arrive(Envelope envelope) {
    NodeCore sender = running.get(nodeOf(envelope.from()));
    dropUnless(sender != null && sender.life().unlessKilled(() -> deliver(envelope)), envelope);
  }

  void deliverOrDrop(Envelope envelope) {
    dropUnless(deliver(envelope), envelope);
  }

  final void dropUnless(boolean isDelivered, Envelope envelope) {
    if (!isDelivered) {
      dropListener.dropped(envelope, DropReason.CRASHED.text());
    }
  }

  /** Returns false if the receiver is known to be down. */
  boolean deliver(Envelope envelope) {
    return deliverHere(envelope);
  }

  /** Delivers a message that has passed the network already, here or in another process. */
  final boolean deliverHere(Envelope envelope) {
    String to = envelope.to();
    NodeCore node = running.get(nodeOf(to));
    if (node == null
        || !node.runtime().isListening()
        || !(to.equals(node.self()) || to.startsWith(node.sessionName()))) {
      return false;
    }
    handOver(node, envelope);
    return true;
  }

  void handOver(NodeCore receiver, Envelope envelope) {
    busOf(receiver.self()).send(address(receiver.self()), envelope, options);
  }

  private EventBus busOf(String node) {
    return buses.computeIfAbsent(
        homes.apply(node), home -> home.eventBus().registerCodec(new EnvelopeCodec(id)));
  }
}
