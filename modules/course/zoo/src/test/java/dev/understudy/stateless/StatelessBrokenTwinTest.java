package dev.understudy.stateless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.cluster.Cluster;
import dev.understudy.stateless.StatelessStage.Played;
import dev.understudy.zoo.stateless.NeverRetries;
import dev.understudy.zoo.stateless.NoSessionTable;
import dev.understudy.zoo.stateless.TrustsTheSilent;
import dev.understudy.zoo.stateless.chaos.StatelessSubject;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StatelessBrokenTwinTest {
  @Test
  @DisplayName("X1 Without a table of sessions many runs apply a command twice, with one none")
  void counted() {
    assertThat(
            Batch.of(new StatelessSubject("twin", NoSessionTable::new), 1, 20).failed())
        .extracting(run -> run.violation().orElseThrow().invariant())
        .hasSizeGreaterThan(5)
        .containsOnly("X1");
    assertThat(Batch.of(new StatelessSubject(), 1, 20).failed()).isEmpty();
  }

  private static List<Served> served(Supplier<LoadBalancer> loadBalancer) {
    return LongStream.rangeClosed(1, 20)
        .mapToObj(seed -> {
          try (Cluster cluster = Cluster.simulated(seed)) {
            Played played = StatelessStage.in(cluster, Database::new, loadBalancer)
                .play(() -> cluster.crash("byzantium"));
            return played.served();
          }
        })
        .toList();
  }

  @Test
  @Tag("thorough")
  @DisplayName("X4 Where nothing is sent to another node, clients wait until they ask again")
  void neverRetries() {
    Duration asksAgain = Duration.ofMillis(200);
    assertThat(served(() -> new LoadBalancer(StatelessStage.POOL)))
        .allMatch(served -> served.longestWait().compareTo(asksAgain) < 0);
    assertThat(served(NeverRetries::new))
        .anyMatch(served -> served.longestWait().compareTo(asksAgain) > 0);
  }

  @Test
  @Tag("thorough")
  @DisplayName("X5 Where the silent is trusted, it gets its share of the requests for ever")
  void trustsTheSilent() {
    int most = served(() -> new LoadBalancer(StatelessStage.POOL)).stream()
        .mapToInt(Served::retried)
        .max()
        .orElseThrow();
    assertThat(served(TrustsTheSilent::new)).allMatch(served -> served.retried() > 2 * most);
  }
}
