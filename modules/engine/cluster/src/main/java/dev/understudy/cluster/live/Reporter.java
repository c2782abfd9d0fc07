package dev.understudy.cluster.live;

import dev.understudy.cluster.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tells a live picture what the nodes and messages of one lesson mean, so that neither the picture
 * nor the protocol knows the other. The display's {@code Reporters} lists them all, and each picture
 * has an instance of its own.
 *
 * <p>A reporter that reads package-private fields is a hidden class in its node's package, so the
 * compiler checks each read. Its nested {@code Provider} is the public class that the list names.
 */
public interface Reporter {
  /**
   * The summary of a node of this lesson; empty for any other node. This method runs on the
   * node's event loop, so it must not use this reporter's fields, or take longer for more data.
   *
   * @param keys those whose values the picture wants to know
   */
  Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys);

  /** Like {@link #describe}, for a node whose class no lesson knows. */
  default Optional<NodeSummary> describeUnknown(InspectedNode inspected) {
    return Optional.empty();
  }

  /** Reads the next event. This and the methods below are called by one thread at a time. */
  default void onEvent(TraceEvent event, Consumer<Notice> picture) {}

  /** Reads what {@link #describe} has found, at this time or a little later. */
  default void onSummary(NodeSummary summary, long atNanos, Consumer<Notice> picture) {}

  /** A few keys whose values are worth showing, the most important first. */
  default List<String> keys() {
    return List.of();
  }
}
