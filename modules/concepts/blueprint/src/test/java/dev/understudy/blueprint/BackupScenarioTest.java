package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Link;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.replication.Mode;
import dev.understudy.storage.SimulatedDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BackupScenarioTest {
  private final BackupTarget vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
  private final BlueprintBackups backups = BlueprintBackups.of("shop", vault, new SettableClock());
  private final Stage stage = new Stage(Stage.design(Mode.QUORUM), 1);

  @BeforeEach
  void write() {
    stage.elect("a");
    assertThat(stage
            .cluster
            .await(stage.cluster.client("alice").put("toy", "bear"))
            .isOk())
        .isTrue();
  }

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  @DisplayName("Every design can begin with a backup, and keeps later writes through a restart")
  void intoAnyDesign() {
    backups.full(stage.cluster);
    assertThat(Combination.all()).allSatisfy(design -> {
      Blueprint restored = design.blueprint().restoring(Restore.from(vault));
      try (Cluster cluster = restored.start(Cluster.simulated(2), "x", "y", "z")) {
        assertThat(cluster.await(cluster.client("alice").put("toy", "fox")))
            .isEqualTo(Outcome.ok("bear"));
        cluster.members().forEach(cluster::crash);
        cluster.members().forEach(cluster::restart);
        assertThat(cluster.await(cluster.client("alice").get("toy"))).isEqualTo(Outcome.ok("fox"));
      }
    });
  }

  @Test
  @DisplayName("A backup is not taken from a leader that has been replaced without knowing it")
  void staleLeader() {
    Link before = backups.full(stage.cluster);
    stage.cluster.partition("a", "b c");
    stage.elect("b");
    assertThat(stage.putsAt("b", "fox")).isTrue();
    backups.full(stage.cluster);
    assertHas(Restore.from(vault), "fox");
    assertHas(Restore.from(vault).toLink(before.id()), "bear");
  }

  @Test
  @DisplayName("A backup just after a restart waits until the log has been applied")
  void afterRestart() {
    stage.cluster.members().forEach(stage.cluster::crash);
    stage.cluster.members().forEach(stage.cluster::restart);
    stage.tell("c", "leader");
    backups.full(stage.cluster);
    assertHas(Restore.from(vault), "bear");
  }

  @Test
  @DisplayName("The latest backup is that of a restored cluster, although its log is shorter")
  void goesOn() {
    for (int i = 0; i < 10; i++) {
      backups.full(stage.cluster);
    }
    try (Stage next = new Stage(Stage.design(Mode.SYNC).restoring(Restore.from(vault)), 1)) {
      next.elect("a");
      assertThat(next.putsAt("a", "owl")).isTrue();
      backups.takeOver(next.cluster);
    }
    assertHas(Restore.from(vault), "owl");
  }

  @Test
  @DisplayName(
      "The time of a backup is restored, but none between two that a foreign clock has dated")
  void toATime() {
    SettableClock clock = new SettableClock();
    Instant first = clock.instant();
    for (String toy : List.of("fox", "owl", "elk")) {
      assertThat(stage.putsAt("a", toy)).isTrue();
      BlueprintBackups.of("shop", vault, clock).full(stage.cluster);
      clock.forward(Duration.ofHours(1));
    }
    assertHas(Restore.from(vault).toTime(first), "fox");
    assertHas(Restore.from(vault).toTime(first.plus(Duration.ofHours(1))), "owl");
    Restore between = Restore.from(vault).toTime(first.plus(Duration.ofMinutes(90)));
    assertThatThrownBy(() -> Stage.design(Mode.SYNC).restoring(between))
        .hasMessageContainingAll("backups.before(", "clockOf");
    assertHas(Restore.from(vault).toLink("000003-full"), "owl");
  }

  @Test
  @DisplayName("Of backups with the same date, a restore to that time takes the newest")
  void sameTime() {
    for (int i = 0; i < 3; i++) {
      backups.full(stage.cluster);
    }
    try (Stage next = new Stage(Stage.design(Mode.SYNC).restoring(Restore.from(vault)), 1)) {
      next.elect("a");
      assertThat(next.putsAt("a", "owl")).isTrue();
      backups.takeOver(next.cluster);
    }
    assertHas(Restore.from(vault).toTime(new SettableClock().instant()), "owl");
  }

  @Test
  @DisplayName("Without a quorum a backup fails, and leaves nothing to restore")
  void noQuorum() {
    stage.cluster.partition("a", "b c");
    assertThatThrownBy(() -> backups.full(stage.cluster))
        .hasMessageContaining("no backup was made");
    assertThat(vault.list()).isEmpty();
    assertThatThrownBy(() -> Stage.design(Mode.SYNC).restoring(Restore.from(vault)))
        .isInstanceOf(RefusedBackupException.class);
  }

  @Test
  @DisplayName("A vault refuses the backup of another database")
  void otherDatabase() {
    backups.full(stage.cluster);
    assertThatThrownBy(
            () -> BlueprintBackups.of("bank", vault, new SettableClock()).full(stage.cluster))
        .hasMessageContaining("a target of its own");
  }

  private static void assertHas(Restore backup, String toy) {
    try (Stage restored = new Stage(Stage.design(Mode.SYNC).restoring(backup), 1)) {
      restored.elect("a");
      assertThat(restored.readsAt("a", toy)).isTrue();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A value that appends have made larger than a journal's record is restored")
  void largeValue() {
    String half = "\1".repeat(999_995) + Character.toString(0x1F9F8) + "\1".repeat(500_000);
    stage.cluster.limitMessages(10_000_000);
    for (int i = 0; i < 2; i++) {
      stage.cluster.await(stage.cluster.client("alice").append("toy", half));
    }
    backups.full(stage.cluster);
    assertHas(Restore.from(vault), "bear" + half + half);
  }
}
