package dev.understudy.benchmarks.reports;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.understudy.benchmarks.ModesBenchmark;
import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.ModesBenchmark.Subject;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.benchmarks.statistics.Forks;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import dev.understudy.replication.Mode;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.util.MultisetStatistics;

/**
 * The results of {@link ModesBenchmark}, by setting, class and mode.
 *
 * @param hop the floor, which has no setting and no mode
 * @param checks whether the figures repeat, in words
 */
record ModesReport(
    String schema,
    boolean quick,
    Machine machine,
    int bytes,
    long roundTripMillis,
    Row hop,
    List<Row> rows,
    List<String> checks) {
  private static final double TOLERANCE = 1.15;
  private static final Duration TIME_LIMIT = Duration.ofSeconds(260);
  private static final Duration TIME_LIMIT_OF_EXERCISE = Duration.ofSeconds(80);

  /**
   * The latency of a write, over the samples of all forks.
   *
   * @param mode null for a learner's store
   * @param overQuorum p50 divided by that of a quorum of the same class; for a store, of Replica;
   *     null if no quorum was measured
   */
  record Row(
      Setting setting,
      String implementation,
      Mode mode,
      double p50Micros,
      double p99Micros,
      Figure p50,
      Figure p99,
      Figure overQuorum) {
    boolean isLearners() {
      return mode == null || implementation.equals(ModesBenchmark.YOURS);
    }

    String name() {
      return implementation + ", " + words(mode) + ", " + words(setting);
    }
  }

  static ModesReport measure(Effort effort, Consumer<String> progress) throws RunnerException {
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
    List<Row> rows =
        forks.rows().stream().skip(1).map(subject -> row(forks, subject)).toList();
    File earlier = new File(System.getProperty("understudy.earlier", "."), "modes.json");
    return new ModesReport(
        "understudy-bench-modes-1",
        effort.isQuick(),
        Machine.here(),
        ModesBenchmark.BYTES,
        ModesBenchmark.ROUND_TRIP.toMillis(),
        row(forks, Subject.HOP),
        rows,
        isExercise ? List.of() : checks(effort, rows, earlier));
  }

  /** A quick run gives no verdict. */
  static List<String> checks(Effort effort, List<Row> rows, File earlier) {
    return effort.isQuick()
        ? List.of()
        : List.of(checkSameWork(rows), checkRepetition(rows, earlier));
  }

  private static Row row(Forks<Subject> forks, Subject subject) {
    Figure p50 = percentile(forks, subject, 50);
    Figure p99 = percentile(forks, subject, 99);
    Subject quorum = new Subject(
        subject.setting(),
        subject.mode() == null ? "Replica" : subject.implementation(),
        Mode.QUORUM);
    Figure ratio = forks.rows().contains(quorum) ? p50.over(percentile(forks, quorum, 50)) : null;
    return new Row(
        subject.setting(),
        subject.implementation(),
        subject.mode(),
        p50.median(),
        p99.median(),
        p50,
        p99,
        ratio);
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

  /** With three replicas, SEMI_SYNC and QUORUM wait for the same acknowledgement. */
  static String checkSameWork(List<Row> rows) {
    Map<String, Figure> quotients = new TreeMap<>();
    rows.stream()
        .filter(row -> row.mode() == Mode.SEMI_SYNC)
        .forEach(row -> quotients.put(row.name(), row.overQuorum()));
    return check("semi-synchronous and quorum, which do the same work", quotients);
  }

  /** Compares each ratio with the same one in the report of an earlier run. */
  static String checkRepetition(List<Row> rows, File earlier) {
    Map<String, Figure> quotients = new TreeMap<>();
    try {
      for (Row before : new ObjectMapper().readValue(earlier, ModesReport.class).rows()) {
        rows.stream()
            .filter(row -> before.overQuorum() != null && row.name().equals(before.name()))
            .forEach(row -> quotients.put(
                row.name(),
                Figure.of(
                    List.of(row.overQuorum().median() / before.overQuorum().median()))));
      }
    } catch (IOException none) {
      quotients.clear();
    }
    return quotients.isEmpty()
        ? "To see whether the ratios repeat, run twice with the same --out FOLDER."
        : check("the ratios of this run and of the modes.json that it replaces", quotients);
  }

  /** A quotient beyond the tolerance is unclear as long as its interval reaches into it. */
  private static String check(String what, Map<String, Figure> quotients) {
    String worst = Collections.max(
        quotients.keySet(), Comparator.comparing(name -> factor(quotients.get(name))));
    double factor = factor(quotients.get(worst));
    boolean isBeyond = quotients.values().stream()
        .anyMatch(quotient -> quotient.low() > TOLERANCE || quotient.high() < 1 / TOLERANCE);
    return String.format(
        Locale.ROOT,
        "Within 15 %%: %s? %s: they differ by up to %.0f %% (%s).",
        what,
        factor <= TOLERANCE ? "Yes" : isBeyond ? "No" : "Unclear",
        100 * (factor - 1),
        worst);
  }

  private static double factor(Figure quotient) {
    return Math.max(quotient.median(), 1 / quotient.median());
  }

  Table table() {
    boolean hasQuorum = rows.stream().allMatch(row -> row.overQuorum() != null);
    List<List<Object>> lines = new ArrayList<>();
    lines.add(
        Display.row("none", "", "the bare hop", hop.p50().text(), hop.p99().text(), ""));
    rows.forEach(row -> lines.add(Display.row(
        words(row.setting()),
        row.implementation(),
        words(row.mode()),
        row.p50().text(),
        row.p99().text(),
        (hasQuorum ? row.overQuorum() : overOurs(row)).text())));
    String ratio = hasQuorum ? "p50 / quorum" : "p50 / Replica";
    return Display.table(List.of("copies", "class", "mode", "p50 µs", "p99 µs", ratio), lines);
  }

  private Figure overOurs(Row row) {
    Row ours = rows.stream()
        .filter(one -> !one.isLearners() && one.setting() == row.setting())
        .filter(one -> one.mode() == row.mode())
        .findFirst()
        .orElseThrow();
    return row.p50().over(ours.p50());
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
    BigDecimal rounded = BigDecimal.valueOf(micros).round(new MathContext(2));
    return rounded.doubleValue() < 1000
        ? rounded.stripTrailingZeros().toPlainString() + " µs"
        : rounded.movePointLeft(3).stripTrailingZeros().toPlainString() + " ms";
  }
}
