package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StuffedAnimalsScenarioTest extends WithCluster {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private String leaderAfterOneObserverLostIt(StuffedAnimals system) {
    useSeed(1);
    system.start(cluster, List.of());
    cluster.cut("athens", "aunt");
    cluster.runFor(MINUTE);
    return system.leader(cluster);
  }

  @Test
  @DisplayName("One observer that misses the primary is not enough to replace it")
  void twoOfThree() {
    assertThat(leaderAfterOneObserverLostIt(new StuffedAnimals())).isEqualTo("athens");
    assertThat(leaderAfterOneObserverLostIt(new StuffedAnimals(1))).isNotEqualTo("athens");
  }

  @Test
  @DisplayName("If the first replica is gone too, the second one is promoted")
  void secondReplica() {
    StuffedAnimals system = new StuffedAnimals();
    system.start(cluster, List.of());
    cluster.crash("athens");
    cluster.crash("byzantium");
    cluster.runFor(MINUTE);
    assertThat(system.leader(cluster)).isEqualTo("cyrene");
  }

  @Test
  @DisplayName("The replicas take turns, so that they wear out evenly")
  void rotation() {
    StuffedAnimals system = new StuffedAnimals();
    system.start(cluster, List.of());
    for (String next : List.of("byzantium", "cyrene", "athens")) {
      String primary = system.leader(cluster);
      cluster.crash(primary);
      cluster.runFor(MINUTE);
      cluster.restart(primary);
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(system.leader(cluster)).isEqualTo(next);
    }
  }

  private String promoterAfterRestartOf(String observer, long seed) {
    useSeed(seed);
    new StuffedAnimals().start(cluster, List.of());
    cluster.runFor(Duration.ofSeconds(5)); // a whole number, so that all still check together
    crashAndRestart(observer);
    cluster.runFor(Duration.ofSeconds(5));
    cluster.crash("athens");
    cluster.runFor(MINUTE);
    return cluster.trace().events().stream()
        .filter(event -> event instanceof RoleChanged change && change.role().equals("promote"))
        .map(event -> ((RoleChanged) event).node())
        .findFirst()
        .orElse("nobody");
  }

  @Test
  @Tag("thorough")
  @DisplayName("In a tie the observer that has run longest promotes the replica")
  void longestUptime() {
    for (long seed = 1; seed <= 10; seed++) {
      for (String youngest : StuffedAnimals.OBSERVERS) {
        assertThat(promoterAfterRestartOf(youngest, seed))
            .as("seed " + seed)
            .isIn(StuffedAnimals.OBSERVERS)
            .isNotEqualTo(youngest);
      }
    }
  }
}
