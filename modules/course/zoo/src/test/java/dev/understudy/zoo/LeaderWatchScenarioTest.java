package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.LeaderWatch;
import dev.understudy.cluster.LeaderWatch.Leader;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.protocol.NodeDownException;
import dev.understudy.election.BullyNode;
import dev.understudy.election.TermBullyNode;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftServer;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaderWatchScenarioTest {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Duration WHILE = Duration.ofSeconds(10);
  private static final List<String> NAMES = List.of("athens", "byzantium", "cyrene");

  private static Cluster started(String election, long seed) {
    Supplier<Node> nodes = switch (election) {
      case "bully" -> () -> new BullyNode(TIMEOUT);
      case "terms" -> () -> new TermBullyNode(TIMEOUT);
      case "raft" -> () -> new RaftNode(TIMEOUT);
      default -> () -> new RaftServer(new KeyValueMachine());
    };
    return Cluster.simulated(seed).start(nodes, NAMES.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bully", "terms", "raft", "server"})
  @DisplayName(
      "A watch hears of each leader, of none while its member is down, and goes on after a restart")
  void failover(String election) {
    try (Cluster cluster = started(election, 1)) {
      cluster.runFor(WHILE);
      String old = cluster.awaitLeader();
      LeaderWatch watch = LeaderWatch.at(cluster, old);
      List<String> heard = new ArrayList<>();
      watch.onChange(leader -> heard.add(leader.map(Leader::name).orElse("none")));
      assertThat(cluster.await(watch.whenLeading()).name()).isEqualTo(old);

      cluster.crash(old);
      assertThat(watch.get().cause()).isInstanceOf(NodeDownException.class);
      String other =
          NAMES.stream().filter(name -> !name.equals(old)).findFirst().orElseThrow();
      Leader next =
          cluster.await(LeaderWatch.at(cluster, other).when(it -> !it.name().equals(old)));
      assertThat(cluster.leaders()).containsExactly(next.name());
      assertThat(heard).containsExactly(old, "none");

      cluster.restart(old);
      cluster.runFor(WHILE);
      assertThat(heard).hasSizeGreaterThan(2).endsWith(cluster.awaitLeader());
      assertThat(cluster.await(watch.get()).map(Leader::name)).contains(cluster.awaitLeader());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"terms", "raft", "server"})
  @DisplayName("No two watches ever name different leaders for one term")
  void oneLeaderPerTerm(String election) {
    for (long seed = 1; seed <= 3; seed++) {
      try (Cluster cluster = started(election, seed)) {
        List<Optional<Leader>> heard = new ArrayList<>();
        NAMES.forEach(name -> LeaderWatch.at(cluster, name).onChange(heard::add));
        Random random = new Random(seed);
        for (int round = 0; round < 4; round++) {
          cluster.isolate(cluster.awaitLeader());
          cluster.runFor(Duration.ofMillis(random.nextInt(3000, 5000)));
          cluster.heal();
          cluster.reboot(NAMES.get(random.nextInt(3)), TIMEOUT);
          cluster.runFor(Duration.ofSeconds(3));
        }
        Map<Long, String> byTerm = new TreeMap<>();
        heard.stream()
            .flatMap(Optional::stream)
            .forEach(leader -> assertThat(byTerm.computeIfAbsent(leader.term(), _ -> leader.name()))
                .isEqualTo(leader.name()));
        assertThat(byTerm).as("seed %d", seed).hasSizeGreaterThan(2);
      }
    }
  }

  @Test
  @DisplayName("A wait fails if its condition throws, or the cluster closes")
  void failedWaits() {
    Cluster cluster = started("bully", 1);
    LeaderWatch watch = LeaderWatch.at(cluster, "athens");
    Future<Leader> never = watch.whenLeading();
    Future<Leader> thrown = watch.when(_ -> {
      throw new ArithmeticException();
    });
    cluster.runFor(Duration.ofMillis(100));
    cluster.close();
    assertThat(thrown.cause()).isInstanceOf(ArithmeticException.class);
    assertThat(never.cause()).hasMessageContaining("closed");
    assertThat(watch.whenLeading().cause()).hasMessageContaining("closed");
  }

  @Test
  @DisplayName("A node that holds no election cannot be watched")
  void noElector() {
    try (Cluster cluster = Cluster.simulated(1).start(FencedStorage::new, "athens")) {
      assertThatThrownBy(() -> LeaderWatch.at(cluster, "athens"))
          .hasMessageContainingAll("FencedStorage", "Elector");
    }
  }
}
