package dev.understudy.benchmarks.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.processes.Contender;
import dev.understudy.benchmarks.reports.EtcdReport.Failover;
import dev.understudy.benchmarks.reports.EtcdReport.Throughput;
import dev.understudy.benchmarks.reports.PostgresReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.benchmarks.statistics.Percentiles;
import dev.understudy.drills.EtcdComparison.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerReportsTest {
  private static List<Double> upTo(int last) {
    return IntStream.rangeClosed(1, last).mapToObj(n -> (double) n).toList();
  }

  private static Figure of(double... rounds) {
    return Figure.of(DoubleStream.of(rounds).boxed().toList());
  }

  @Test
  @DisplayName("A percentile is a value that was measured")
  void percentiles() {
    assertThat(Percentiles.of(upTo(200))).isEqualTo(new Percentiles(200, 100, 190, 198, 200));
    assertThat(Percentiles.of(upTo(1))).isEqualTo(new Percentiles(1, 1, 1, 1, 1));
  }

  @Test
  @DisplayName("Each ratio divides our figure by that of etcd in the same run")
  void etcd() {
    EtcdReport report = EtcdReport.of(
        Effort.QUICK,
        "etcd",
        List.of(
            Throughput.of(Side.OURS, 16, of(3000), of(1), of(8)),
            Throughput.of(Side.ETCD, 16, of(2000), of(1), of(16))),
        List.of(Failover.of(Side.OURS, upTo(100), 5), Failover.of(Side.ETCD, upTo(200), 5)));
    assertThat(report.ratios())
        .extracting(ratio -> ratio.value() + " " + ratio.reached())
        .containsExactly("1.5 false", "0.5 true", "0.5 true");
    assertThat(report.failovers().get(0).p50().text()).isEqualTo("50.0 (10.0–90.0)");
    assertThat(report.failovers().get(0).p95().text()).isEqualTo("95.0");
  }

  @Test
  @DisplayName("Each aim next to PostgreSQL is judged against its own partner, if that has run")
  void postgres() {
    List<Row> rows = List.of(
        row("raft", "postgres-any-1", PostgresReport.ALONE, of(1, 3)),
        row("postgres-any-1", "quorum", PostgresReport.ALONE, of(9, 9)),
        row("postgres-any-1", "raft", PostgresReport.ALONE, of(2, 2)),
        row("raft", "postgres-any-1", PostgresReport.MANY, of(6, 6)),
        row("postgres-any-1", "raft", PostgresReport.MANY, of(2, 2)),
        row("raft", "floor", PostgresReport.MANY, of(4, 4)),
        row("floor", "raft", PostgresReport.MANY, of(40, 40)));
    assertThat(PostgresReport.of(Effort.QUICK, "", "", 0, rows).ratios())
        .extracting(ratio -> ratio.value() + " " + ratio.verdict())
        .containsExactly("0.5 unclear", "0.5 ", "3.0 reached", "0.1 ");
  }

  @Test
  @DisplayName("The library is compared in rate, p99 and start, and a quick run gives no verdict")
  void library(@TempDir Path folder) throws IOException {
    LibraryReport report = LibraryReport.of(
        Effort.FULL,
        starts("ours", 3, 1500, 2000),
        starts("Aeron", 2, 1000, 1000),
        starts("SOFAJRaft", 6, 600, 4000),
        starts("ours with a cache", 1, 1800, 2000),
        starts("Aeron with a cache", 2, 1200, 1000));
    assertThat(report.ratios())
        .extracting(ratio -> ratio.what() + ": " + ratio.value() + " " + ratio.verdict())
        .contains(
            "64 writers, the first 20 s, writes/s / Aeron: 0.75 missed",
            "64 writers, writes/s / Aeron: 1.5 missed",
            "64 writers, writes/s / SOFAJRaft: 2.5 reached",
            "64 writers, p99 / Aeron: 2.0 ",
            "time to the first write / Aeron: 1.5 missed",
            "time to the first write / SOFAJRaft: 0.5 reached",
            "time to the first write / Aeron with a cache: 0.5 reached",
            "64 writers with a client each, writes/s / SOFAJRaft with one client: 1.25 reached");
    for (Effort effort : Effort.values()) {
      Results results = new Results(folder, effort);
      results.add("library", report);
      results.writeAnswer();
      assertThat(folder.resolve("answer/text")).content().doesNotContain("missed", "aim");
      for (String file : List.of("answer/json", "library.json")) {
        assertThat(Files.readString(folder.resolve(file)).contains("missed"))
            .as(file)
            .isEqualTo(!effort.isQuick());
      }
      assertThat(Files.readString(folder.resolve("answer/text")).contains("warms up"))
          .isEqualTo(effort.isQuick());
    }
  }

  /** Ours has half of its warm rate in the first seconds, and with a client for each writer. */
  private static LibraryReport.Starts starts(
      String system, double seconds, double rate, long micros) {
    Histogram waits = new Histogram(3);
    waits.recordValue(micros);
    List<Contender.Round> warm = List.of(new Contender.Round(rate, waits, 1));
    List<Contender.Round> slower =
        system.equals("ours") ? List.of(new Contender.Round(rate / 2, waits, 1)) : warm;
    return new LibraryReport.Starts(system, List.of(seconds), slower, warm, warm, slower);
  }

  private static Row row(String system, String partner, String load, Figure all) {
    return new Row(system, partner, load, all, all, all, all);
  }

  @Test
  @DisplayName("A time has two digits, and the unit that suits it after rounding")
  void times() {
    assertThat(List.of(0.84, 37.2, 120.0, 996.0, 12_340.0))
        .extracting(ModesReport::time)
        .containsExactly("0.84 µs", "37 µs", "120 µs", "1 ms", "12 ms");
  }
}
