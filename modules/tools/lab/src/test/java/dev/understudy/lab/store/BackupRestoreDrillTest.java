package dev.understudy.lab.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Exit;
import dev.understudy.recovery.RestoreDrill;
import dev.understudy.recovery.RestoreRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BackupRestoreDrillTest {
  @Test
  @DisplayName("A run with a violation fails the drill, and is named")
  void doesNotHold() {
    Screen screen = new Screen();
    BackupRestoreDrill command = new BackupRestoreDrill(screen.console(), (setting, seed) -> {
      RestoreRun run = RestoreDrill.run(setting, seed);
      return new RestoreRun(
          setting,
          0,
          0,
          run.steps(),
          run.sinceBackup(),
          run.drill().violating("a step is missing"));
    });
    assertThat(new CommandLine(command).execute("--data", "1")).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(screen.out())
        .contains("DOES NOT HOLD: seed 1: a step is missing")
        .doesNotContain("holds");
  }
}
