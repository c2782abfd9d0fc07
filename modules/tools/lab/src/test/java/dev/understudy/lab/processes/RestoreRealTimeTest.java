package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintBackups;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.election.BullyNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.lesson.LogReplica;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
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

  @Test
  @DisplayName(
      "A client in another process retries across a restore, and its write is applied once")
  void retry() {
    ClusterFile list = listOf("athens");
    try (Cluster shop = DistributedCluster.join(JoinOptions.client("client-1", list, protocol))) {
      Future<Outcome<String>> answer;
      try (Cluster athens = LED.start(join("athens", list, "lost"), "athens")) {
        assertThat(append(athens, "1").isOk()).isTrue();
        backups.full(athens);
        athens.cut("athens", "client-1");
        answer = shop.join("client-1", Client.concurrent(LIMIT, 0)).append("text", "2");
        athens.runUntil(
            () -> athens.state("athens", LogReplica.State.class).data().containsValue("12"), LIMIT);
        backups.log(athens);
        assertThat(answer.isComplete()).isFalse();
      }
      Blueprint restored = LED.restoring(Restore.from(vault));
      try (Cluster athens = restored.start(join("athens", list, "new"), "athens")) {
        assertThat(await(shop, answer)).isEqualTo(Outcome.ok("1"));
        assertThat(append(athens, "3")).isEqualTo(Outcome.ok("12"));
      }
    }
  }
}
