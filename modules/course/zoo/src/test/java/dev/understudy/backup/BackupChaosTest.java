package dev.understudy.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.zoo.backup.BackupChaos;
import dev.understudy.zoo.backup.BackupStep;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BackupChaosTest {
  private static final int RUNS = 60;

  @Test
  @Tag("thorough")
  @DisplayName(
      "B1 to B7 hold during random backups, restores, retentions, power failures and damage")
  void randomRuns() {
    Map<BackupChaos.Seen, Integer> seen = new EnumMap<>(BackupChaos.Seen.class);
    for (long seed = 0; seed < RUNS; seed++) {
      try {
        BackupStep.run(seed).forEach(new BackupChaos(new BackupTwin() {}, seen)::step);
      } catch (AssertionError | RuntimeException broken) {
        throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
      }
    }
    assertThat(seen).containsOnlyKeys(BackupChaos.Seen.values());
    assertThat(seen.values()).as("%s", seen).allMatch(times -> times > 5);
  }
}
