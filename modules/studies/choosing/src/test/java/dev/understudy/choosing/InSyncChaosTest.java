package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.choosing.Design.Loss;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.replica.Replica;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A review plays one failure. The voters have to keep their promise after any number of them. */
class InSyncChaosTest {
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(8); // for a drop or a failover

  private static Clients start(Cluster cluster, String sites) {
    cluster.keep(Recorder.Keep.NOTHING);
    Layout layout = new Layout(Layouts.design(sites, "in-sync majority none", "machine"));
    Installation installation =
        new Installation(cluster, layout, new Incident(Loss.MACHINE, "m0", true));
    Clients clients = cluster.join(Installation.OUTSIDE, new Clients("copy 0", cluster::now));
    installation.startFailover();
    cluster.runFor(Duration.ofSeconds(1));
    return clients;
  }

  private static Replica.State state(Cluster cluster, String copy) {
    return cluster.state(copy, Replica.State.class);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A dropped copy is never promoted, even if it is the only one left")
  void droppedCopy() {
    try (Cluster cluster = Cluster.simulated(1)) {
      Clients clients = start(cluster, "p s W W W");
      cluster.isolate("copy 1");
      cluster.runFor(LONG_ENOUGH);
      assertThat(clients.state().acknowledged())
          .as("the primary went on alone")
          .anyMatch(write -> !state(cluster, "copy 1").content().containsKey(write.key()));
      cluster.crash("copy 0");
      for (String voter : List.of("voter 0", "voter 1", "voter 2")) {
        cluster.crash(voter);
        cluster.restart(voter);
      }
      cluster.heal();
      cluster.runFor(LONG_ENOUGH.multipliedBy(2));
      assertThat(state(cluster, "copy 1").isLeading()).isFalse();
    }
  }

  @Test
  @DisplayName("A primary that was replaced cannot drop its successor")
  void replacedPrimary() {
    try (Cluster cluster = Cluster.simulated(1)) {
      start(cluster, "p s W W W");
      cluster.isolate("copy 0");
      cluster.runFor(LONG_ENOUGH);
      cluster.heal();
      cluster.cut("copy 0", "copy 1");
      cluster.cut("copy 1", "copy 0");
      cluster.runFor(LONG_ENOUGH);
      assertThat(cluster.leaders()).contains("copy 1");
      assertThat(state(cluster, "copy 0").configuration().members()).contains("copy 1");
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("Whichever links break and heal, a new primary has every acknowledged write")
  void noWriteIsLost() {
    int failovers = 0;
    int drops = 0;
    int inherited = 0;
    for (int seed = 1; seed <= Integer.getInteger("understudy.chaos.seeds", 20); seed++) {
      try (Cluster cluster = Cluster.simulated(seed)) {
        Clients clients = start(cluster, "p W / s W / s W");
        RandomStream random = new RandomStream(seed, "faults");
        for (int step = 0; step < 5; step++) {
          cluster.heal();
          cluster.members().stream()
              .filter(copy -> random.nextInt(2) == 0)
              .forEach(cluster::isolate);
          cluster.cut(random.pick(cluster.members()), "voter " + random.nextInt(3));
          cluster.runFor(Duration.ofMillis(3500 + random.nextInt(3000)));
          for (String leader : cluster.leaders()) {
            Replica.State state = state(cluster, leader);
            assertThat(clients.state().acknowledged())
                .as("seed %s, %s in epoch %s", seed, leader, state.epoch())
                .filteredOn(write -> write.epoch() < state.epoch())
                .allMatch(write -> state.content().containsKey(write.key()));
            inherited += clients.state().acknowledged().stream()
                    .anyMatch(write -> write.epoch() < state.epoch())
                ? 1
                : 0;
            failovers += state.epoch() > 1 ? 1 : 0;
            drops += state.configuration().members().size() < 3 ? 1 : 0;
          }
        }
      }
    }
    assertThat(List.of(failovers, drops, inherited))
        .as("the faults really came")
        .allMatch(count -> count > 5);
  }
}
