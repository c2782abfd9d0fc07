package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.internal.KeyCommands;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.election.BullyNode;
import dev.understudy.quorum.Keeper;
import dev.understudy.quorum.Rules;
import dev.understudy.quorum.lesson.QuorumNode;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One rule for the length of a write holds for all our key-value nodes. */
class LongWritesTest {
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  static Stream<Named<Supplier<Node>>> nodes() {
    return Stream.of(
        Named.of("LogReplica", () -> new LogReplica(Mode.QUORUM)),
        Named.of("Replica", () -> new Replica(Mode.QUORUM)),
        Named.of("RaftNode", () -> new RaftNode(TIMEOUT)),
        Named.of("RaftServer", () -> new RaftServer(new KeyValueMachine())),
        Named.of("QuorumNode", () -> new QuorumNode(2, 2)),
        Named.of("Keeper", () -> new Keeper(Rules.of(3, 2, 2))),
        Named.of("a blueprint", Blueprint.of(Mode.QUORUM, () -> new BullyNode(TIMEOUT))::newMember),
        Named.of(
            "active-active",
            Blueprint.activeActive(ConflictStrategy.LastWriterWins.BY_HYBRID_CLOCK)::newMember));
  }

  @ParameterizedTest
  @MethodSource("nodes")
  @DisplayName("One character too many is refused, and the members go on")
  void refused(Supplier<Node> node) {
    try (Cluster cluster = Cluster.simulated(1).start(node, "a", "b", "c")) {
      Client ann = cluster.client("ann");
      String text = "\1".repeat(KeyCommands.MAX_LENGTH);
      Outcome<String> refusal = Outcome.fail(
          "a key and its value may have 2000000 characters, but these have 2000001: use several keys");
      assertThat(cluster.await(ann.put("k", text))).isEqualTo(refusal);
      assertThat(cluster.await(ann.append("k", text))).isEqualTo(refusal);
      assertThat(cluster.await(ann.delete(text + "k"))).isEqualTo(refusal);
      assertThat(cluster.await(ann.put("k", "bear")).isOk()).isTrue();
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("nodes")
  @DisplayName("The longest write, and a value that appends have made longer, stop no member")
  void longest(Supplier<Node> node) {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.keep(Recorder.Keep.NOTHING);
      Client ann = cluster.start(node, "a", "b", "c").client("ann");
      String text = "\1".repeat(KeyCommands.MAX_LENGTH - 1);
      assertThat(cluster.await(ann.put("k", text)).isOk()).isTrue();
      cluster.await(ann.append("k", text));
      cluster.runFor(Duration.ofSeconds(1));
      cluster.members().forEach(member -> cluster.reboot(member, TIMEOUT));
      cluster.runFor(Duration.ofSeconds(2));
      assertThat(cluster.members()).allMatch(cluster::isRunning);
      assertThat(cluster.await(ann.put("toy", "bear")).isOk()).isTrue();
    }
  }
}
