package dev.understudy.benchmarks.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.ModesBenchmark;
import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.ModesBenchmark.Subject;
import dev.understudy.benchmarks.harness.BareWork.Steps;
import dev.understudy.benchmarks.harness.FairFloor.Syncs;
import dev.understudy.benchmarks.reports.ModesReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  private double largeMicros; // what Replica's code takes beyond that of the others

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
  @DisplayName("A write's time is divided into the bare work, the sharing and our code")
  void meaning() throws IOException {
    assertThat(printed(130))
        .contains("Replica asynchronous 400 400 1.00 one sync 4.00")
        .contains("Replica quorum 500 500 1.00 two syncs in a row 2.50")
        .contains("Replica asynchronous leader; followers sync later 1.48 100 170 130")
        .contains("Replica quorum leader, then one follower 1.35 200 170 130")
        .contains("of its 400 µs, the bare work takes 100 µs, sharing the disk and the cores 170")
        .contains("and our code 130 µs", "it takes 11.8 ms, and the bare work 11.5 ms.")
        .contains("700 µs by which the two timers", "remaining 800 µs for two syncs")
        .contains("needs only the near follower, and takes 500 µs.")
        .doesNotContain("unreliable", "crdt", "Your store");
    assertThat(folder.resolve("modes.svg"))
        .content()
        .contains("one sync", "its fair floor")
        .doesNotContain("Unreliable");
  }

  @Test
  @DisplayName("Parallel sync and last writer wins wait for one sync, and say what they pay for it")
  void fasterModes() throws IOException {
    assertThat(printed(130))
        .contains("Replica quorum, parallel sync 400 400 1.00 one sync 4.00")
        .contains("ActiveActiveNode last writer wins 260 260 1.00 one sync 2.60")
        .contains("ActiveActiveNode last writer wins one thread syncs alone 2.00 100 30.0 130")
        .contains("a quorum write takes 400 µs instead of 500 µs. It pays at a restart")
        .contains("260 µs on disk, and 400 µs with a distant peer. It pays with its data");
  }

  @Test
  @DisplayName(
      "Raft is measured against the floor and the quorum that sync in parallel, as it does")
  void consensus() throws IOException {
    assertThat(printed(130))
        .contains("RaftServer consensus 400 400 1.00 one sync 4.00")
        .contains("RaftServer consensus leader and one follower at once 1.48 100 170 130")
        .contains("Its write takes 400 µs, which is 1.00 times as long.");
  }

  @Test
  @DisplayName(
      "The explanations have the figures of LogReplica, and name Replica where it is meant")
  void explainsTheLesson() throws IOException {
    largeMicros = 50;
    assertThat(printed(130))
        .contains("LogReplica quorum 500 500", " Replica quorum 550 550")
        .contains("medians (p50) of LogReplica", "of its 400 µs", "of its 500 µs")
        .contains("Only the large Replica has parallel sync", "takes 400 µs instead of 550 µs");
  }

  @Test
  @DisplayName("Writes that beat their floor leave no negative time for our code")
  void beaten() throws IOException {
    assertThat(printed(-10))
        .contains("varied too much", "followers sync later 0.963 100 170 unclear")
        .doesNotContain("and our code", "-10");
  }

  @Test
  @DisplayName("A difference is unclear as soon as one fork has not found it")
  void differences() {
    Figure write = Figure.of(List.of(400.0, 900.0, 500.0));
    Figure floor = Figure.of(List.of(300.0, 910.0, 350.0));
    assertThat(write.minus(floor).text()).isEqualTo("150 (-10.0–150)");
  }

  @Test
  @DisplayName(
      "A busy machine is named, and its delays are not blamed on the replicas or the timers")
  void disturbed() throws IOException {
    String busyCores = printed(130, row(2000.0), row(100.0));
    String busyDisk = printed(130, row(54.0), row(90.0, 100.0, 190.0));
    assertThat(List.of(busyCores, busyDisk))
        .allSatisfy(text -> assertThat(text)
            .contains("unreliable", "100 unclear unclear")
            .doesNotContain("and our code", "timers"));
    assertThat(folder.resolve("modes.svg")).content().contains("Unreliable");
  }

  private String checks(Effort effort, String machine, Row row) throws IOException {
    return String.join(" ", ModesChecks.of(effort, List.of(row), folder, machine));
  }

  /** The report of a run in which each write on disk takes this much longer than its floor. */
  private String printed(double codeMicros) throws IOException {
    return printed(codeMicros, row(54.0), row(100.0));
  }

  private String printed(double codeMicros, Row handover, Row oneSync) throws IOException {
    Map<Steps, Row> bare = new EnumMap<>(Map.of(
        Steps.ONE_SYNC, oneSync,
        Steps.TWO_SYNCS, row(200.0),
        Steps.ROUND_TRIP, row(10_700.0),
        Steps.SYNCS_AND_TRIP, row(11_500.0)));
    Map<Syncs, Row> floors = new EnumMap<>(Map.of(
        Syncs.ALONE, row(130.0),
        Syncs.LEADER, row(270.0),
        Syncs.MAJORITY, row(370.0),
        Syncs.MAJORITY_AT_ONCE, row(270.0),
        Syncs.ALL, row(370.0)));
    List<Row> rows = Subject.round(ModesBenchmark.ALL).stream()
        .filter(subject -> subject.setting() != null)
        .distinct()
        .map(subject -> write(
            subject,
            bare,
            floors,
            codeMicros
                + (subject.implementation().equals(ModesBenchmark.REPLICA) ? largeMicros : 0)))
        .toList();
    Results results = new Results(folder, Effort.FULL);
    results.add(
        "modes",
        new ModesReport(
            "", false, Machine.here(), 1024, 10, handover, bare, floors, rows, List.of()));
    results.writeAnswer();
    return Files.readString(folder.resolve("answer/text")).replaceAll("\\s+", " ");
  }

  private static Row write(
      Subject subject, Map<Steps, Row> bare, Map<Syncs, Row> floors, double codeMicros) {
    Steps needs = ModesReport.needs(subject);
    Syncs floor = ModesReport.floor(subject);
    double micros = floor != null
        ? floors.get(floor).p50Micros() + codeMicros
        : needs != null ? bare.get(needs).p50Micros() + 300 : 23;
    Figure time = Figure.of(List.of(micros));
    return new Row(
        subject.setting(),
        subject.implementation(),
        subject.mode(),
        micros,
        micros,
        time,
        time,
        time.over(time),
        needs,
        needs == null ? null : time.over(bare.get(needs).p50()),
        floor,
        floor == null ? null : time.over(floors.get(floor).p50()));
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
        null,
        null,
        null);
  }
}
