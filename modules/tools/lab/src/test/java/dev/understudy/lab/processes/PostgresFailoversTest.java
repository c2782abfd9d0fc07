package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.Screen;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.postgres.PostgresDrill.Report;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The drills themselves are tested where they are. */
class PostgresFailoversTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @DisplayName("What a real database cannot do is refused before anything is started")
  @CsvSource({
    "drill --failovers 3, add --postgres",
    "drill --postgres --failovers 0, give 1 to 1000",
    "drill --postgres --mode quorum, give --mode async or --mode sync",
    "drill --postgres --rto 1s, --rto has no effect with --postgres",
    "drill --processes --rpo 0, --rpo has no effect with --processes",
    "drill --postgres --seed 1, leave out --seeds",
  })
  void refuses(String line, String advice) {
    var result = new CommandLineOnTrial(folder).call(line.split(" "));
    assertThat(result.status()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(result.err()).contains(advice);
  }

  @ParameterizedTest
  @DisplayName("A broken promise fails the drill in either mode, in words and in JSON")
  @EnumSource(names = {"ASYNC", "SYNC"})
  void doesNotHold(Mode mode) {
    Screen screen = new Screen();
    PostgresFailovers drill = new PostgresFailovers(
        screen.console(), new Interruption(screen.console()), new PostgresFailovers.Options());
    Report report = new Report(List.of(Duration.ofSeconds(2)), 9, 1, List.of("O1 two primaries"));

    assertThat(drill.answer("17", mode, Failure.PAUSE, report, false))
        .isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(screen.out()).contains("DOES NOT HOLD: O1 two primaries").doesNotContain("holds");
    assertThat(drill.answer("17", mode, Failure.PAUSE, report, true)).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(screen.out()).contains("\"violations\":[\"O1 two primaries\"]");
  }
}
