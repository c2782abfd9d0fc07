package dev.understudy.benchmarks;

import dev.understudy.benchmarks.Contender.Round;
import dev.understudy.display.Bar;
import dev.understudy.display.BarChart;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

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
  private static final ToDoubleFunction<Round> P50 = round -> round.millis(50);
  private static final String ANY_1 = "postgres-any-1";

  /** The rounds of a system: with one writer, with many, after a start, and their warm partners. */
  record Rounds(List<Round> alone, List<Round> many, List<Round> cold, List<Round> warm) {
    Rounds() {
      this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
  }

  /** One system with this number of writers. */
  record Row(
      String system,
      int writers,
      Figure writesPerSecond,
      Figure p50Millis,
      Figure p99Millis,
      Figure processorMicrosPerWrite) {
    static Row of(String system, int writers, List<Round> rounds) {
      return new Row(
          system,
          writers,
          figure(rounds, Round::writesPerSecond),
          figure(rounds, P50),
          figure(rounds, round -> round.millis(99)),
          figure(rounds, Round::processorMicrosPerWrite));
    }
  }

  static PostgresReport of(
      Effort effort, String postgres, String etcd, double idle, Map<String, Rounds> all) {
    List<Row> rows = new ArrayList<>();
    all.forEach((system, its) -> rows.add(Row.of(system, 1, its.alone())));
    all.forEach((system, its) -> rows.add(Row.of(system, Contender.CLIENTS, its.many())));
    List<Ratio> ratios = new ArrayList<>();
    for (String system : List.of("raft", "quorum")) {
      Rounds ours = all.get(system);
      if (ours == null) {
        continue;
      }
      if (all.containsKey(ANY_1)) {
        List<Double> pairs = pairs(ours.alone(), all.get(ANY_1).alone(), P50);
        ratios.add(Ratio.atMost("one writer, p50, " + system + " / " + ANY_1, 3, Figure.of(pairs).median(), 1));
      }
      for (String peer : List.of(ANY_1, "etcd")) {
        if (all.containsKey(peer)) {
          List<Double> pairs = pairs(ours.many(), all.get(peer).many(), Round::writesPerSecond);
          String what = Contender.CLIENTS + " writers, writes/s, " + system + " / " + peer;
          ratios.add(Ratio.atLeast(what, 3, Figure.of(pairs).median(), peer.equals(ANY_1) ? 2 : 3));
        }
      }
      String what = "first " + PostgresRun.FIRST_WRITES + " writes, p50, " + system + " / warm";
      ratios.add(Ratio.atMost(what, 3, Figure.of(pairs(ours.cold(), ours.warm(), P50)).median(), 2));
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

  private static Figure figure(List<Round> rounds, ToDoubleFunction<Round> value) {
    return Figure.of(rounds.stream().map(value::applyAsDouble).toList());
  }

  /** Divides each round by its partner, which met the machine in nearly the same state. */
  private static List<Double> pairs(
      List<Round> ours, List<Round> theirs, ToDoubleFunction<Round> value) {
    return IntStream.range(0, ours.size())
        .mapToObj(i -> value.applyAsDouble(ours.get(i)) / value.applyAsDouble(theirs.get(i)))
        .toList();
  }

  String conditions() {
    return String.format(
        Locale.ROOT,
        "%s; %s; %s; values of %s; idle members use %.2f processors in all",
        machine,
        postgres,
        etcd.isEmpty() ? "no etcd on the PATH" : etcd,
        Kind.words(bytes),
        idleProcessors);
  }

  Table table() {
    return Display.table(
        List.of("system", "writers", "writes/s", "p50 ms", "p99 ms", "processor µs/write"),
        rows.stream()
            .map(row -> Display.row(
                row.system(),
                row.writers(),
                Math.round(row.writesPerSecond().median()),
                String.format(Locale.ROOT, "%.2f", row.p50Millis().median()),
                String.format(Locale.ROOT, "%.2f", row.p99Millis().median()),
                Math.round(row.processorMicrosPerWrite().median())))
            .toList());
  }

  BarChart latency() {
    return chart(1, "Three processes, one writer", "p50 of a write, ms", Row::p50Millis);
  }

  BarChart throughput() {
    return chart(Contender.CLIENTS, "Three processes, 64 writers", "writes/s", Row::writesPerSecond);
  }

  private BarChart chart(int writers, String title, String unit, Function<Row, Figure> figure) {
    return Display.bars(
        title + ", values of " + Kind.words(bytes),
        unit,
        rows.stream()
            .filter(row -> row.writers() == writers)
            .map(row -> Bar.of(row.system(), figure.apply(row).median()))
            .toArray(Bar[]::new));
  }
}
