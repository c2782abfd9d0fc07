package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import dev.understudy.replication.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a failure of the primary alone does not show. Each figure comes from one run.
 *
 * @param stall the longest wait for a write after the crash of one replica, whichever is worse; empty
 *     if writes did not resume within {@link #WATCHED}
 * @param onLastCopy the writes, of about one a second, that the primary acknowledged within {@link
 *     #WATCHED} after both replicas had crashed; they are lost if its disk is
 * @param hangingAgent a partition in which the agent fails to stop the primary, if there is an agent
 */
public record WeakSpots(
    RealSystem system,
    Optional<Duration> stall,
    int onLastCopy,
    Optional<Measurement.Run> hangingAgent) {
  /** How long replicas stay down. */
  public static final Duration WATCHED = Duration.ofMinutes(1);

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int WRITES = 15; // enough for a system that stops only after some seconds

  /** Plays these failures. */
  public static WeakSpots measure(RealSystem system, long seed) {
    Optional<Duration> stall = stall(system, seed, 0)
        .flatMap(one -> stall(system, seed, 1).map(other -> Collections.max(List.of(one, other))));
    return new WeakSpots(
        system,
        stall,
        waits(system, seed, List.of(0, 1), Integer.MAX_VALUE).size(),
        system
            .withHangingAgent()
            .map(hanging -> Measurement.of(hanging).run(Failure.PARTITION, seed)));
  }

  private static Optional<Duration> stall(RealSystem system, long seed, int replica) {
    List<Duration> waits = waits(system, seed, List.of(replica), WRITES);
    return waits.size() < WRITES ? Optional.empty() : Optional.of(Collections.max(waits));
  }

  /** Crashes replicas, and returns how long each acknowledged write took, with its retries. */
  private static List<Duration> waits(
      RealSystem system, long seed, List<Integer> crashing, int writes) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      system.start(cluster, List.of("alice"));
      cluster.runFor(SECOND.multipliedBy(5));
      List<String> replicas = new ArrayList<>(cluster.members());
      replicas.remove(system.leader(cluster));
      crashing.forEach(replica -> cluster.crash(replicas.get(replica)));
      List<Duration> waits = new ArrayList<>();
      Duration asked = cluster.now();
      Duration end = asked.plus(WATCHED);
      while (waits.size() < writes && cluster.now().compareTo(end) < 0) {
        if (cluster
            .await(cluster.client("alice").put("key" + waits.size(), "here"))
            .isOk()) {
          waits.add(cluster.now().minus(asked));
          asked = cluster.now().plus(SECOND);
          cluster.runFor(SECOND);
        }
      }
      return waits;
    }
  }

  /** A row for each system. */
  public static Table table(List<WeakSpots> measured) {
    return Display.table(
        List.of(
            "system",
            "one replica crashes",
            "both crash, then the last disk",
            "cut off, and the agent hangs"),
        measured.stream().map(WeakSpots::row).toList());
  }

  private List<Object> row() {
    return Display.row(
        Comparison.label(system),
        stall
            .map(time -> String.format(Locale.ROOT, "writes wait %.1f s", time.toMillis() / 1e3))
            .orElse("writes stop"),
        onLastCopy == 0 ? "writes stop, 0 lost" : onLastCopy + " writes lost",
        hangingAgent
            .map(run -> (run.splitBrain() > 0 ? "two primaries, " : "one primary, ")
                + run.drill().lost() + " lost")
            .orElse("-"));
  }
}
