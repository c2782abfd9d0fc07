package dev.understudy.systems.suite;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TownTest {
  private static void suffer(Consumer<Cluster> design) {
    try (Cluster cluster = Cluster.simulated(1)) {
      new Town(cluster, design, Client::new).suffer(Disaster.MACHINE);
    }
  }

  @Test
  @DisplayName("A node that stands nowhere is refused, with the names of the sites")
  void nowhere() {
    assertThatThrownBy(() ->
            suffer(cluster -> cluster.start(() -> new LogReplica(Mode.ASYNC), "athens")))
        .hasMessageContaining(
            "'athens' does not: begin its name with harbour-, market- or mountain-");
    assertThatThrownBy(() -> suffer(cluster -> {})).hasMessageContaining("none was started");
  }

  @Test
  @DisplayName("A cluster that never takes a payment has lost none, and does not pass for that")
  void neverServes() {
    assertThatThrownBy(() -> suffer(cluster -> {
          cluster.start(() -> new LogReplica(Mode.SYNC), "harbour-1", "market-1");
          cluster.crash("market-1");
        }))
        .hasMessageContaining("PC0 the shops can pay while nothing is broken");
  }
}
