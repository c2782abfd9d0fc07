package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.benchmarks.statistics.Percentiles;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import dev.understudy.drills.EtcdComparison.Side;
import java.util.ArrayList;
import java.util.List;

/** Real processes of our Raft and of etcd, measured in one run. Ours come first in each pair. */
record EtcdReport(
    String schema,
    boolean quick,
    Machine machine,
    String etcd,
    int clients,
    List<Throughput> throughput,
    long electionTimeoutMillis,
    List<Failover> failovers,
    List<Ratio> ratios) {
  private static final int MEMBERS = 3;

  /** The writes of all clients, with values of this length. */
  record Throughput(
      Side side,
      int bytes,
      Figure writesPerSecond,
      double p50Millis,
      double p99Millis,
      Figure p50,
      Figure p99) {
    static Throughput of(Side side, int bytes, Figure rate, Figure p50, Figure p99) {
      return new Throughput(side, bytes, rate, p50.median(), p99.median(), p50, p99);
    }
  }

  /** How long a client waits when the leader is killed. An interval of p95 would need 59 kills. */
  record Failover(Side side, Percentiles millis, Figure p50, Figure p95) {
    static Failover of(Side side, List<Double> millis, int starts) {
      return new Failover(
          side,
          Percentiles.of(millis),
          Figure.median(millis, starts),
          Figure.of(List.of(Percentiles.at(95, millis))));
    }
  }

  static EtcdReport of(
      Effort effort, String etcd, List<Throughput> throughput, List<Failover> failovers) {
    List<Ratio> ratios = new ArrayList<>();
    for (int i = 0; i < throughput.size(); i += 2) {
      Throughput ours = throughput.get(i);
      Throughput theirs = throughput.get(i + 1);
      String what = ", raft / etcd, " + Kind.words(ours.bytes());
      Figure rate = ours.writesPerSecond().over(theirs.writesPerSecond());
      ratios.add(Ratio.atLeast("writes/s" + what, MEMBERS, rate, 2));
      ratios.add(Ratio.atMost("p99" + what, MEMBERS, ours.p99().over(theirs.p99()), 1));
    }
    Failover ours = failovers.get(0);
    Failover theirs = failovers.get(1);
    String what = " of the wait after a kill, raft / etcd";
    ratios.add(Ratio.atMost("p50" + what, MEMBERS, ours.p50().over(theirs.p50()), 0.8));
    return new EtcdReport(
        "understudy-bench-etcd-1",
        effort.isQuick(),
        Machine.here(),
        etcd,
        EtcdRun.CLIENTS,
        throughput,
        EtcdRun.SHORT_TIMEOUT.toMillis(),
        failovers,
        ratios);
  }

  static String name(Side side) {
    return side == Side.OURS ? "raft" : "etcd";
  }

  Table throughputTable() {
    return Display.table(
        List.of("value", "system", "writes/s", "p50 ms", "p99 ms"),
        throughput.stream()
            .map(row -> Display.row(
                Kind.words(row.bytes()),
                name(row.side()),
                row.writesPerSecond().text(),
                row.p50().text(),
                row.p99().text()))
            .toList());
  }

  Table failoverTable() {
    return Display.table(
        List.of("leader killed", "kills", "p50 ms", "p95 ms", "max ms"),
        failovers.stream()
            .map(row -> Display.row(
                name(row.side()),
                row.millis().count(),
                row.p50().text(),
                row.p95().text(),
                Math.round(row.millis().max())))
            .toList());
  }
}
