package dev.understudy.benchmarks;

import dev.understudy.benchmarks.Contender.Round;
import dev.understudy.benchmarks.EtcdReport.Failover;
import dev.understudy.benchmarks.EtcdReport.Throughput;
import dev.understudy.drills.EtcdComparison;
import dev.understudy.drills.EtcdComparison.Side;
import dev.understudy.drills.MeasuredCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Measures real processes of our Raft and of etcd in alternating rounds. */
final class EtcdRun {
  static final int CLIENTS = Contender.CLIENTS;
  static final Duration SHORT_TIMEOUT = Duration.ofMillis(200);
  private static final Duration ROUND = Duration.ofSeconds(4);
  private static final int WARM_UP = 6; // rounds of each length, until our JVMs have compiled
  private static final List<Integer> LENGTHS = List.of(Kind.SHORT, 1024);

  private final Effort effort;
  private final Consumer<String> progress;

  EtcdRun(Effort effort, Consumer<String> progress) {
    this.effort = effort;
    this.progress = progress;
  }

  EtcdReport run() throws InterruptedException {
    String version = EtcdComparison.version().orElseThrow();
    return EtcdReport.of(effort, version, throughput(), failovers());
  }

  private List<Throughput> throughput() throws InterruptedException {
    try (Contender ours = Contender.of(MeasuredCluster.ours("raft", Contender.TIMEOUT));
        Contender etcd = Contender.of(MeasuredCluster.etcd(Contender.TIMEOUT))) {
      progress.accept("etcd: warming up");
      for (int bytes : LENGTHS) {
        List<String> values = Contender.values(bytes);
        ours.write(CLIENTS, values, ROUND.multipliedBy(effort.isQuick() ? 2 : WARM_UP));
        etcd.write(CLIENTS, values, ROUND);
      }
      List<Throughput> rows = new ArrayList<>();
      for (int bytes : LENGTHS) {
        progress.accept("etcd: " + CLIENTS + " clients write values of " + Kind.words(bytes));
        List<String> values = Contender.values(bytes);
        List<Round> ourRounds = new ArrayList<>();
        List<Round> theirRounds = new ArrayList<>();
        for (int round = 0; round < (effort.isQuick() ? 3 : 7); round++) {
          ourRounds.add(ours.write(CLIENTS, values, ROUND));
          theirRounds.add(etcd.write(CLIENTS, values, ROUND));
        }
        rows.addAll(List.of(row(Side.OURS, bytes, ourRounds), row(Side.ETCD, bytes, theirRounds)));
      }
      return rows;
    }
  }

  private static Throughput row(Side side, int bytes, List<Round> rounds) {
    return Throughput.of(
        side,
        bytes,
        Round.figure(rounds, Round::writesPerSecond),
        Round.millis(rounds, 50),
        Round.millis(rounds, 99));
  }

  List<Failover> failovers() {
    int kills = effort.isQuick() ? 5 : 30;
    Map<Side, List<Double>> millis = new EnumMap<>(Side.class);
    try (EtcdComparison both = new EtcdComparison(SHORT_TIMEOUT)) {
      for (int kill = 1; kill <= kills; kill++) {
        progress.accept("etcd: kill " + kill + " of " + kills);
        for (Side side : Side.values()) {
          millis
              .computeIfAbsent(side, first -> new ArrayList<>())
              .add(both.killLeader(side).toNanos() / 1e6);
        }
      }
    }
    return Stream.of(Side.values())
        .map(side -> Failover.of(side, millis.get(side)))
        .toList();
  }
}
