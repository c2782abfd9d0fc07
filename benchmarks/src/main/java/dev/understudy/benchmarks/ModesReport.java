package dev.understudy.benchmarks;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import dev.understudy.replication.Mode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;

/** The results of {@link ModesBenchmark}, by setting, class and mode. */
record ModesReport(
    String schema,
    boolean quick,
    Machine machine,
    int bytes,
    long roundTripMillis,
    List<Row> rows) {
  /** The latency of a write. */
  record Row(
      Setting setting, String implementation, Mode mode, double p50Micros, double p99Micros) {}

  static ModesReport measure(Effort effort, Consumer<String> progress) throws RunnerException {
    List<Row> rows = new ArrayList<>();
    for (Setting setting : Setting.values()) {
      progress.accept("modes: " + words(setting));
      ChainedOptionsBuilder options = effort
          .options("ModesBenchmark")
          .measurementIterations(1)
          .param("setting", setting.name());
      if (effort.isQuick()) {
        options.param("millis", "500");
      }
      for (RunResult result : new Runner(options.build()).run()) {
        rows.add(new Row(
            setting,
            result.getParams().getParam("implementation"),
            Mode.valueOf(result.getParams().getParam("mode")),
            result.getSecondaryResults().get("p50Micros").getScore(),
            result.getSecondaryResults().get("p99Micros").getScore()));
      }
    }
    return new ModesReport(
        "understudy-bench-modes-1",
        effort.isQuick(),
        Machine.here(),
        ModesBenchmark.BYTES,
        ModesBenchmark.ROUND_TRIP.toMillis(),
        rows);
  }

  Table table() {
    return Display.table(
        List.of("copies", "class", "mode", "p50", "p99"),
        rows.stream()
            .map(row -> Display.row(
                words(row.setting()),
                row.implementation(),
                words(row.mode()),
                time(row.p50Micros()),
                time(row.p99Micros())))
            .toList());
  }

  static String words(Setting setting) {
    return switch (setting) {
      case MEMORY -> "in memory";
      case DISK -> "on disk";
      case DISTANT ->
        "on disk, one follower " + ModesBenchmark.ROUND_TRIP.toMillis() + " ms away (round trip)";
    };
  }

  static String words(Mode mode) {
    return switch (mode) {
      case ASYNC -> "asynchronous";
      case SEMI_SYNC -> "semi-synchronous";
      case QUORUM -> "quorum";
      case SYNC -> "synchronous";
    };
  }

  /** Two digits and a unit. */
  static String time(double micros) {
    BigDecimal rounded = BigDecimal.valueOf(micros).round(new MathContext(2));
    return rounded.doubleValue() < 1000
        ? rounded.stripTrailingZeros().toPlainString() + " µs"
        : rounded.movePointLeft(3).stripTrailingZeros().toPlainString() + " ms";
  }
}
