package dev.understudy.stateless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.stateless.StatelessStage.Played;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The stories on the event loops of this process; the machine may be slow, so nothing is exact. */
@Tag("real-time")
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
class StatelessRealTimeTest {
  private static final Duration MS = Duration.ofMillis(1);
  private static final Duration REPAIR = Duration.ofSeconds(1);

  @Test
  @Tag("thorough")
  @DisplayName("In real time too nobody misses an API node")
  void apiNodeCrashes() {
    try (Cluster cluster = Cluster.local()) {
      Duration[] crashed = new Duration[1];
      Played played = StatelessStage.in(cluster).play(() -> {
        cluster.crash("byzantium");
        crashed[0] = cluster.now();
      });
      // Virtual time shows that all requests are answered; a busy machine may need too long for
      // one.
      assertThat(played.trace().calls())
          .filteredOn(call -> call.ok() && call.called().compareTo(crashed[0]) > 0)
          .extracting(Trace.Call::client)
          .containsAll(StatelessStage.CLIENTS);
      assertThat(played.drill().lost()).isZero();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("In real time too nothing works while the database is down, and nothing is lost")
  void databaseCrashes() {
    try (Cluster cluster = Cluster.local()) {
      Played played = StatelessStage.in(cluster).play(() -> {
        cluster.crash("database");
        cluster.runFor(REPAIR);
        cluster.restart("database");
      });
      assertThat(played.drill().rto().orElseThrow()).isGreaterThanOrEqualTo(REPAIR);
      assertThat(played.served().outage()).isGreaterThanOrEqualTo(REPAIR);
      assertThat(played.drill().lost()).isZero();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("In real time too a lost disk takes with it what was acknowledged")
  void databaseLosesDisk() {
    try (Cluster cluster = Cluster.local()) {
      Played played = StatelessStage.in(cluster).play(() -> {
        while (cluster.trace().calls().stream().noneMatch(Trace.Call::ok)) {
          cluster.runFor(MS); // a busy machine may not have served anybody yet
        }
        cluster.crash("database");
        cluster.loseDisk("database");
        cluster.restart("database");
      });
      assertThat(played.drill().lost()).isPositive();
    }
  }
}
