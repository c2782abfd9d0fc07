package dev.understudy.benchmarks.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.harness.BareWork.Steps;
import dev.understudy.benchmarks.reports.ModesReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModesReportTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({
    "0.9, 1.1, 1.3, Yes",
    "0.8, 2.1, 3.6, Unclear",
    "1.2, 1.3, 1.4, No",
    "0.5, 0.6, 0.7, No"
  })
  @DisplayName("Two modes differ only if the whole interval of their ratio is beyond 15 %")
  void sameWork(double low, double median, double high, String verdict) {
    assertThat(ModesChecks.sameWork(List.of(row(low, median, high))))
        .contains("? " + verdict + ":");
  }

  @Test
  @DisplayName("A run is compared only with the last full run of its own machine")
  void sameMachine() throws IOException {
    assertThat(checks(Effort.QUICK, "desk", row(1.0))).isEmpty();
    assertThat(checks(Effort.FULL, "desk", row(1.0))).contains("no earlier run");
    assertThat(checks(Effort.FULL, "laptop", row(9.0))).contains("no earlier run");
    assertThat(checks(Effort.FULL, "desk", row(1.0))).contains("times: yes", "quorum: yes");
  }

  @Test
  @DisplayName("Intervals decide whether a run repeats, however near or far the medians are")
  void intervals() throws IOException {
    checks(Effort.FULL, "desk", row(0.9, 1.0, 2.0));
    assertThat(checks(Effort.FULL, "desk", row(1.9, 2.0, 2.01))).contains("times: yes");
    assertThat(checks(Effort.FULL, "desk", row(2.02, 2.03, 2.04)))
        .contains("0 of 1 intervals overlap", "from 2.00 (1.90–2.01) to 2.03 (2.02–2.04)");
  }

  @Test
  @DisplayName(
      "Each write stands next to its bare work, and the report ends with where the time goes")
  void meaning() throws IOException {
    assertThat(printed(300))
        .contains("Replica asynchronous 400 400 1.00 one sync 4.00")
        .contains("Replica quorum 500 500 1.00 two syncs in a row 2.50")
        .contains("it takes 11.8 ms, and the bare work 11.5 ms, which leaves about 300 µs")
        .contains("700 µs by which the two timers", "remaining 800 µs for two syncs")
        .doesNotContain("unreliable", "crdt", "Your store")
        .endsWith("needs only the near follower, and takes 500 µs.");
  }

  @Test
  @DisplayName(
      "Writes that beat the bare work leave no negative rest, and nothing is called a floor")
  void beaten() throws IOException {
    assertThat(printed(-10)).contains("varied too much").doesNotContain("leaves", "floor");
    assertThat(folder.resolve("modes.svg")).content().contains("one sync").doesNotContain("floor");
  }

  @Test
  @DisplayName(
      "A busy machine is named, and its delays are not blamed on the replicas or the timers")
  void disturbed() throws IOException {
    String busyCores = printed(300, row(2000.0), row(100.0));
    String busyDisk = printed(300, row(54.0), row(90.0, 100.0, 190.0));
    assertThat(List.of(busyCores, busyDisk))
        .allSatisfy(
            text -> assertThat(text).contains("unreliable").doesNotContain("leaves", "timers"));
  }

  private String checks(Effort effort, String machine, Row row) throws IOException {
    return String.join(" ", ModesChecks.of(effort, List.of(row), folder, machine));
  }

  /** The report of a run in which each write on disk takes this much longer than its bare work. */
  private String printed(double restMicros) throws IOException {
    return printed(restMicros, row(54.0), row(100.0));
  }

  private String printed(double restMicros, Row handover, Row oneSync) throws IOException {
    Map<Steps, Row> bare = new EnumMap<>(Map.of(
        Steps.ONE_SYNC, oneSync,
        Steps.TWO_SYNCS, row(200.0),
        Steps.ROUND_TRIP, row(10_700.0),
        Steps.SYNCS_AND_TRIP, row(11_500.0)));
    List<Row> rows = new ArrayList<>();
    for (Setting setting : Setting.values()) {
      for (Mode mode : Mode.values()) {
        Steps needs = ModesReport.needs(setting, mode);
        double micros = needs == null ? 23 : bare.get(needs).p50Micros() + restMicros;
        Figure time = Figure.of(List.of(micros));
        Figure overBare = needs == null ? null : time.over(bare.get(needs).p50());
        rows.add(new Row(
            setting,
            "Replica",
            mode,
            micros,
            micros,
            time,
            time,
            time.over(time),
            needs,
            overBare));
      }
    }
    Results results = new Results(folder, Effort.FULL);
    results.add(
        "modes",
        new ModesReport("", false, Machine.here(), 1024, 10, handover, bare, rows, List.of()));
    results.writeAnswer();
    return Files.readString(folder.resolve("answer/text")).replaceAll("\\s+", " ");
  }

  /** A row whose times and whose ratio to a quorum all have these values. */
  private static Row row(Double... forks) {
    Figure all = Figure.of(List.of(forks));
    return new Row(
        Setting.MEMORY,
        "Replica",
        Mode.SEMI_SYNC,
        all.median(),
        all.median(),
        all,
        all,
        all,
        null,
        null);
  }
}
