package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode.State;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatchUpScenarioTest {
  private static final Duration A_WHILE = Duration.ofSeconds(1);
  private static final String MEBIBYTE = "x".repeat(1 << 20);
  private static final String TENTH = "x".repeat(CatchUp.MAX_CHARACTERS / 10);

  private final List<Update> leftOver = new ArrayList<>(); // of an update before a crash

  private ActiveActiveNode node() {
    return new ActiveActiveNode(new ConflictStrategy.Siblings(), Duration.ofDays(1)) {
      @Override
      protected void onStart() {
        super.onStart();
        leftOver.forEach(this::acceptUpdate);
      }
    };
  }

  private void writeInPartition(Cluster cluster, int keys) {
    cluster.start(this::node, "athens", "cyrene");
    cluster.partition("athens", "cyrene");
    for (int key = 0; key < keys; key++) {
      cluster.tell("alice", "athens", new Write("key" + key, MEBIBYTE, Context.NONE));
    }
    cluster.runFor(A_WHILE);
  }

  private static void assertConverged(Cluster cluster, int keys) {
    State behind = cluster.state("cyrene", State.class);
    assertThat(behind.known()).isEqualTo(cluster.state("athens", State.class).known());
    assertThat(behind.versions().values().stream().map(List::size))
        .hasSize(keys)
        .containsOnly(1);
  }

  @Test
  @DisplayName("A node catches up although it has missed more than one record of its journal holds")
  void farBehind() {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeInPartition(cluster, 18);
      cluster.heal();
      cluster.runFor(A_WHILE);
      cluster.crash("cyrene");
      cluster.isolate("cyrene");
      cluster.restart("cyrene");
      cluster.runFor(A_WHILE);
      assertConverged(cluster, 18);
    }
  }

  @Test
  @DisplayName("A node that kept only the first records of an update gets the rest, and none twice")
  void interrupted() {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeInPartition(cluster, 3);
      State ahead = cluster.state("athens", State.class);
      List<Version> all =
          ahead.versions().values().stream().flatMap(List::stream).toList();
      leftOver.add(
          UpdateRecords.of(new Update(VersionVector.EMPTY, all, ahead.known())).get(0));
      cluster.crash("cyrene");
      cluster.restart("cyrene");
      assertThat(cluster.state("cyrene", State.class).versions()).containsOnlyKeys("key0");
      cluster.heal();
      cluster.runFor(A_WHILE);
      assertConverged(cluster, 3);
    }
  }

  @Test
  @DisplayName("A restart drops the first records of an update if its last one is missing")
  void unfinished() {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeInPartition(cluster, 1);
      List<Version> first = cluster.state("athens", State.class).versions().get("key0");
      leftOver.add(new Update(VersionVector.EMPTY, first, VersionVector.EMPTY));
      cluster.reboot("cyrene", Duration.ofMillis(10));
      cluster.runFor(A_WHILE);
      assertThat(dots(cluster, "cyrene")).hasSize(1);
      leftOver.clear();
      cluster.reboot("cyrene", Duration.ofMillis(10));
      cluster.runFor(A_WHILE);
      assertThat(dots(cluster, "cyrene")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 30})
  @DisplayName("Each part is bounded and sent once, also if all versions are siblings of one key")
  void boundedParts(int keys) {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeInPartition(cluster, 0);
      for (int i = 0; i < 30; i++) {
        cluster.tell("alice", "athens", new Write("key" + i % keys, TENTH + i, Context.NONE));
      }
      cluster.runFor(A_WHILE);
      cluster.heal();
      cluster.runFor(Duration.ofMillis(150));

      assertThat(sizesSentTo(cluster, "cyrene")).containsExactly(9, 9, 9, 3);
      assertThat(dots(cluster, "cyrene")).isEqualTo(dots(cluster, "athens"));
    }
  }

  @Test
  @DisplayName("A part that gets lost is repeated twice a second, however often the peer asks")
  void lostParts() {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeInPartition(cluster, 2);
      cluster.heal();
      cluster.cut("athens", "cyrene");
      cluster.runFor(A_WHILE);
      assertThat(sizesSentTo(cluster, "cyrene")).containsExactly(1, 1);
      cluster.heal();
      cluster.runFor(A_WHILE);
      assertConverged(cluster, 2);
    }
  }

  /** Only athens has the rabbit, which replaces byzantium's bear. Its first part reaches cyrene. */
  private void beginTransferThatSkipsTheBear(Cluster cluster) {
    cluster.start(this::node, "athens", "byzantium", "cyrene");
    cluster.network().latency(Duration.ofMillis(10), Duration.ofMillis(10));
    cluster.isolate("cyrene");
    cluster.tell("alice", "athens", new Write("toy", "bear", Context.NONE));
    cluster.runFor(A_WHILE);
    cluster.isolate("byzantium");
    Context seen = new Context(cluster.state("athens", State.class).known(), HybridTime.ZERO);
    for (int i = 0; i < 24; i++) {
      cluster.tell("alice", "athens", new Write("key" + i, TENTH, Context.NONE));
    }
    cluster.runFor(A_WHILE);
    cluster.tell("alice", "athens", new Write("toy", "rabbit", seen));
    cluster.runFor(A_WHILE);
    cluster.heal();
    cluster.isolate("byzantium");
    cluster.runUntil(() -> !sizesSentTo(cluster, "cyrene").isEmpty(), A_WHILE);
    cluster.runFor(Duration.ofMillis(15));
  }

  @Test
  @DisplayName("No part counts before the last one, so the others agree if its sender is lost")
  void senderIsLost() {
    try (Cluster cluster = Cluster.simulated(1)) {
      beginTransferThatSkipsTheBear(cluster);
      cluster.crash("athens");
      cluster.heal();
      cluster.runFor(A_WHILE);

      assertThat(dots(cluster, "cyrene")).hasSize(1).isEqualTo(dots(cluster, "byzantium"));
    }
  }

  @Test
  @DisplayName("A sender that has lost its disk does not complete the transfer that it began")
  void senderIsWiped() {
    try (Cluster cluster = Cluster.simulated(1)) {
      beginTransferThatSkipsTheBear(cluster);
      cluster.crash("athens");
      cluster.loseDisk("athens");
      cluster.restart("athens");
      VersionVector reached = VersionVector.EMPTY.with(new Dot("athens/1", 10));
      cluster.tell("athens", "cyrene", new Update(reached, List.of(), reached));
      cluster.runFor(A_WHILE);
      cluster.heal();
      cluster.runFor(A_WHILE);

      assertThat(dots(cluster, "cyrene")).hasSize(1).isEqualTo(dots(cluster, "byzantium"));
    }
  }

  @Test
  @DisplayName("A peer is spared the replaced writes")
  void replacedWrites() {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeThreeRounds(cluster, this::node);
      assertThat(sizesSentTo(cluster, "cyrene")).containsExactly(9, 6);
      assertConverged(cluster, 15);
    }
  }

  @Test
  @DisplayName("A peer that applies each part at once, as release 1.6.0 does, catches up too")
  void olderPeer() {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeThreeRounds(
          cluster, () -> new ActiveActiveNode(new ConflictStrategy.Siblings(), Duration.ofDays(1)) {
            @Override
            protected Handlers handlers() {
              return super.handlers().replace(Update.class, (peer, update) -> {
                if (!known().contains(update.known())) {
                  acceptUpdate(update);
                }
              });
            }
          });
      assertConverged(cluster, 15);
    }
  }

  private static void writeThreeRounds(Cluster cluster, Supplier<ActiveActiveNode> nodes) {
    cluster.start(nodes, "athens", "cyrene");
    cluster.partition("athens", "cyrene");
    for (int round = 0; round < 3; round++) {
      Context seen = new Context(cluster.state("athens", State.class).known(), HybridTime.ZERO);
      for (int key = 0; key < 15; key++) {
        cluster.tell("alice", "athens", new Write("key" + key, TENTH, seen));
      }
      cluster.runFor(A_WHILE);
    }
    cluster.heal();
    cluster.runFor(A_WHILE);
  }

  @Test
  @DisplayName("A backup, which asks only once, gets all versions in one answer")
  void outsider() {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeInPartition(cluster, 3);
      cluster.tell("backup", "athens", new ActiveActiveMessage.Sync(VersionVector.EMPTY));
      cluster.runFor(A_WHILE);
      assertThat(sizesSentTo(cluster, "backup")).containsExactly(3);
    }
  }

  private static List<Dot> dots(Cluster cluster, String node) {
    return cluster.state(node, State.class).versions().values().stream()
        .flatMap(List::stream)
        .map(Version::dot)
        .toList();
  }

  private static List<Integer> sizesSentTo(Cluster cluster, String receiver) {
    List<Integer> sizes = new ArrayList<>();
    for (TraceEvent event : cluster.trace().events()) {
      if (event instanceof TraceEvent.Sent sent
          && sent.to().equals(receiver)
          && sent.message() instanceof Update update
          && !update.versions().isEmpty()) {
        sizes.add(update.versions().size() - (CatchUp.goalOf(update).isPresent() ? 1 : 0));
      }
    }
    return sizes;
  }
}
