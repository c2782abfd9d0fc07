package dev.understudy.cluster.live;

import dev.understudy.cluster.Node;
import java.time.Duration;

/** A node between two of its turns. It is valid only while {@link Reporter#describe} runs. */
public interface InspectedNode {
  Node node();

  /**
   * A view that looks up names only in the fields that a subclass has added to this class of ours, and
   * never in the state. The {@link Reporter} of that class knows the rest.
   */
  InspectedNode below(Class<? extends Node> known);

  /** The node with its traced role, or else that in its field {@code role}. */
  NodeSummary summary();

  /** The field {@code log} of the node or else of its state, which may be slow; null if there is none. */
  LogShape log();

  /** The tally of this start of the node, which goes on from the look before. */
  WriteTally tally();

  /** A field of a student's node; null if it has none of this name. */
  Object field(String name);

  /** True if the node has a handler for messages like this one. */
  boolean handles(Record message);

  /** The time on the node's own clock. */
  Duration now();
}
