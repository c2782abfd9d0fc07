package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The messages of one sender that {@link Cluster#hold} keeps in the network. They have left the
 * sender's machine, so they belong to none of its incarnations.
 */
public final class HeldMessages {
  // Guarded by this.
  private final Set<String> types = new TreeSet<>();
  private final List<Envelope> held = new ArrayList<>();

  private volatile boolean isActive; // spares an ordinary message the locks

  /** Returns false if it holds the messages with this simple name already. */
  public synchronized boolean hold(String type) {
    isActive = true;
    return types.add(type);
  }

  /** Returns false if the message takes its usual way, on which a cut link loses it. */
  boolean take(IncarnationRuntime sender, Envelope envelope) {
    if (!isActive) {
      return false;
    }
    String to = Envelope.nodeOf(sender.world().receiverOf(envelope.to()));
    return !to.equals(sender.name())
        && !sender.world().network().isCut(sender.name(), to)
        && sender.host.life().unlessKilled(() -> addIfHeld(envelope));
  }

  private synchronized boolean addIfHeld(Envelope envelope) {
    return types.contains(envelope.message().getClass().getSimpleName()) && held.add(envelope);
  }

  /** Delivers all of them in the order in which they were sent, and before any later message. */
  public synchronized void release(NodeWorld world) {
    held.forEach(world::deliver);
    held.clear();
    types.clear();
    isActive = false;
  }
}
