package dev.understudy.benchmarks.reports;

import static dev.understudy.benchmarks.ModesBenchmark.ACTIVE_ACTIVE;
import static dev.understudy.benchmarks.ModesBenchmark.LOG_REPLICA;
import static dev.understudy.benchmarks.ModesBenchmark.PARALLEL;
import static dev.understudy.benchmarks.ModesBenchmark.RAFT;
import static dev.understudy.benchmarks.ModesBenchmark.REPLICA;
import static dev.understudy.benchmarks.reports.ModesRun.percentile;

import dev.understudy.benchmarks.ModesBenchmark;
import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.ModesBenchmark.Subject;
import dev.understudy.benchmarks.harness.BareWork.Steps;
import dev.understudy.benchmarks.harness.FairFloor.Syncs;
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
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.RunnerException;

/**
 * The results of {@link ModesBenchmark}, by setting, class and mode.
 *
 * @param hop the handover to an idle event loop and back, which has no setting and no mode
 * @param bare the syncs and the round trip without replicas
 * @param floors the fair floors: the syncs of three replicas by plain threads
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
    Map<Syncs, Row> floors,
    List<Row> rows,
    List<String> checks) {
  static final String UNRELIABLE =
      "These figures are unreliable: threads waited for a core, or the bare work took twice as long"
          + " in one fork as in another. Close other programs, and measure again.";

  private static final Duration TIME_LIMIT = Duration.ofSeconds(260);
  private static final Duration TIME_LIMIT_OF_EXERCISE = Duration.ofSeconds(80);

  /**
   * The latency of a write, over the samples of all forks.
   *
   * @param mode null for a learner's store
   * @param overQuorum p50 divided by that of a quorum of the same class, or else of LogReplica;
   *     null if no quorum was measured
   * @param needs what the write must wait for; null in memory, and for a learner's store
   * @param overBare p50 divided by that of these steps alone
   * @param floor the same syncs by plain threads; null unless all replicas are near and on disk
   * @param overFloor p50 divided by that of this floor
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
      Figure overBare,
      Syncs floor,
      Figure overFloor) {
    boolean isLearners() {
      return mode == null || implementation.equals(ModesBenchmark.YOURS);
    }

    String name() {
      return className() + ", " + modeName() + ", " + words(setting);
    }

    String className() {
      return implementation.equals(PARALLEL) ? REPLICA : implementation;
    }

    String modeName() {
      return switch (mode == null ? "" : implementation) {
        case PARALLEL -> words(mode) + ", parallel sync";
        case RAFT -> "consensus";
        case ACTIVE_ACTIVE -> "last writer wins";
        default -> words(mode);
      };
    }
  }

  static ModesReport measure(Effort effort, Consumer<String> out)
      throws RunnerException, IOException, InterruptedException {
    boolean isExercise = Boolean.getBoolean(ModesBenchmark.HAS_MODES);
    Duration limit = isExercise ? TIME_LIMIT_OF_EXERCISE : TIME_LIMIT;
    Progress progress = new Progress("modes: fork", out);
    Forks<Subject> forks = new ModesRun(effort, ModesBenchmark.ALL, effort.isQuick() ? 2 : 4, limit)
        .run(progress, soFar -> progress.show(latestOnDisk(soFar)));
    List<Row> rows = forks.rows().stream()
        .filter(subject -> subject.setting() != null)
        .map(subject -> row(forks, subject))
        .toList();
    Map<Steps, Row> bare = new EnumMap<>(Steps.class);
    for (Steps steps : Steps.values()) {
      bare.put(steps, row(forks, Subject.bare(steps)));
    }
    Map<Syncs, Row> floors = new EnumMap<>(Syncs.class);
    rows.stream()
        .map(Row::floor)
        .filter(Objects::nonNull)
        .forEach(syncs -> floors.put(syncs, row(forks, Subject.floor(syncs))));
    Path runs = Path.of(System.getProperty("understudy.runs", "."));
    Row hop = row(forks, Subject.HOP);
    List<String> checks;
    if (wasDisturbed(hop, bare)) {
      checks = List.of(UNRELIABLE); // and the next run is not compared with this one
    } else {
      checks =
          isExercise ? List.of() : ModesChecks.of(effort, rows, runs, ModesChecks.thisMachine());
    }
    return new ModesReport(
        "understudy-bench-modes-1",
        effort.isQuick(),
        Machine.here(),
        ModesBenchmark.BYTES,
        ModesBenchmark.ROUND_TRIP.toMillis(),
        hop,
        bare,
        floors,
        rows,
        checks);
  }

  private static String latestOnDisk(Forks<Subject> forks) {
    return forks.rows().stream()
        .filter(it -> it.setting() == Setting.DISK && it.implementation().equals(LOG_REPLICA))
        .map(it -> words(it.mode()) + " " + time(percentile(forks.latest(it), 50)))
        .collect(Collectors.joining(", ", "LogReplica, p50 on disk: ", ""));
  }

  /** The leader syncs before it sends, and a follower before it answers. */
  static Steps needs(Subject subject) {
    if (subject.mode() == null || subject.setting() == Setting.MEMORY) {
      return null;
    }
    return switch (subject.mode()) {
      case ASYNC -> Steps.ONE_SYNC;
      case SEMI_SYNC, QUORUM -> subject.syncsInParallel() ? Steps.ONE_SYNC : Steps.TWO_SYNCS;
      case SYNC -> subject.setting() == Setting.DISTANT ? Steps.SYNCS_AND_TRIP : Steps.TWO_SYNCS;
    };
  }

  /** Active-active peers fetch writes only every 50 ms, so most writes have the disk to themselves. */
  static Syncs floor(Subject subject) {
    if (subject.mode() == null || subject.setting() != Setting.DISK) {
      return null;
    }
    return switch (subject.mode()) {
      case ASYNC -> subject.implementation().equals(ACTIVE_ACTIVE) ? Syncs.ALONE : Syncs.LEADER;
      case SEMI_SYNC, QUORUM -> subject.syncsInParallel() ? Syncs.MAJORITY_AT_ONCE : Syncs.MAJORITY;
      case SYNC -> Syncs.ALL;
    };
  }

  private static Row row(Forks<Subject> forks, Subject subject) {
    Figure p50 = percentile(forks, subject, 50);
    Figure p99 = percentile(forks, subject, 99);
    boolean isLarge =
        subject.mode() != null && List.of(REPLICA, PARALLEL).contains(subject.implementation());
    Subject quorum = new Subject(subject.setting(), isLarge ? REPLICA : LOG_REPLICA, Mode.QUORUM);
    Figure ratio = forks.rows().contains(quorum) ? p50.over(percentile(forks, quorum, 50)) : null;
    Steps needs = needs(subject);
    Syncs floor = floor(subject);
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
        needs == null ? null : p50.over(percentile(forks, Subject.bare(needs), 50)),
        floor,
        floor == null ? null : p50.over(percentile(forks, Subject.floor(floor), 50)));
  }

  /** True if other programs, or other guests of the host, have distorted the figures. */
  boolean wasDisturbed() {
    return wasDisturbed(hop, bare);
  }

  private static boolean wasDisturbed(Row hop, Map<Steps, Row> bare) {
    return hop.p99Micros() > ModesRun.SLOW_HANDOVER_MICROS
        || bare.values().stream().map(Row::p50).anyMatch(p50 -> p50.high() > 2 * p50.low());
  }

  List<Setting> settings() {
    return rows.stream().map(Row::setting).distinct().toList();
  }

  List<Row> rowsOf(Setting setting) {
    return rows.stream().filter(row -> row.setting() == setting).toList();
  }

  /** The row of {@code LogReplica}. */
  Row ours(Setting setting, Mode mode) {
    return find(setting, LOG_REPLICA, mode);
  }

  Row find(Setting setting, String implementation, Mode mode) {
    return rowsOf(setting).stream()
        .filter(row -> row.implementation().equals(implementation) && row.mode() == mode)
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
