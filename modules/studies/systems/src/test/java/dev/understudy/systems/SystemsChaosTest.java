package dev.understudy.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.sim.RandomStream;
import dev.understudy.systems.Measurement.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Execution(ExecutionMode.CONCURRENT)
@Tag("thorough")
class SystemsChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);
  private static final Set<String> WITHOUT_FENCE =
      Set.of("stuffed-animals", "redis-sentinel", "mysql-semi-sync");

  static List<RealSystem> systems() {
    return RealSystem.all();
  }

  @ParameterizedTest
  @MethodSource("systems")
  @DisplayName("Whatever happens to the primary, service returns, and only what is allowed is lost")
  void keepsPromise(RealSystem system) {
    int zombieWrites = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      Failure failure = seed % 2 == 0 ? Failure.CRASH : Failure.PARTITION;
      Run run = Measurement.of(system).run(failure, seed);
      assertThat(run.drill().violations()).as(failure + ", seed " + seed).isEmpty();
      zombieWrites += run.splitBrain();
    }
    assertThat(zombieWrites > 0)
        .as("only without a fence there are two primaries that acknowledge writes")
        .isEqualTo(WITHOUT_FENCE.contains(system.profile().name()));
  }

  static List<RealSystem> withInSyncSet() {
    return List.of(
        new KafkaController().with("min.insync.replicas", "2"),
        new PostgresPatroni(Mode.SYNC).with("synchronous_mode_strict", "on"),
        new KafkaController(),
        new PostgresPatroni(Mode.SYNC));
  }

  @ParameterizedTest
  @MethodSource("withInSyncSet")
  @DisplayName("While members leave and rejoin the in-sync set, no write is lost unless a disk is")
  void changesInSyncSet(RealSystem system) {
    int duringFaults = 0;
    for (long seed = 1; seed <= Math.max(3, SEEDS / 6); seed++) {
      try (Cluster cluster = Cluster.simulated(seed)) {
        RandomStream random = new RandomStream(seed, "faults");
        system.start(cluster, List.of());
        List<String> acknowledged = new ArrayList<>();
        List<Long> faults = new ArrayList<>();
        for (int round = 0; round < 9; round++) {
          String member = cluster.members().get(round % 3);
          faults.add(cluster.begin(
              random.nextBoolean() ? new Fault.Crash(member, null) : new Fault.Isolate(member)));
          while (faults.size() > random.nextInt(1, 3)) {
            cluster.end(faults.remove(0));
          }
          cluster.runFor(Duration.ofSeconds(random.nextInt(40)));
          if (cluster.await(cluster.client("alice").put("key" + round, "here")).isOk()) {
            acknowledged.add("key" + round);
          }
        }
        faults.forEach(cluster::end);
        cluster.runFor(Duration.ofMinutes(1));
        duringFaults += acknowledged.size();
        assertThat(cluster.await(cluster.client("alice").put("last", "here")).isOk())
            .as("seed " + seed)
            .isTrue();
        assertThat(acknowledged)
            .as("seed " + seed)
            .allMatch(
                key -> cluster.await(cluster.client("alice").get(key)).equals(Outcome.ok("here")));
      }
    }
    assertThat(duringFaults).isPositive();
  }
}
