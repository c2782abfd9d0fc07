package dev.understudy.fencing.scenario;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Reporter;
import java.util.List;
import java.util.Optional;

/** Shows a {@link Leader} as a standby until it is told to lead. */
sealed class LeaderReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends LeaderReporter {}

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    return inspected.node() instanceof Leader
        ? Optional.of(inspected.summary().orRole("standby", 0))
        : Optional.empty();
  }
}
