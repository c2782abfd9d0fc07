package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent.Noted;
import dev.understudy.election.BullyNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicaNotes;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FallbackScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration ALMOST = Duration.ofMillis(900);
  private static final Blueprint WAITING =
      Blueprint.of(Mode.SEMI_SYNC, () -> new BullyNode(Duration.ofMillis(300)));

  @Test
  @DisplayName("A leader waits for a follower without limit, unless it is asked not to")
  void waits() {
    try (Cluster cluster = WAITING.start(Cluster.simulated(1), "athens", "byzantium")) {
      Client alice = cluster.client("alice");
      cluster.await(alice.put("toy", "bear"));
      cluster.crash("athens");
      assertThat(cluster.await(alice.put("toy", "kite")).isOk()).isFalse();
    }
  }

  @Test
  @DisplayName(
      "A leader falls back after its timeout, reports that, and waits again for a follower that is back")
  void fallsBack() {
    Blueprint design = WAITING.withFallbackAfter(SECOND).withTimeout(Duration.ofMillis(200));
    try (Cluster cluster = design.start(Cluster.simulated(1), "athens", "byzantium")) {
      Client alice = cluster.join("alice", Client.withoutBackOff("byzantium"));
      cluster.await(alice.put("toy", "bear"));
      for (int round = 0; round < 2; round++) {
        cluster.runFor(SECOND.multipliedBy(3)); // idle time is no waiting
        cluster.crash("athens");
        var first = alice.put("toy", "kite");
        assertThat(cluster.waitFor(first::isComplete, ALMOST)).isFalse();
        assertThat(cluster.await(first).isOk()).isTrue();
        assertThat(cluster.waitFor(alice.put("toy", "owl")::isComplete, ALMOST)).isTrue();
        cluster.restart("athens");
      }
      assertThat(cluster.trace().events().stream()
              .filter(Noted.class::isInstance)
              .map(it -> ((Noted) it).remark()))
          .containsSubsequence(
              ReplicaNotes.goesOnAlone(1, SECOND),
              ReplicaNotes.waitsAgain(),
              ReplicaNotes.goesOnAlone(1, SECOND));
    }
  }

  @Test
  @DisplayName("No other mode can be weakened by a fallback")
  void otherModes() {
    assertThatThrownBy(
            () -> Blueprint.of(Mode.QUORUM, () -> new BullyNode(SECOND)).withFallbackAfter(SECOND))
        .hasMessageContaining("only SEMI_SYNC");
  }
}
