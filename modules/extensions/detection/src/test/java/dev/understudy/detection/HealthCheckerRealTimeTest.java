package dev.understudy.detection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.detection.HealthChecker.Opinion;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HealthCheckerRealTimeTest {
  private static final Duration CHECK = Duration.ofMillis(50);
  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static boolean isSuspected(Cluster cluster) {
    return cluster.state("byzantium", Opinion.class).isSuspected();
  }

  @Test
  @Tag("thorough")
  @DisplayName("On real event loops a paused server is suspected, and the suspicion is withdrawn")
  void pause() {
    try (Cluster cluster = Cluster.local()) {
      cluster.start(() -> new Server(Duration.ZERO), "athens");
      cluster.start(
          () -> new HealthChecker("athens", CHECK, CHECK, new FixedTimeout(TIMEOUT)), "byzantium");
      cluster.pause("athens");
      cluster.runUntil(() -> isSuspected(cluster), LIMIT);
      cluster.resume("athens");
      cluster.runUntil(() -> !isSuspected(cluster), LIMIT);
      assertThat(cluster.trace().events())
          .filteredOn(TraceEvent.Noted.class::isInstance)
          .extracting(Object::toString)
          .anyMatch(text -> text.contains("suspicion withdrawn"));
    }
  }
}
