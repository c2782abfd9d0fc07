package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A wrong clock and a wrong merge function, in a design without a leader. */
class ActiveMistakesScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static Cluster start(ConflictStrategy conflicts) {
    Cluster cluster = Blueprint.activeActive(conflicts).start(Cluster.simulated(1), "a", "b");
    cluster.join("alice", new Client("a"));
    cluster.join("bob", new Client("b"));
    return cluster;
  }

  @Test
  @DisplayName("The members converge although one clock is years ahead")
  void wrongClock() {
    try (Cluster cluster = start(new ConflictStrategy.Siblings())) {
      cluster.skew("a", Duration.ofDays(1000));
      cluster.await(cluster.client("alice").put("toy", "bear"));
      cluster.runFor(SECOND);
      assertThat(cluster.await(cluster.client("bob").get("toy"))).isEqualTo(Outcome.ok("bear"));
    }
  }

  @Test
  @DisplayName("A merge function that gives no value is named, with the key and the values")
  void wrongMerge() {
    try (Cluster cluster = start(new ConflictStrategy.Merge((one, other) -> null))) {
      cluster.partition("a", "b");
      cluster.await(cluster.client("alice").put("toy", "bear"));
      cluster.await(cluster.client("bob").put("toy", "fox"));
      cluster.heal();
      cluster.runFor(SECOND);
      assertThatThrownBy(() -> cluster.await(cluster.client("bob").get("toy")))
          .hasMessageContainingAll("your rule for conflicts", "[bear, fox]", "'toy'");
    }
  }
}
