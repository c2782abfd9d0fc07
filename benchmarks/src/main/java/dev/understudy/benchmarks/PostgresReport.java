package dev.understudy.benchmarks;

import dev.understudy.benchmarks.Contender.Round;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
  static final String COLD = "first " + PostgresRun.FIRST_WRITES + " writes";
  static final String WARM = PostgresRun.FIRST_WRITES + " warm writes";

  /** The rounds of one system under one load. */
  record Row(
      String system,
      String load,
      Figure writesPerSecond,
      Figure p50Millis,
      Figure p99Millis,
      Figure processorMicrosPerWrite) {
    static Row of(String system, String load, List<Round> rounds) {
      return new Row(
          system,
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
      if (!PostgresRun.WITH_AIMS.contains(ours.system())) {
        continue;
      }
      switch (ours.load()) {
        case ALONE ->
          find(rows, "postgres-any-1", ALONE)
              .ifPresent(peer -> ratios.add(p50(ours, peer, peer.system(), 1)));
        case COLD ->
          find(rows, ours.system(), WARM).ifPresent(warm -> ratios.add(p50(ours, warm, "warm", 2)));
        case MANY -> {
          find(rows, "postgres-any-1", MANY).ifPresent(peer -> ratios.add(rate(ours, peer, 2)));
          find(rows, "etcd", MANY).ifPresent(peer -> ratios.add(rate(ours, peer, 3)));
        }
        default -> {}
      }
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

  private static Optional<Row> find(List<Row> rows, String system, String load) {
    return rows.stream()
        .filter(row -> row.system().equals(system) && row.load().equals(load))
        .findFirst();
  }

  private static Ratio p50(Row ours, Row other, String name, double aim) {
    String what = ours.load() + ", p50, " + ours.system() + " / " + name;
    return Ratio.atMost(what, 3, ours.p50Millis().over(other.p50Millis()), aim);
  }

  private static Ratio rate(Row ours, Row peer, double aim) {
    String what = ours.load() + ", writes/s, " + ours.system() + " / " + peer.system();
    return Ratio.atLeast(what, 3, ours.writesPerSecond().over(peer.writesPerSecond()), aim);
  }

  String conditions() {
    return machine + "; " + postgres + "; " + (etcd.isEmpty() ? "no etcd on the PATH" : etcd)
        + String.format(Locale.ROOT, "; idle members use %.2f processors", idleProcessors);
  }

  Table table() {
    return Display.table(
        List.of(Kind.words(bytes), "system", "writes/s", "p50 ms", "p99 ms", "processor µs/write"),
        rows.stream()
            .map(row -> Display.row(
                row.load(),
                row.system(),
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
        "Pale bars are the intervals from the rounds");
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
