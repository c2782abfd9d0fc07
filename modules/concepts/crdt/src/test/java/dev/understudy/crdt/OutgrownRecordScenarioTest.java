package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A value beyond the 16 MiB of a journal's record. */
@Tag("thorough")
class OutgrownRecordScenarioTest {
  private static final String PAGE = "x".repeat(850_000); // a map holds each twice

  private final Map<String, CrdtNode<OrMap<LwwRegister>>> nodes = new TreeMap<>();

  private Cluster start(String... names) {
    Cluster cluster = Cluster.simulated(1);
    cluster.keep(Recorder.Keep.NOTHING);
    return cluster.startEach(
        name -> nodes.compute(name, (key, old) -> new CrdtNode<OrMap<LwwRegister>>(OrMap.empty())),
        names);
  }

  private void write(Cluster cluster, int pages) {
    for (int i = 0; i < pages; i++) {
      cluster.await(nodes
          .get("athens")
          .update((map, replica) -> map.update(
              replica,
              "page " + map.keys().size(),
              LwwRegister.EMPTY,
              old -> old.write(replica, 1, PAGE))));
    }
  }

  private Set<String> keysAfterRestart(Cluster cluster, String name) {
    cluster.powerOff(name);
    cluster.restart(name);
    return nodes.get(name).state().keys();
  }

  @Test
  @DisplayName("A node starts again with all that it acknowledged, and takes further updates")
  void restarts() {
    try (Cluster cluster = start("athens")) {
      write(cluster, 11);
      assertThat(keysAfterRestart(cluster, "athens")).hasSize(11);
      write(cluster, 1);
      assertThat(keysAfterRestart(cluster, "athens")).hasSize(12);
    }
  }

  @Test
  @DisplayName("A node that was down saves what it has missed from a peer's whole value")
  void catchesUp() {
    try (Cluster cluster = start("athens", "cyrene")) {
      cluster.powerOff("cyrene");
      write(cluster, 11);
      cluster.restart("cyrene");
      cluster.runFor(Duration.ofSeconds(1));
      cluster.powerOff("athens");
      assertThat(keysAfterRestart(cluster, "cyrene")).hasSize(11);
    }
  }
}
