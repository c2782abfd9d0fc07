package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode.State;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

  @Test
  @DisplayName(
      "A part claims no write that it leaves out, so the others agree if its sender is lost")
  void senderIsLost() {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(this::node, "athens", "byzantium", "cyrene");
      cluster.isolate("cyrene");
      cluster.tell("alice", "athens", new Write("toy", "bear", Context.NONE));
      cluster.runFor(A_WHILE);
      cluster.isolate("byzantium");
      Context seen = new Context(cluster.state("athens", State.class).known(), HybridTime.ZERO);
      for (int i = 0; i < 12; i++) {
        cluster.tell("alice", "athens", new Write("key" + i, TENTH, Context.NONE));
      }
      cluster.runFor(A_WHILE);
      cluster.tell("alice", "athens", new Write("toy", "rabbit", seen));
      cluster.runFor(A_WHILE);
      cluster.heal();
      cluster.isolate("byzantium");
      cluster.runUntil(() -> !dots(cluster, "cyrene").isEmpty(), A_WHILE);
      cluster.crash("athens");
      cluster.heal();
      cluster.runFor(A_WHILE);

      assertThat(dots(cluster, "cyrene")).hasSize(10).isEqualTo(dots(cluster, "byzantium"));
    }
  }

  @ParameterizedTest
  @CsvSource({"x, 15", "日, 9"})
  @DisplayName("A peer is spared the replaced writes, if the current ones surely fit one message")
  void replacedWrites(String letter, int inFirstMessage) {
    try (Cluster cluster = Cluster.simulated(1)) {
      writeInPartition(cluster, 0);
      for (int round = 0; round < 3; round++) {
        Context seen = new Context(cluster.state("athens", State.class).known(), HybridTime.ZERO);
        for (int key = 0; key < 15; key++) {
          cluster.tell("alice", "athens", new Write("key" + key, TENTH.replace("x", letter), seen));
        }
        cluster.runFor(A_WHILE);
      }
      cluster.heal();
      cluster.runFor(A_WHILE);

      assertThat(sizesSentTo(cluster, "cyrene")).startsWith(inFirstMessage);
      assertConverged(cluster, 15);
    }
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
        sizes.add(update.versions().size());
      }
    }
    return sizes;
  }
}
