package dev.understudy.blueprint;

import static dev.understudy.blueprint.ActiveActiveScenarioTest.SETTLE;
import static dev.understudy.blueprint.ActiveActiveScenarioTest.UNION;
import static dev.understudy.blueprint.ActiveActiveScenarioTest.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.activeactive.ConflictStrategy.Siblings;
import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Link;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.election.BullyNode;
import dev.understudy.replication.Mode;
import dev.understudy.storage.SimulatedDisk;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ActiveBackupScenarioTest {
  private static final Blueprint LED =
      Blueprint.of(Mode.QUORUM, () -> new BullyNode(Duration.ofMillis(500)));

  private final BackupTarget vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
  private final BlueprintBackups backups = BlueprintBackups.of("shop", vault, new SettableClock());

  private Cluster restore(Blueprint design) {
    return design.restoring(Restore.from(vault)).start(Cluster.simulated(2), "a", "b", "c");
  }

  private Outcome<String> restored(Blueprint design, String key) {
    try (Cluster cluster = restore(design)) {
      return cluster.await(cluster.client("reader").get(key));
    }
  }

  private static void writeApart(Cluster cluster, String atA, String atB) {
    cluster.partition("a", "b", "c");
    cluster.await(cluster.join("alice", new Client("a")).put("cart", atA));
    cluster.await(cluster.join("bob", new Client("b")).put("cart", atB));
  }

  @Test
  @DisplayName("A backup merges the members that answer, and says later who was missing")
  void origin() {
    try (Cluster cluster = start(UNION)) {
      Link empty = backups.full(cluster);
      writeApart(cluster, "<tea>", "<jam>");
      Link whole = backups.full(cluster);
      assertThat(restored(LED, "cart")).isEqualTo(Outcome.ok("<jam><tea>"));
      cluster.isolate("a");
      Link part = backups.full(cluster);
      assertThat(restored(LED, "cart")).isEqualTo(Outcome.ok("<jam>"));
      assertThat(List.of(empty, whole, part))
          .map(link -> backups.origin(link).orElseThrow().toString())
          .containsExactly(
              "Origin[members=[a, b, c], missing=[], writes={}]",
              "Origin[members=[a, b, c], missing=[], writes={a/1=1, b/1=1}]",
              "Origin[members=[b, c], missing=[a], writes={b/1=1}]");
      List<String> files = vault.list();
      cluster.members().forEach(cluster::crash);
      assertThatThrownBy(() -> backups.full(cluster)).hasMessageContaining("no backup was made");
      assertThat(vault.list()).isEqualTo(files);
    }
  }

  @Test
  @DisplayName("Siblings are restored as siblings, merged, or refused")
  void siblings() {
    try (Cluster cluster = start(new Siblings())) {
      writeApart(cluster, "<t | a>", "<jam>");
      backups.full(cluster);
    }
    try (Cluster cluster = restore(Blueprint.activeActive(new Siblings()))) {
      cluster.await(cluster.client("alice").append("cart", "<egg>"));
      assertThat(cluster.await(cluster.client("alice").get("cart")))
          .isEqualTo(Outcome.ok("siblings(<t \\| a><egg> | <jam>)"));
    }
    assertThat(restored(Blueprint.activeActive(UNION), "cart"))
        .isEqualTo(Outcome.ok("<jam><t | a>"));
    for (Blueprint design : List.of(LED, Blueprint.activeActive(LastWriterWins.BY_HYBRID_CLOCK))) {
      assertThatThrownBy(() -> design.restoring(Restore.from(vault)))
          .isInstanceOf(RefusedBackupException.class)
          .hasMessageContaining("'cart' has 2 siblings");
    }
  }

  @ParameterizedTest
  @MethodSource("dev.understudy.blueprint.ActiveActiveScenarioTest#strategies")
  @DisplayName("If all members lose their disks, they begin with their backup again")
  void allDisksLost(ConflictStrategy conflicts) {
    try (Cluster cluster = LED.start(Cluster.simulated(1), "a")) {
      cluster.await(cluster.client("alice").put("toy", "bear"));
      backups.full(cluster);
    }
    try (Cluster cluster = restore(Blueprint.activeActive(conflicts))) {
      backups.takeOver(cluster);
      cluster.members().forEach(cluster::crash);
      cluster.members().forEach(cluster::loseDisk);
      cluster.restart("a");
      assertThatThrownBy(() -> backups.full(cluster)).hasMessageContaining("start all members");
      cluster.crash("a");
      cluster.members().forEach(cluster::restart);
      assertThat(cluster.await(cluster.client("bob").get("toy"))).isEqualTo(Outcome.ok("bear"));
      backups.full(cluster);
    }
    assertThat(restored(LED, "toy")).isEqualTo(Outcome.ok("bear"));
  }

  @ParameterizedTest
  @MethodSource("dev.understudy.blueprint.ActiveActiveScenarioTest#strategies")
  @DisplayName("A restored key stays deleted through restarts, a lost disk and the next backup")
  void noResurrection(ConflictStrategy conflicts) {
    try (Cluster cluster = LED.start(Cluster.simulated(1), "a", "b", "c")) {
      cluster.await(cluster.client("alice").put("toy", "bear"));
      cluster.await(cluster.client("alice").put("odd", "siblings(a | b)"));
      assertThat(backups.origin(backups.full(cluster))).isEmpty();
    }
    try (Cluster cluster = restore(Blueprint.activeActive(conflicts))) {
      Client alice = cluster.join("alice", new Client("a"));
      assertThat(cluster.await(ActiveActiveScenarioTest.replace(alice, "toy", null)))
          .isEqualTo(Outcome.ok("bear"));
      cluster.runFor(SETTLE);
      cluster.partition("a", "b c");
      cluster.members().forEach(cluster::crash);
      cluster.loseDisk("a");
      cluster.members().forEach(cluster::restart);
      assertThat(cluster.read(ActiveReplica.class, ActiveReplica::data).values())
          .noneMatch(data -> data.containsKey("toy"));
      cluster.heal();
      cluster.runFor(SETTLE);
      assertThat(cluster.read("a", ActiveReplica.class, ActiveReplica::data))
          .containsOnlyKeys("odd");
      backups.takeOver(cluster);
    }
    assertThat(restored(LED, "toy")).isEqualTo(Outcome.ok(null));
    assertThat(restored(LED, "odd")).isEqualTo(Outcome.ok("siblings(a | b)"));
  }
}
