package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.fencing.Fence;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.Lessons;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Plays the scenarios on local event loops: some for each concept, or all in the exhaustive tests.
 * Those that are left out give {@linkplain Scenario#whyVirtualTime their reason} themselves.
 */
@Tag("real-time")
@Tag("thorough")
class ScenariosRealTimeTest {
  /** These wait for each event, so their verdict holds under any delay. */
  private static final List<String> JUDGED = List.of(
      "shared-basket",
      "shared-basket-last-writer-wins",
      "everyone-plays",
      "simple-text",
      "fencing-power-switch-lies");

  /** With those, the sample. Their verdicts depend on a timeout or on a fixed wait. */
  private static final List<String> PLAYED = List.of(
      "sync-abroad",
      "slow-is-not-dead",
      "database-crashes",
      "asked-again-once",
      "log-replica",
      "quorum-failover",
      "read-your-writes",
      "cascade",
      "quorum-node",
      "quorum-meets",
      "bully-messages",
      "two-coordinators-terms",
      "raft-failover",
      "raft-figure-7",
      "lock-late-write",
      "leader-fails",
      "fencing-late-write",
      "automatic-failover",
      "failback",
      "cart-wall-clock",
      "cart-siblings");

  @AutoClose
  private final Plays plays = new Plays();

  @TestFactory
  @DisplayName("A scenario plays to its end on local event loops")
  List<DynamicTest> scenarios() {
    Stream<Scenario> chosen = Plays.IS_EXHAUSTIVE
        ? Lessons.scenarios().stream().filter(each -> each.whyVirtualTime().isEmpty())
        : Stream.concat(PLAYED.stream(), JUDGED.stream()).map(Lessons::scenario);
    chosen.forEach(scenario -> plays.begin(scenario.name(), cluster -> {
      Scenario.Verdict verdict = scenario.story().play(cluster);
      if (JUDGED.contains(scenario.name())) {
        assertThat(verdict.holds()).as(verdict.seen()).isTrue();
      }
    }));
    plays.begin("a deployment with STONITH", ScenariosRealTimeTest::stonith);
    return plays.tests();
  }

  private static void stonith(Cluster cluster) {
    var deployment = new Deployment(cluster, new Deployment.Plan(Mode.QUORUM, Fencing.STONITH));
    cluster.await(deployment.client("alice").put("toy", "bear"));
    cluster.isolate(Deployment.LEADER);
    cluster.runUntil(() -> !cluster.isRunning(Deployment.LEADER), Plays.LIMIT);
  }

  @Test
  @DisplayName("A node that throws is noticed, even after the last wait of the story")
  void aNodeThrows() {
    plays.begin("no such outlet", cluster -> {
      cluster.start(() -> new PowerSwitch(Duration.ZERO, cluster::crash), "power");
      CompletableFuture<TraceEvent> stopped = new CompletableFuture<>();
      cluster.listen(event -> {
        if (event instanceof TraceEvent.Noted && cluster.failure("power").isPresent()) {
          stopped.complete(event);
        }
      });
      cluster.tell("operator", "power", new Fence.Stop("rome", 1));
      stopped.join();
    });
    assertThatThrownBy(plays.tests().get(0).getExecutable()::execute)
        .hasMessageContaining("a node failed: there is no 'rome'");
  }
}
