package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.replication.Mode;
import dev.understudy.storage.SimulatedDisk;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A single member, and its restore into the same cluster. */
class OneServerScenarioTest {
  private final BackupTarget vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
  private final BlueprintBackups backups = BlueprintBackups.of("shop", vault, new SettableClock());
  private final Cluster cluster = Cluster.simulated(1);

  @AfterEach
  void close() {
    cluster.close();
  }

  static Stream<Consumer<Cluster>> starts() {
    return Stream.of(
        cluster -> Blueprint.oneServer().start(cluster, "a"),
        cluster -> cluster.start(Blueprint.oneServer()::newMember, "a"),
        cluster -> Till.keysIn(Mode.QUORUM).fencedBy(FenceKind.values()).start(cluster, "a"));
  }

  @ParameterizedTest
  @MethodSource("starts")
  @DisplayName(
      "A restore brings back the backup, once: later writes last, and a later loss is a loss")
  void restore(Consumer<Cluster> start) {
    start.accept(cluster);
    put("bear");
    backups.full(cluster);
    put("rabbit");
    destroy();
    backups.restore(cluster);
    assertThat(put("fox")).isEqualTo(Outcome.ok("bear"));
    cluster.crash("a");
    cluster.restart("a");
    assertThat(put("owl")).isEqualTo(Outcome.ok("fox"));
    destroy();
    cluster.restart("a");
    assertThat(put("cat")).isEqualTo(Outcome.ok(null));
  }

  @Test
  @DisplayName("A restore never replaces the data of a member that has its disk")
  void keepsData() {
    Blueprint.oneServer().start(cluster, "a");
    backups.full(cluster);
    put("bear");
    assertThatThrownBy(() -> backups.restore(cluster)).hasMessageContaining("still has its data");
    cluster.crash("a");
    assertThatThrownBy(() -> backups.restore(cluster)).hasMessageContaining("still has its data");
    cluster.restart("a");
    assertThat(put("fox")).isEqualTo(Outcome.ok("bear"));
  }

  @Test
  @DisplayName("A restore refuses one of several members, whose log would differ from theirs")
  void severalMembers() {
    Till.keysIn(Mode.QUORUM).start(cluster, "a", "b", "c");
    backups.full(cluster);
    destroy();
    assertThatThrownBy(() -> backups.restore(cluster)).hasMessageContaining("design.restoring");
  }

  @Test
  @DisplayName("Without a backup that fits, the member stays down")
  void unfitBackup() {
    Blueprint.oneServer().replicating(Till::new).start(cluster, "a");
    destroy();
    assertThatThrownBy(() -> backups.restore(cluster)).isInstanceOf(RefusedBackupException.class);
    try (Cluster ofKeys = Blueprint.oneServer().start(Cluster.simulated(2), "x")) {
      ofKeys.await(ofKeys.client("bob").put("toy", "bear"));
      backups.full(ofKeys);
    }
    assertThatThrownBy(() -> backups.restore(cluster)).isInstanceOf(RefusedBackupException.class);
    assertThat(cluster.isRunning("a")).isFalse();
  }

  @Test
  @DisplayName("A design for one server refuses two, which would both lead")
  void twoServers() {
    assertThatThrownBy(() -> Blueprint.oneServer().start(cluster, "a", "b"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("give one name, or use Blueprint.of(mode, election)");
    try (Cluster other = Cluster.simulated(1)) {
      assertThatThrownBy(() -> other.start(Blueprint.oneServer()::newMember, "a", "b"))
          .hasMessageContaining("give one name");
    }
  }

  private Outcome<String> put(String toy) {
    return cluster.await(cluster.client("alice").put("toy", toy));
  }

  private void destroy() {
    cluster.crash("a");
    cluster.loseDisk("a");
  }
}
