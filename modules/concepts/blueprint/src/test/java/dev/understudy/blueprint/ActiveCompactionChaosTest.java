package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy.Siblings;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.storage.UnsyncedLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Appends to long values, so that members compact their logs and catch up in parts during faults. */
class ActiveCompactionChaosTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");
  private static final String LONG_TEXT = "x".repeat(200_000);
  private static final int KEYS = 7;

  private final SortedMap<String, List<String>> acknowledged = new TreeMap<>(); // items by key
  private int snapshots;
  private int crashesInSnapshot;

  @Test
  @Tag("thorough")
  @DisplayName("Faults during compactions lose no acknowledged write, and the members converge")
  void oneSeed() {
    play(1);
    assertThat(snapshots).isPositive();
    assertThat(crashesInSnapshot).isPositive();
  }

  @Test
  @Tag("thorough")
  @DisplayName("The same holds for more seeds")
  void moreSeeds() {
    for (long seed = 2; seed <= Long.getLong("understudy.chaos.seeds", 6); seed++) {
      play(seed);
    }
  }

  private void play(long seed) {
    acknowledged.clear();
    Random random = new Random(seed);
    Blueprint design = Blueprint.activeActive(new Siblings());
    try (Cluster cluster = design.start(Cluster.simulated(seed), "a", "b", "c")) {
      cluster.keep(Recorder.Keep.NOTHING);
      cluster.listen(this::count);
      Client alice = cluster.join("alice", new Client("a", "b", "c"));
      Client bob = cluster.join("bob", new Client("b", "c", "a"));
      for (int key = 0; key < KEYS; key++) {
        assertThat(cluster.await(alice.append("key" + key, LONG_TEXT)).isOk()).isTrue();
      }
      cluster.lose(0.05);
      cluster.duplicate(0.1);
      cluster.reorder(true);
      for (int round = 0; round < 8; round++) {
        long fault = cluster.begin(fault(random));
        for (int i = 0; i < 12; i++) {
          append(cluster, random.nextBoolean() ? alice : bob, random, "<" + round + " " + i + ">");
        }
        cluster.end(fault);
        restartStopped(cluster);
      }
      cluster.lose(0);
      restartStopped(cluster);
      cluster.runFor(Duration.ofSeconds(5));
      judge(cluster, seed);
    }
  }

  private static void restartStopped(Cluster cluster) {
    cluster.runFor(Duration.ofMillis(500));
    MEMBERS.stream().filter(it -> !cluster.isRunning(it)).forEach(cluster::restart);
  }

  private static Fault fault(Random random) {
    String victim = MEMBERS.get(random.nextInt(MEMBERS.size()));
    return switch (random.nextInt(5)) {
      case 0 -> new Fault.Isolate(victim);
      case 1 -> new Fault.Crash(victim, UnsyncedLoss.TORN);
      case 2 -> new Fault.SyncFails(victim);
      case 3 -> new Fault.DiskFull(victim, random.nextInt(3_000_000));
      default -> new Fault.SlowDisk(victim, Duration.ofMillis(20));
    };
  }

  private void append(Cluster cluster, Client client, Random random, String item) {
    String key = "key" + random.nextInt(KEYS);
    var outcome = client.append(key, item);
    cluster.waitFor(() -> outcome.isComplete() || !compacting(cluster).isEmpty(), Client.DEADLINE);
    for (String member : compacting(cluster)) {
      cluster.runFor(Duration.ofMillis(random.nextInt(4)));
      if (random.nextBoolean() && compacting(cluster).contains(member)) {
        crashesInSnapshot++;
        cluster.end(cluster.begin(new Fault.Crash(member, UnsyncedLoss.TORN)));
      }
    }
    if (cluster.await(outcome).isOk()) {
      acknowledged.computeIfAbsent(key, any -> new ArrayList<>()).add(item);
    }
  }

  private static List<String> compacting(Cluster cluster) {
    return MEMBERS.stream()
        .filter(cluster::isRunning)
        .filter(member -> cluster.read(member, ActiveReplica.class, it -> {
          Journal journal = EngineAccess.of(it).storage().journal();
          return journal != null && journal.isCompacting();
        }))
        .toList();
  }

  private void count(TraceEvent event) {
    if (event instanceof TraceEvent.Noted noted && noted.remark().contains("begins behind")) {
      snapshots++;
    }
  }

  private void judge(Cluster cluster, long seed) {
    List<SortedMap<String, String>> data =
        List.copyOf(cluster.read(ActiveReplica.class, ActiveReplica::data).values());
    assertThat(data.size()).as("running members, seed %d", seed).isEqualTo(3);
    assertThat(data.stream().distinct().count()).as("states, seed %d", seed).isEqualTo(1);
    assertThat(acknowledged).hasSize(KEYS);
    acknowledged.forEach((key, items) -> assertThat(data.get(0).get(key).replace(LONG_TEXT, ""))
        .as("%s, seed %d", key, seed)
        .contains(items));
  }
}
