package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.ForgedLink;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clusters with one vault. They have the same seed and the same names, and the clock stands still. */
class VaultOwnerScenarioTest {
  private final BackupTarget vault = DirectoryTarget.inMemory();
  private final BlueprintBackups backups = BlueprintBackups.of("diary", vault, new SettableClock());
  private final List<Cluster> clusters = new ArrayList<>();

  private Cluster start(Blueprint design) {
    clusters.add(design.start(Cluster.simulated(1), "a", "b", "c"));
    return clusters.getLast();
  }

  private void assertRefused(Cluster cluster) {
    List<String> before = vault.list();
    assertThatThrownBy(() -> backups.full(cluster))
        .isInstanceOf(RefusedBackupException.class)
        .hasMessageContainingAll("another cluster", "backups.takeOver(cluster)");
    assertThatThrownBy(() -> backups.log(cluster)).isInstanceOf(RefusedBackupException.class);
    assertThat(vault.list()).isEqualTo(before);
  }

  @AfterEach
  void close() {
    clusters.forEach(Cluster::close);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "B9: a restored copy is refused until it takes over, and then every other cluster is")
  void oneOwner(Diary diary) {
    Blueprint design = diary.design(Mode.QUORUM);
    Cluster original = start(design);
    backups.full(original);
    assertRefused(start(design));
    diary.write(original, "1");
    backups.full(original);
    Cluster trial = start(design.restoring(Restore.from(vault)));
    Cluster successor = start(design.restoring(Restore.from(vault)));
    BlueprintBackups.of("diary", DirectoryTarget.inMemory(), new SettableClock())
        .full(trial);
    assertRefused(successor);
    backups.takeOver(successor);
    assertRefused(original);
    assertRefused(trial);
    diary.write(successor, "2");
    backups.full(successor);
    assertThat(diary.at(Restore.from(vault))).isEqualTo("12");
  }

  @Test
  @DisplayName("B9: a link of release 2.0.0 belongs to the cluster whose log continues it")
  void unnamed() {
    Diary diary = Diary.KEYS;
    Cluster original = start(diary.design(Mode.QUORUM));
    diary.write(original, "1");
    ForgedLink.withoutOwner(vault, backups.full(original).id());
    Cluster copy = start(diary.design(Mode.QUORUM).restoring(Restore.from(vault)));
    assertRefused(copy);
    diary.write(original, "2");
    backups.log(original);
    assertRefused(copy);
    assertThat(backups.full(original).manifest().owner()).isNotEmpty();
    assertThat(diary.at(Restore.from(vault))).isEqualTo("12");
  }
}
