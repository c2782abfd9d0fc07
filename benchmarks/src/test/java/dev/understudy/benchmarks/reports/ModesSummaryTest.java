package dev.understudy.benchmarks.reports;

import static dev.understudy.benchmarks.ModesBenchmark.LOG_REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.reports.ModesSummary.Row;
import dev.understudy.benchmarks.statistics.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModesSummaryTest {
  @Test
  @DisplayName("The answer fits one screen, and its files replace none of the full report")
  void oneScreen(@TempDir Path folder) throws IOException {
    Results results = new Results(folder, Effort.FULL);
    results.add("modes-summary", summary(3, false, 13_000));
    results.writeAnswer();

    assertThat(Files.readAllLines(folder.resolve("answer/text")))
        .hasSizeLessThanOrEqualTo(30)
        .allMatch(line -> line.length() <= 100);
    assertThat(folder.toFile().list())
        .containsExactlyInAnyOrder("answer", "modes-summary.json", "modes-summary.txt");
  }

  @Test
  @DisplayName("Each figure has its class, its interval and a bar, and all bars have one scale")
  void bars() {
    assertThat(summary(3, false, 13_000).table().replaceAll(" +", " ").lines())
        .contains(
            " quorum LogReplica 0.0300 (0.0290–0.0310) ▏",
            " quorum LogReplica 3.00 (2.90–3.10) " + "█".repeat(10))
        .endsWith(" synchronous LogReplica 12.0 (11.0–13.0) " + "█".repeat(40))
        .noneMatch(line -> line.contains("Rough") || line.contains("Unreliable"));
  }

  @Test
  @DisplayName("The table of one fork is called rough, and has no intervals")
  void rough() {
    assertThat(summary(1, false, 30_000).table())
        .startsWith("Rough")
        .doesNotContain("–", "Unreliable");
  }

  @Test
  @DisplayName("A slow handover, or a fork that takes twice as long, makes the table unreliable")
  void busy() {
    assertThat(summary(3, true, 13_000).table()).contains("Unreliable");
    assertThat(summary(3, false, 23_000).table()).contains("Unreliable");
  }

  private static ModesSummary summary(int forks, boolean waitedForCores, double slowestFork) {
    List<Row> rows = new ArrayList<>();
    for (String mode : List.of("active-active", "asynchronous", "quorum", "Raft")) {
      rows.add(new Row(Setting.DISK, mode, LOG_REPLICA, Figure.of(List.of(29.0, 30.0, 31.0))));
      rows.add(
          new Row(Setting.DISTANT, mode, LOG_REPLICA, Figure.of(List.of(2900.0, 3000.0, 3100.0))));
    }
    rows.add(
        new Row(Setting.DISK, "synchronous", LOG_REPLICA, Figure.of(List.of(29.0, 30.0, 31.0))));
    rows.add(new Row(
        Setting.DISTANT, "synchronous", LOG_REPLICA, Figure.of(List.of(11e3, 12e3, slowestFork))));
    return new ModesSummary("", Machine.here(), forks, waitedForCores, rows);
  }
}
