package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RoleReportTest {
  private static final Duration TIMEOUT = Duration.ofMillis(150);
  private static final Duration SETTLED = TIMEOUT.multipliedBy(10);

  @Test
  @DisplayName("A node reports each role once in a term, and its reports are true at each vote")
  void onlyChanges() {
    for (long seed = 1; seed <= 10; seed++) {
      try (Cluster cluster = Cluster.simulated(seed)) {
        cluster.start(() -> new RaftNode(TIMEOUT), "a", "b", "c", "d", "e");
        for (String node : cluster.members()) {
          cluster.isolate(node);
          cluster.runFor(SETTLED);
          cluster.heal();
          cluster.runFor(SETTLED);
        }
        Map<String, String> last = new TreeMap<>();
        for (TraceEvent event : cluster.trace().events()) {
          if (event instanceof RoleChanged change) {
            String role = change.role() + " " + change.epoch();
            assertThat(last.put(change.node(), role)).as("seed %d", seed).isNotEqualTo(role);
          } else if (event instanceof TraceEvent.Sent sent
              && sent.message() instanceof RaftMessage.RequestVoteReply vote) {
            assertThat(last.get(sent.where())).as("seed %d", seed).endsWith(" " + vote.term());
          }
        }
        for (String node : cluster.members()) {
          RaftNode.State state = cluster.state(node, RaftNode.State.class);
          assertThat(last.get(node))
              .as("seed %d", seed)
              .isEqualToIgnoringCase(state.role() + " " + state.currentTerm());
        }
      }
    }
  }
}
