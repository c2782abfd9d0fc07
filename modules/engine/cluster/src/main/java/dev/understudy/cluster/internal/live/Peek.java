package dev.understudy.cluster.internal.live;

import dev.understudy.cluster.Node;
import java.time.Duration;

/** A node between two of its turns. It is valid only while {@code ClusterLookout.look} runs its reader. */
public interface Peek {
  Node node();

  /** The node with its traced role, or else that in its field {@code role}. */
  Glance glance();

  /** The field {@code log} of the node or else of its state, which may be slow; null if there is none. */
  LogShape log();

  /** A field that this class declares or inherits; null if it has none of this name. */
  Object field(Class<? extends Node> owner, String name);

  /** True if the node has a handler for messages like this one. */
  boolean handles(Record message);

  /** The time on the node's own clock. */
  Duration now();
}
