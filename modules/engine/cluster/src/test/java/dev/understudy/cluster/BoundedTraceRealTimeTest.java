package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
class BoundedTraceRealTimeTest {
  private static final String MEBIBYTE = "x".repeat(1 << 20);

  /** Notes more than any heap allows, and returns what the trace has forgotten. */
  private static List<String> flood(Cluster cluster) {
    cluster.outsider("oslo");
    for (int i = 0; i < 65; i++) {
      cluster.note("oslo", i + MEBIBYTE);
    }
    return Traces.forgotten(cluster.trace());
  }

  @Test
  @DisplayName("A local cluster forgets routine events, and a failure still has the last ones")
  void local() {
    try (Cluster cluster = Cluster.local()) {
      assertThat(flood(cluster)).hasSize(1);
      assertThat(cluster.trace().lanes()).containsExactly("oslo");
      for (int i = 0; i < 20; i++) {
        cluster.note("oslo", "step " + i);
      }
      assertThatThrownBy(() -> cluster.runUntil(() -> false, Duration.ZERO))
          .satisfies(late -> assertThat(late.getSuppressed()[0]).hasMessageEndingWith("step 19"));
    }
  }

  @Test
  @DisplayName("keep lifts the bounds")
  void kept() {
    try (Cluster cluster = Cluster.local()) {
      cluster.keep(Keep.EVENTS);
      assertThat(flood(cluster)).isEmpty();
    }
  }

  @Test
  @DisplayName("A simulation forgets nothing, even if its seed is 0 like that of real time")
  void simulated() {
    try (Cluster cluster = Cluster.simulated(0)) {
      assertThat(flood(cluster)).isEmpty();
    }
  }
}
