package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.ModesBenchmark;
import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.ModesBenchmark.Subject;
import dev.understudy.benchmarks.harness.BareWork.Steps;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.benchmarks.statistics.Forks;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.util.MultisetStatistics;

/**
 * The results of {@link ModesBenchmark}, by setting, class and mode.
 *
 * @param hop the handover to an idle event loop and back, which has no setting and no mode
 * @param bare the syncs and the round trip without replicas
 * @param checks whether the figures repeat, in words
 */
record ModesReport(
    String schema,
    boolean quick,
    Machine machine,
    int bytes,
    long roundTripMillis,
    Row hop,
    Map<Steps, Row> bare,
    List<Row> rows,
    List<String> checks) {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(260);
  private static final Duration TIME_LIMIT_OF_EXERCISE = Duration.ofSeconds(80);

  /**
   * The latency of a write, over the samples of all forks.
   *
   * @param mode null for a learner's store
   * @param overQuorum p50 divided by that of a quorum of the same class; for a store, of Replica;
   *     null if no quorum was measured
   * @param needs what the write must wait for; null in memory, and for a learner's store
   * @param overBare p50 divided by that of these steps alone
   */
  record Row(
      Setting setting,
      String implementation,
      Mode mode,
      double p50Micros,
      double p99Micros,
      Figure p50,
      Figure p99,
      Figure overQuorum,
      Steps needs,
      Figure overBare) {
    boolean isLearners() {
      return mode == null || implementation.equals(ModesBenchmark.YOURS);
    }

    String name() {
      return implementation + ", " + words(mode) + ", " + words(setting);
    }
  }

  static ModesReport measure(Effort effort, Consumer<String> progress)
      throws RunnerException, IOException, InterruptedException {
    Forks<Subject> forks = new Forks<>();
    boolean isExercise = Boolean.getBoolean(ModesBenchmark.HAS_MODES);
    Duration limit = isExercise ? TIME_LIMIT_OF_EXERCISE : TIME_LIMIT;
    long began = System.nanoTime();
    int count = effort.isQuick() ? 3 : effort.forks();
    for (int fork = 1; fork <= count; fork++) {
      progress.accept("modes: fork " + fork + " of " + count);
      ChainedOptionsBuilder options = effort
          .options("ModesBenchmark.write", effort.isQuick() ? 120 : 350, 60)
          .param("implementation", "all")
          .param("setting", "MEMORY")
          .param("mode", "QUORUM");
      forks.runInTurns(options, Subject.round(), 1, effort.isQuick() ? 2 : 6);
      if (fork >= 3 && (System.nanoTime() - began) / fork * (fork + 1) > limit.toNanos()) {
        break; // on a slow machine
      }
    }
    List<Row> rows = forks.rows().stream()
        .filter(subject -> subject.setting() != null)
        .map(subject -> row(forks, subject))
        .toList();
    Map<Steps, Row> bare = new EnumMap<>(Steps.class);
    for (Steps steps : Steps.values()) {
      bare.put(steps, row(forks, Subject.bare(steps)));
    }
    Path runs = Path.of(System.getProperty("understudy.runs", "."));
    return new ModesReport(
        "understudy-bench-modes-1",
        effort.isQuick(),
        Machine.here(),
        ModesBenchmark.BYTES,
        ModesBenchmark.ROUND_TRIP.toMillis(),
        row(forks, Subject.HOP),
        bare,
        rows,
        isExercise ? List.of() : ModesChecks.of(effort, rows, runs, ModesChecks.thisMachine()));
  }

  /** The leader syncs before it sends, and a follower before it answers. */
  static Steps needs(Setting setting, Mode mode) {
    if (mode == null || setting == Setting.MEMORY) {
      return null;
    }
    return switch (mode) {
      case ASYNC -> Steps.ONE_SYNC;
      case SEMI_SYNC, QUORUM -> Steps.TWO_SYNCS;
      case SYNC -> setting == Setting.DISTANT ? Steps.SYNCS_AND_TRIP : Steps.TWO_SYNCS;
    };
  }

  private static Row row(Forks<Subject> forks, Subject subject) {
    Figure p50 = percentile(forks, subject, 50);
    Figure p99 = percentile(forks, subject, 99);
    Subject quorum = new Subject(
        subject.setting(),
        subject.mode() == null ? "Replica" : subject.implementation(),
        Mode.QUORUM);
    Figure ratio = forks.rows().contains(quorum) ? p50.over(percentile(forks, quorum, 50)) : null;
    Steps needs = needs(subject.setting(), subject.mode());
    return new Row(
        subject.setting(),
        subject.implementation(),
        subject.mode(),
        p50.median(),
        p99.median(),
        p50,
        p99,
        ratio,
        needs,
        needs == null ? null : p50.over(percentile(forks, Subject.bare(needs), 50)));
  }

  private static Figure percentile(Forks<Subject> forks, Subject subject, int percent) {
    Figure figure = forks
        .figure(subject, fork -> percentile(fork, percent))
        .around(percentile(forks.all(subject), percent));
    long events = forks.all(subject).stream()
        .mapToLong(one -> one.getPrimaryResult().getSampleCount())
        .sum();
    // The chance that no event was above the percentile: p99 needs 299 of them.
    return Math.pow(percent / 100.0, (double) events) > 0.05 ? figure.withoutInterval() : figure;
  }

  private static double percentile(List<IterationResult> iterations, int percent) {
    MultisetStatistics all = new MultisetStatistics();
    iterations.forEach(one -> one.getPrimaryResult()
        .getStatistics()
        .getRawData()
        .forEachRemaining(samples -> all.addValue(samples.getKey(), samples.getValue())));
    return all.getPercentile(percent);
  }

  List<Setting> settings() {
    return rows.stream().map(Row::setting).distinct().toList();
  }

  List<Row> rowsOf(Setting setting) {
    return rows.stream().filter(row -> row.setting() == setting).toList();
  }

  /** The row of {@code Replica}. */
  Row ours(Setting setting, Mode mode) {
    return rowsOf(setting).stream()
        .filter(row -> row.implementation().equals("Replica") && row.mode() == mode)
        .findFirst()
        .orElseThrow();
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
    if (mode == null) {
      return "your store";
    }
    return switch (mode) {
      case ASYNC -> "asynchronous";
      case SEMI_SYNC -> "semi-synchronous";
      case QUORUM -> "quorum";
      case SYNC -> "synchronous";
    };
  }

  /** Two digits and a unit. */
  static String time(double micros) {
    return time(micros, 2);
  }

  static String time(double micros, int digits) {
    BigDecimal rounded = BigDecimal.valueOf(micros).round(new MathContext(digits));
    return rounded.doubleValue() < 1000
        ? rounded.stripTrailingZeros().toPlainString() + " µs"
        : rounded.movePointLeft(3).stripTrailingZeros().toPlainString() + " ms";
  }
}
