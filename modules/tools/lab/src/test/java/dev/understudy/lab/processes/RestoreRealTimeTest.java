package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.ForgedLink;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintBackups;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ConnectionRefused;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.election.BullyNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores of a blueprint. Each join stands for a process, with its own port and folder. */
@Tag("real-time")
@Tag("thorough")
@Timeout(600)
class RestoreRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Blueprint LED = Blueprint.of(
          Mode.QUORUM, () -> new BullyNode(Duration.ofSeconds(1)))
      .withTimeout(Duration.ofSeconds(3));
  private static final Blueprint ACTIVE = Blueprint.activeActive(new ConflictStrategy.Siblings());

  private final BackupTarget vault = DirectoryTarget.inMemory();
  private final BlueprintBackups backups = BlueprintBackups.of("shop", vault, Clock.systemUTC());
  private Class<?> protocol = ReplicationMessage.class;

  @TempDir
  private Path data;

  private Cluster join(String name, ClusterFile list, String folder) {
    return DistributedCluster.join(
        JoinOptions.member(name, list, data.resolve(folder).resolve(name), protocol));
  }

  private static ClusterFile listOf(String... names) {
    return ClusterFile.local("shop", Duration.ofSeconds(10), List.of(names), 1);
  }

  private static <T> T await(Cluster cluster, Future<T> future) {
    cluster.runUntil(future::isComplete, LIMIT);
    return cluster.await(future);
  }

  private static Outcome<String> append(Cluster athens, String word) {
    Client alice = athens.join("athens/alice", Client.concurrent(LIMIT, 0));
    return await(athens, alice.append("text", word));
  }

  /** Two backups of the design, with "1" and with "12". */
  private List<Blueprint> restoring(boolean hasLeader) {
    Blueprint design = hasLeader ? LED : ACTIVE;
    protocol = hasLeader ? ReplicationMessage.class : ActiveActiveMessage.class;
    try (Cluster old = design.start(Cluster.simulated(1), "x")) {
      old.await(old.client("bob").append("text", "1"));
      backups.full(old);
      Blueprint older = design.restoring(Restore.from(vault));
      old.await(old.client("bob").append("text", "2"));
      backups.full(old);
      return List.of(older, design.restoring(Restore.from(vault)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A process keeps its writes with the backup of its folder, and refuses another")
  void usedFolder(boolean hasLeader) {
    List<Blueprint> designs = restoring(hasLeader);
    ClusterFile list = listOf("athens");
    try (Cluster athens = designs.get(0).start(join("athens", list, "used"), "athens")) {
      assertThat(append(athens, "3")).isEqualTo(Outcome.ok("1"));
    }
    try (Cluster athens = join("athens", list, "used")) {
      assertThatThrownBy(() -> designs.get(1).start(athens, "athens"))
          .hasMessageContainingAll("000001-full", "start without restoring");
    }
    try (Cluster athens = designs.get(0).start(join("athens", list, "used"), "athens")) {
      assertThat(append(athens, "4")).isEqualTo(Outcome.ok("13"));
    }
    try (Cluster athens = designs.get(1).start(join("athens", list, "empty"), "athens")) {
      assertThat(append(athens, "5")).isEqualTo(Outcome.ok("12"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("Processes with different backups stop, and the error names both")
  void differentBackups(boolean hasLeader) {
    List<Blueprint> designs = restoring(hasLeader);
    ClusterFile list = listOf("athens", "cyrene");
    try (Cluster athens = join("athens", list, "both");
        Cluster cyrene = join("cyrene", list, "both")) {
      designs.get(0).start(athens, "athens");
      designs.get(1).start(cyrene, "cyrene");
      athens.runUntil(() -> athens.failure("athens").isPresent(), LIMIT);
      assertThat(athens.failure("athens").orElseThrow())
          .hasMessageContainingAll(
              "'athens' began with the backup 000001-full", "'cyrene' with the backup 00000");
    }
  }

  /** Repeats one write, as a client does that gets no answer. */
  private static final class Retrier extends Node {
    final Queue<String> results = new ConcurrentLinkedQueue<>();

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Done.class, (member, done) -> results.add(done.result()))
          .answers(NotLeader.class, ConnectionRefused.class);
    }

    @Override
    protected void onStart() {
      sendInSession("athens", new Request(sessionName(), 1, new Command.Append("text", "2")));
      setTimer("retry", Duration.ofMillis(100), this::onStart);
    }
  }

  @Test
  @DisplayName(
      "A client in another process retries across a restore, and its write is applied once")
  void retry() {
    ClusterFile list = listOf("athens");
    try (Cluster shop = DistributedCluster.join(JoinOptions.client("client-1", list, protocol))) {
      Retrier client = new Retrier();
      try (Cluster athens = LED.start(join("athens", list, "lost"), "athens")) {
        assertThat(append(athens, "1").isOk()).isTrue();
        backups.full(athens);
        shop.join("client-1", client);
        athens.runUntil(() -> !client.results.isEmpty(), LIMIT);
        backups.log(athens);
      }
      Blueprint restored = LED.restoring(Restore.from(vault));
      try (Cluster athens = restored.start(join("athens", list, "new"), "athens")) {
        athens.runUntil(
            () -> athens.state("athens", LogReplica.State.class).log().stream()
                .anyMatch(
                    it -> it.request() != null && it.request().client().startsWith("client-1")),
            LIMIT);
        assertThat(append(athens, "3")).isEqualTo(Outcome.ok("12"));
        assertThat(client.results).containsOnly("1");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "A vault belongs to the processes that made its newest link, also one of release 2.0.0")
  void owner(boolean hasLeader) {
    protocol = hasLeader ? ReplicationMessage.class : ActiveActiveMessage.class;
    Blueprint design = hasLeader ? LED : ACTIVE;
    try (Cluster first = design.start(join("athens", listOf("athens"), "first"), "athens")) {
      assertThat(append(first, "1").isOk()).isTrue();
      ForgedLink.withoutOwner(vault, backups.full(first).id());
    }
    Blueprint restoring = design.restoring(Restore.from(vault));
    try (Cluster first = design.start(join("athens", listOf("athens"), "first"), "athens");
        Cluster copy = restoring.start(join("athens", listOf("athens"), "copy"), "athens")) {
      assertThat(append(first, "2").isOk()).isTrue();
      assertThat(append(copy, "x").isOk()).isTrue();
      assertThatThrownBy(() -> backups.full(copy)).hasMessageContaining("takeOver");
      backups.full(first);
      assertThatThrownBy(() -> backups.full(copy)).hasMessageContaining("takeOver");
      backups.takeOver(copy);
      assertThatThrownBy(() -> backups.full(first)).hasMessageContaining("takeOver");
    }
    try (Cluster copy = design.start(join("athens", listOf("athens"), "copy"), "athens")) {
      assertThat(append(copy, "y")).isEqualTo(Outcome.ok("1x"));
      backups.full(copy);
    }
  }

  @Test
  @DisplayName("A process without a leader makes a full backup, and says why it archives no log")
  void withoutLeader() {
    protocol = ActiveActiveMessage.class;
    try (Cluster athens = ACTIVE.start(join("athens", listOf("athens"), "one"), "athens")) {
      assertThat(append(athens, "1").isOk()).isTrue();
      assertThatThrownBy(() -> backups.log(athens)).hasMessageContaining("no single order");
      assertThat(backups.origin(backups.full(athens)).orElseThrow().members())
          .containsExactly("athens");
    }
  }
}
