package dev.understudy.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.EtcdReport.Failover;
import dev.understudy.benchmarks.EtcdReport.Throughput;
import dev.understudy.drills.EtcdComparison.Side;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PeerReportsTest {
  private static Percentiles upTo(int last) {
    return Percentiles.of(
        IntStream.rangeClosed(1, last).mapToObj(n -> (double) n).toList());
  }

  @Test
  @DisplayName("A percentile is a value that was measured")
  void percentiles() {
    assertThat(upTo(200)).isEqualTo(new Percentiles(200, 100, 190, 198, 200));
    assertThat(upTo(1)).isEqualTo(new Percentiles(1, 1, 1, 1, 1));
  }

  @Test
  @DisplayName("Each ratio divides our figure by that of etcd in the same run")
  void etcd() {
    EtcdReport report = EtcdReport.of(
        Effort.QUICK,
        "etcd",
        List.of(
            new Throughput(Side.OURS, 16, Figure.of(List.of(3000.0)), 1, 8),
            new Throughput(Side.ETCD, 16, Figure.of(List.of(2000.0)), 1, 16)),
        List.of(new Failover(Side.OURS, upTo(100)), new Failover(Side.ETCD, upTo(200))));
    assertThat(report.ratios())
        .extracting(ratio -> ratio.value() + " " + ratio.reached())
        .containsExactly("1.5 false", "0.5 true", "0.5 true", "0.5 true");
  }

  @Test
  @DisplayName("A time has two digits, and the unit that suits it after rounding")
  void times() {
    assertThat(List.of(0.84, 37.2, 120.0, 996.0, 12_340.0))
        .extracting(ModesReport::time)
        .containsExactly("0.84 µs", "37 µs", "120 µs", "1 ms", "12 ms");
  }
}
