package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.processes.Contender;
import dev.understudy.benchmarks.processes.Contender.Round;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Processes of ours, of PostgreSQL and of etcd in one run. {@code etcd} is "" if there is none. */
record PostgresReport(
    String schema,
    boolean quick,
    Machine machine,
    String postgres,
    String etcd,
    int bytes,
    double idleProcessors,
    List<Row> rows,
    List<Ratio> ratios) {
  static final String ALONE = "one writer";
  static final String MANY = Contender.CLIENTS + " writers";

  /** One system under one load, with a value for each start. {@code partner} is "" if it ran alone. */
  record Row(
      String system,
      String partner,
      String load,
      Figure writesPerSecond,
      Figure p50Millis,
      Figure p99Millis,
      Figure processorMicrosPerWrite) {
    static Row of(String system, String partner, String load, List<Round> rounds) {
      return new Row(
          system,
          partner,
          load,
          Round.figure(rounds, Round::writesPerSecond),
          Round.millis(rounds, 50),
          Round.millis(rounds, 99),
          Round.figure(rounds, Round::processorMicrosPerWrite));
    }
  }

  static PostgresReport of(
      Effort effort, String postgres, String etcd, double idle, List<Row> rows) {
    List<Ratio> ratios = new ArrayList<>();
    for (Row ours : rows) {
      rows.stream()
          .filter(peer -> List.of("quorum", "raft").contains(ours.system()))
          .filter(
              peer -> peer.system().equals(ours.partner()) && peer.partner().equals(ours.system()))
          .filter(peer -> peer.load().equals(ours.load()))
          .forEach(peer -> ratios.addAll(compare(ours, peer)));
    }
    return new PostgresReport(
        "understudy-bench-postgres-1",
        effort.isQuick(),
        Machine.here(),
        postgres,
        etcd,
        PostgresRun.BYTES,
        idle,
        rows,
        ratios);
  }

  private static List<Ratio> compare(Row ours, Row peer) {
    String both = ours.system() + " / " + peer.system();
    if (ours.load().equals(MANY)) {
      String what = MANY + ", writes/s, " + both;
      Figure rate = ours.writesPerSecond().over(peer.writesPerSecond());
      return List.of(
          peer.system().equals("floor")
              ? Ratio.withoutAim(what, 3, rate)
              : Ratio.atLeast(what, 3, rate, peer.system().equals("etcd") ? 3 : 1.8));
    }
    return peer.system().startsWith("postgres")
        ? List.of(
            Ratio.atMost(ALONE + ", p50, " + both, 3, ours.p50Millis().over(peer.p50Millis()), 1),
            Ratio.withoutAim(ALONE + ", p99, " + both, 3, ours.p99Millis().over(peer.p99Millis())))
        : List.of();
  }

  String conditions() {
    return machine + "; " + postgres + "; " + (etcd.isEmpty() ? "no etcd on the PATH" : etcd)
        + String.format(Locale.ROOT, "; an idle cluster uses %.2f processors", idleProcessors);
  }

  static Table table(List<Row> rows) {
    return Display.table(
        List.of(
            Kind.words(PostgresRun.BYTES),
            "system",
            "next to",
            "writes/s",
            "p50 ms",
            "p99 ms",
            "processor µs/write"),
        rows.stream()
            .map(row -> Display.row(
                row.load(),
                row.system(),
                row.partner(),
                row.writesPerSecond().text(),
                row.p50Millis().text(),
                row.p99Millis().text(),
                Math.round(row.processorMicrosPerWrite().median())))
            .toList());
  }

  String svg() {
    Drawing drawing = new Drawing(
        "Next to PostgreSQL",
        "Three processes each on one disk, values of " + Kind.words(bytes),
        "Ours (blue) ran next to the one below it. Pale bars: intervals from the starts");
    int y = draw(drawing, 92, ALONE, "p50 of a write in ms, less is better", Row::p50Millis);
    y = draw(drawing, y + 32, MANY, "writes/s, more is better", Row::writesPerSecond);
    return drawing.finish(y + 16);
  }

  private int draw(Drawing drawing, int top, String load, String unit, Function<Row, Figure> of) {
    return drawing.bars(
        top,
        load + ": " + unit,
        rows.stream()
            .filter(row -> row.load().equals(load))
            .map(row ->
                new Drawing.Bar(row.system(), PostgresRun.isOurs(row.system()), of.apply(row)))
            .toList());
  }
}
