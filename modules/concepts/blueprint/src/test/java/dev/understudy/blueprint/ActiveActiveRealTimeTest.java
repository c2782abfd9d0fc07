package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.storage.SimulatedDisk;
import java.time.Clock;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ActiveActiveRealTimeTest {
  @Test
  @DisplayName(
      "On event loops, a cart from both sides of a partition survives a restore and a crash")
  void cart() {
    BackupTarget vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
    Blueprint design = Blueprint.activeActive(ActiveActiveScenarioTest.UNION);
    try (Cluster cluster = design.start(Cluster.local(), "a", "b")) {
      cluster.partition("a", "b");
      cluster.await(cluster.join("alice", new Client("a")).append("cart", "<tea>"));
      cluster.await(cluster.join("bob", new Client("b")).append("cart", "<jam>"));
      BlueprintBackups backups = BlueprintBackups.of("shop", vault, Clock.systemUTC());
      backups.full(cluster);
      assertThat(backups.origin(backups.full(cluster)).orElseThrow().missing()).isEmpty();
    }
    try (Cluster cluster = design.restoring(Restore.from(vault)).start(Cluster.local(), "x", "y")) {
      Client alice = cluster.client("alice");
      assertThat(cluster.await(alice.put("toy", "bear")).isOk()).isTrue();
      cluster.crash("x");
      assertThat(cluster.await(alice.append("cart", "<egg>"))).isEqualTo(Outcome.ok("<jam><tea>"));
    }
  }
}
