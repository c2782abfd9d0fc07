package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintBackups;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.election.BullyNode;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A state machine on a blueprint. Each join stands for a process, with its own port and folder. */
@Tag("real-time")
@Tag("thorough")
@Timeout(600)
class OwnStateRealTimeTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Blueprint KEYS =
      Blueprint.of(Mode.QUORUM, () -> new BullyNode(TIMEOUT)).withTimeout(Duration.ofSeconds(3));
  private static final Blueprint SUMS = KEYS.replicating(Sum::new);

  static final class Sum implements StateMachine<Long, Long, Long> {
    private long sum;

    @Override
    public Long apply(Long more) {
      sum += more;
      return sum;
    }

    @Override
    public Long snapshot() {
      return sum;
    }

    @Override
    public void restore(Long state) {
      sum = state;
    }
  }

  static final class Echo implements StateMachine<String, String, Long> {
    @Override
    public String apply(String word) {
      return word;
    }

    @Override
    public Long snapshot() {
      return 0L;
    }

    @Override
    public void restore(Long state) {}
  }

  private final BackupTarget vault = DirectoryTarget.inMemory();
  private final BlueprintBackups backups = BlueprintBackups.of("sums", vault, Clock.systemUTC());

  @TempDir
  private Path data;

  private static ClusterFile listOf(String... names) {
    return ClusterFile.local("sums", Duration.ofSeconds(10), List.of(names), 0);
  }

  private Cluster join(String name, ClusterFile list) {
    return DistributedCluster.join(
        JoinOptions.member(name, list, data.resolve(name), ReplicationMessage.class));
  }

  private static Client clientIn(Cluster athens) {
    return athens.join("athens/alice", Client.concurrent(LIMIT, 0));
  }

  private static long add(Cluster athens, long more) {
    var sum = RaftClient.of(Sum.class, clientIn(athens)).submit(more);
    athens.runUntil(sum::isComplete, LIMIT);
    return athens.await(sum);
  }

  private void assertRefuses(Blueprint design, ClusterFile list, String reason) {
    try (Cluster athens = join("athens", list)) {
      assertThatThrownBy(() -> design.start(athens, "athens")).hasMessageContaining(reason);
    }
  }

  @Test
  @DisplayName(
      "Processes begin with a backup and make further ones, and their folders fit only these types")
  void ofMachine() {
    BackupTarget seed = DirectoryTarget.inMemory();
    try (Cluster first = SUMS.start(Cluster.simulated(1), "athens")) {
      add(first, 5);
      BlueprintBackups.of("sums", seed, Clock.systemUTC()).full(first);
    }
    ClusterFile list = listOf("athens", "cyrene");
    assertThat(addInBoth(SUMS.restoring(Restore.from(seed)), list, 7)).isEqualTo(12);
    assertRefuses(KEYS, list, "has the state of " + Sum.class.getName());
    assertRefuses(KEYS.replicating(Echo::new), list, "other types");
    assertThat(addInBoth(SUMS, list, 1)).isEqualTo(13);
    try (Cluster last = SUMS.restoring(Restore.from(vault)).start(Cluster.simulated(1), "athens")) {
      assertThat(add(last, 0)).isEqualTo(13);
    }
  }

  /** On a busy machine, a backup may meet a failover. */
  private boolean isBackedUp(Cluster cluster) {
    try {
      backups.full(cluster);
      return true;
    } catch (IllegalStateException failover) {
      assertThat(failover).hasMessageContaining("try again");
      return false;
    }
  }

  private long addInBoth(Blueprint design, ClusterFile list, long more) {
    try (Cluster athens = join("athens", list);
        Cluster cyrene = join("cyrene", list)) {
      design.start(cyrene, "cyrene");
      long sum = add(design.start(athens, "athens"), more);
      athens.runUntil(() -> isBackedUp(athens), LIMIT);
      return sum;
    }
  }

  @Test
  @DisplayName("A folder of keys and values is refused by a machine, and keeps them")
  void ofKeys() {
    ClusterFile list = listOf("athens");
    try (Cluster athens = KEYS.start(join("athens", list), "athens")) {
      athens.runUntil(() -> !athens.leaders().isEmpty(), LIMIT);
      assertThat(athens.await(clientIn(athens).put("toy", "bear")).isOk()).isTrue();
    }
    assertRefuses(SUMS, list, "has keys and values");
    try (Cluster athens = KEYS.start(join("athens", list), "athens")) {
      athens.runUntil(() -> !athens.leaders().isEmpty(), LIMIT);
      assertThat(athens.await(clientIn(athens).get("toy"))).hasToString("ok(bear)");
    }
  }
}
