package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.replication.Mode;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A log of large values is limited by its size, long before it has many entries. */
class LargeValuesScenarioTest extends WithReplicas {
  private static final String LARGE = "x".repeat(1 << 19);

  @BeforeEach
  void start() {
    cluster.keep(Recorder.Keep.NOTHING);
    cluster.start(() -> new Replica(Mode.QUORUM), MEMBERS);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A key that is written again and again does not make the log grow")
  void overwritten() {
    Client alice = cluster.client("alice");
    cluster.crash("cyrene");
    for (int i = 1; i <= 30; i++) {
      assertThat(cluster.await(alice.put("key", i + LARGE)).isOk()).isTrue();
      assertThat(state("athens").log().size()).isLessThan(16);
      assertThat(state("byzantium").log().size()).isLessThan(16);
    }
    cluster.restart("cyrene");
    cluster.runFor(Duration.ofSeconds(2));
    assertThat(MEMBERS)
        .allMatch(name -> (30 + LARGE).equals(state(name).content().get("key")));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A leader without a majority stops taking writes, and takes them again with one")
  void withoutMajority() {
    cluster.crash("byzantium");
    cluster.crash("cyrene");
    for (int i = 0; i < 40; i++) {
      cluster.client("client-" + i).put("key", LARGE);
    }
    cluster.runFor(Duration.ofMillis(100));
    assertThat(state("athens").log().size()).isLessThan(35);
    cluster.restart("byzantium");
    assertThat(cluster.await(cluster.client("alice").put("paw", "left")).isOk()).isTrue();
  }
}
