package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.ConnectionRefused;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.world.LocalLinks.Way;
import java.util.Map;

/** Also sends messages to other processes through the {@link Placement}, and takes theirs. */
final class DistributedDelivery extends LocalDelivery {
  /** To the network all clients of other processes are one node, because they come and go. */
  private static final String ELSEWHERE = "(elsewhere)";

  private final Placement placement;

  DistributedDelivery(LocalLinks links, Map<String, NodeCore> running, Placement placement) {
    super(links, running, placement::vertx);
    this.placement = placement;
  }

  /** Takes a message that has passed the network faults of the sender's process. */
  void fromElsewhere(Envelope envelope) {
    if (envelope.message() instanceof ConnectionRefused hint) { // it is for the whole process
      running.forEach((name, node) -> {
        if (node.life().hasStarted() && node.dispatcher().handles(hint)) {
          deliverHere(new Envelope(envelope.id(), envelope.from(), name, 0, hint));
        }
      });
    } else {
      dropUnless(deliverHere(envelope), envelope);
    }
  }

  @Override
  Way wayOf(Envelope envelope) {
    String to = nodeOf(envelope.to());
    boolean isKnown = running.containsKey(to) || placement.members().contains(to);
    return new Way(nodeOf(envelope.from()), isKnown ? to : ELSEWHERE);
  }

  /** Among processes, a name may be that of one of the node's sessions. */
  @Override
  String nodeOf(String name) {
    return Envelope.nodeOf(name);
  }

  /** A receiver in another process may be running, because its state is unknown here. */
  @Override
  boolean isThere(Envelope envelope) {
    return super.isThere(envelope) || isRemote(envelope);
  }

  @Override
  boolean deliver(Envelope envelope) {
    if (isRemote(envelope)) {
      placement.send(envelope);
      return true;
    }
    return deliverHere(envelope);
  }

  @Override
  void handOver(NodeCore receiver, Envelope envelope) {
    if (receiver.life().hasStarted()) {
      receiver.runtime().arrive(envelope);
    } else {
      super.handOver(receiver, envelope);
    }
  }

  private boolean isRemote(Envelope envelope) {
    return placement.isRemote(nodeOf(envelope.from()), nodeOf(envelope.to()));
  }
}
