package dev.understudy.benchmarks.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.harness.Cell;
import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.statistics.Figure;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class ReplicationReportTest {
  private static final Machine MACHINE = new Machine(2, "amd64", "Linux", "17", "VM");

  private static WriteCost row(String system, String mode, int concurrency, double p50) {
    return row(system, mode, concurrency, Kind.SHORT, false, p50);
  }

  private static WriteCost row(
      String system, String mode, int concurrency, int bytes, boolean onDisk, double p50) {
    Figure micros = Figure.of(List.of(p50));
    Figure rate = Figure.of(List.of(concurrency * 1e6 / p50));
    return new WriteCost(system, mode, 3, concurrency, bytes, onDisk, rate, micros, micros, micros);
  }

  private static ReplicationReport report(WriteCost... rows) {
    return new ReplicationReport(
        ReplicationReport.SCHEMA,
        true,
        MACHINE,
        1,
        1,
        List.of(rows),
        Ratio.of(List.of(rows)),
        List.of());
  }

  private static Retained retained(boolean away, double kibAtFirst, double kibAtLast) {
    return new Retained(
        away,
        1000,
        Figure.of(List.of(away ? 4000.0 : 1.0)),
        Figure.of(List.of(50.0)),
        Figure.of(List.of(kibAtFirst)),
        Figure.of(List.of(kibAtLast)));
  }

  private final ReplicationReport report = report(
      row("replica", "ASYNC", 1, 2),
      row("replica", "QUORUM", 1, 30),
      row("raft", "QUORUM", 1, 35),
      row("floor", "QUORUM", 1, 25),
      row("replica", "QUORUM", 256, 200),
      row("floor", "QUORUM", 256, 50),
      row("microRaft", "QUORUM", 256, 300));

  @Test
  @DisplayName("A report comes back from its JSON as it was")
  void roundTrip() throws IOException {
    String json = BenchMain.json(report);
    assertThat(new ObjectMapper().readValue(json, ReplicationReport.class)).isEqualTo(report);
    assertThat(json).endsWith("}\n");
  }

  @Test
  @DisplayName("Ratios are told of what was measured, and say whether their aim is reached")
  void ratios() {
    assertThat(report.ratios())
        .extracting(ratio -> ratio.what() + " " + ratio.value() + " " + ratio.reached())
        .containsExactly(
            "p50 at 1, quorum / floor 1.2 true",
            "p50 at 1, raft / floor 1.4 false",
            "p50 at 1, async / quorum 0.06666666666666667 true",
            "writes/s at 256, quorum / floor 0.25 false",
            "writes/s at 256, quorum / MicroRaft 1.5 true",
            "CPU at 256, quorum / floor 4.0 false");
    assertThat(report(row("replica", "ASYNC", 1, 2)).ratios()).isEmpty();
  }

  @Test
  @DisplayName("Memory is told beside that of followers who keep up, and of a time before")
  void memory() throws IOException {
    List<Retained> memory = List.of(retained(false, 90, 100), retained(true, 110, 120));
    assertThat(Retained.ratios(memory))
        .extracting(ratio -> ratio.what() + " " + ratio.value() + " " + ratio.reached())
        .containsExactly(
            "heap, one follower away / none 1.2 true",
            "heap, one away, after 4 times as many writes " + 120.0 / 110 + " true");
    assertThat(Retained.ratios(List.of(retained(true, 100, 250))))
        .singleElement()
        .satisfies(ratio -> assertThat(ratio.reached()).isFalse());
    ReplicationReport measured = new ReplicationReport(
        ReplicationReport.SCHEMA, true, MACHINE, 1, 1, List.of(), List.of(), memory);
    assertThat(measured.memoryTable().orElseThrow().text())
        .contains("one follower away", "4,000", "all keep up");
    assertThat(new ObjectMapper().readValue(BenchMain.json(measured), ReplicationReport.class))
        .isEqualTo(measured);
    assertThat(report.memoryTable()).isEmpty();
  }

  @Test
  @DisplayName("Each row is compared with those of its own kind: as long values, disks or not")
  void kinds() {
    ReplicationReport kinds = report(
        row("replica", "QUORUM", 256, 1024, false, 10),
        row("floor", "QUORUM", 256, 1024, true, 20),
        row("floor", "QUORUM", 256, 1024, false, 5),
        row("replica", "QUORUM", 256, 1024, true, 30),
        row("floor", "QUORUM", 1, 1024, true, 10),
        row("replica", "QUORUM", 1, 1024, true, 11),
        row("replica", "ASYNC", 1, 16 << 10, true, 7));
    assertThat(kinds.ratios())
        .extracting(ratio -> ratio.what() + " " + ratio.value())
        .containsExactly(
            "writes/s at 256, quorum / floor, 1 KiB 0.5",
            "CPU at 256, quorum / floor, 1 KiB 2.0",
            "p50 at 1, quorum / floor, 1 KiB, on disk 1.1",
            "writes/s at 256, quorum / floor, 1 KiB, on disk 0.6666666666666667",
            "CPU at 256, quorum / floor, 1 KiB, on disk 1.5");
    assertThat(kinds.throughputOnDisk().orElseThrow())
        .contains("1 KiB × quorum", "1 KiB × floor, quorum")
        .doesNotContain("3 × quorum");
    assertThat(kinds.table().text()).contains("disk", "memory", "16 KiB");
    assertThat(report.throughputOnDisk()).isEmpty();
  }

  @Test
  @DisplayName("A full run has every mode in memory, next to the floors that they have")
  void cells() {
    assertThat(Cell.of("memory"))
        .doesNotHaveDuplicates()
        .filteredOn(cell -> cell.concurrency() == 1 && cell.system().matches("replica|floor"))
        .extracting(cell -> cell.system() + " " + cell.mode())
        .containsExactlyInAnyOrder(
            "replica ASYNC",
            "replica SEMI_SYNC",
            "replica QUORUM",
            "replica SYNC",
            "floor QUORUM",
            "floor SYNC");
  }

  @Test
  @DisplayName("An interval is the range of few values, and leaves out the extremes of many")
  void intervals() {
    assertThat(Figure.of(List.of(4.0, 1.0, 3.0, 2.0)).text()).isEqualTo("2.00 (1.00–4.00)");
    assertThat(Figure.of(IntStream.rangeClosed(1, 20).mapToObj(n -> n * 100.0).toList())
            .text())
        .isEqualTo("1,000 (600–1,500)"); // ranks 6 and 15, as in the tables of the sign test
  }

  @Test
  @DisplayName("Forks are divided in pairs, and an interval that includes the aim decides nothing")
  void verdicts() {
    Figure ratio =
        Figure.of(List.of(11.0, 120.0, 1400.0)).over(Figure.of(List.of(10.0, 100.0, 1000.0)));
    assertThat(ratio.text()).isEqualTo("1.20 (1.10–1.40)");
    assertThat(List.of(1.0, 1.3, 1.5))
        .extracting(aim -> Ratio.atMost("", 3, ratio, aim).verdict() + " "
            + Ratio.atLeast("", 3, ratio, aim).verdict())
        .containsExactly("missed reached", "unclear unclear", "reached missed");
    assertThat(Ratio.atMost("", 3, ratio, 1.3).reached()).isFalse();
  }

  @Test
  @DisplayName("Tables and charts show every row that belongs there")
  void shown() {
    assertThat(report.table().text().lines()).hasSize(2 + 7);
    assertThat(Ratio.table(report.ratios()).text())
        .contains("1.20")
        .doesNotContain("at most 1.25", "reached", "missed");
    assertThat(report.latency()).contains("3 × async", "3 × floor, quorum", ">30.0");
    assertThat(report.throughput()).contains("3 × MicroRaft 0.9", ">1,280").doesNotContain("async");
  }
}
