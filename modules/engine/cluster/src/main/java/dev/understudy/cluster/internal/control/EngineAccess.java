package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.storage.Disk;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The way from a {@link Node} or a {@link Cluster} to the engine behind it, for our own modules. A
 * public method in either class would be a promise to users, so each hands over its field here when
 * it is loaded.
 */
public final class EngineAccess {
  private static final AtomicReference<Function<Node, NodeCore>> NODES = new AtomicReference<>();
  private static final AtomicReference<Function<Cluster, ClusterCore>> CLUSTERS =
      new AtomicReference<>();

  private EngineAccess() {}

  /** Lets a class that does one job for a node act as that node, once it has started. */
  public static NodeCore of(Node node) {
    return NODES.get().apply(node);
  }

  /** What a live picture can learn about a cluster. */
  public static PictureSource of(Cluster cluster) {
    return CLUSTERS.get().apply(cluster).pictures;
  }

  /** The participant with this name; throws if there is none. */
  public static Member member(Cluster cluster, String name) {
    return CLUSTERS.get().apply(cluster).members.get(name);
  }

  /** How often {@link Cluster#leaders} was called, which tells a search what a promise is about. */
  public static long callsOfLeaders(Cluster cluster) {
    return CLUSTERS.get().apply(cluster).inspector.callsOfLeaders();
  }

  static ClusterCore core(Cluster cluster) {
    return CLUSTERS.get().apply(cluster);
  }

  /** The present disk of a node in a simulation. */
  public static Disk disk(Cluster cluster, String name) {
    return CLUSTERS.get().apply(cluster).world.disk(name).disk();
  }

  public static void openNodes(Function<Node, NodeCore> field) {
    NODES.compareAndSet(null, field);
  }

  public static void openClusters(Function<Cluster, ClusterCore> field) {
    CLUSTERS.compareAndSet(null, field);
  }
}
