package dev.understudy.benchmarks.reports;

import static dev.understudy.benchmarks.reports.ModesRun.percentile;

import dev.understudy.benchmarks.ModesBenchmark;
import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.ModesBenchmark.Subject;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.benchmarks.statistics.Forks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.RunnerException;

/**
 * The median latency of a write in five modes, for one screen.
 *
 * @param forks the number of JVMs that have measured; one gives only rough figures
 * @param waitedForCores whether even the handover to an idle loop was slow at times
 */
record ModesSummary(
    String schema, Machine machine, int forks, boolean waitedForCores, List<Row> rows) {
  static final String MEANING = """
      Active-active waits for no other member, but the last writer wins: of two concurrent writes, one
        is dropped.
      Asynchronous waits only for the leader's disk, so the latest writes are lost with the leader.
      A quorum also waits for the nearer follower, so the loss of one replica loses no write.
      Raft waits for a quorum too, but syncs on the leader and the followers at the same time.
      Synchronous waits for all followers, so each has every write. The most distant one sets the pace,
        and a failed one stops all writes.""";

  private static final List<Setting> SETTINGS = List.of(Setting.DISK, Setting.DISTANT);
  private static final Duration TIME_LIMIT = Duration.ofSeconds(150);
  private static final int ROUNDS = 8;
  private static final int LONGEST_BAR = 40;
  private static final String EIGHTHS = " ▏▎▍▌▋▊▉";

  /** The median latency of one mode in one setting, and the class that was measured. */
  record Row(Setting setting, String mode, String implementation, Figure p50Micros) {}

  /** Prints a rough table after the first fork. */
  static ModesSummary measure(Consumer<String> out) throws RunnerException {
    ModesRun run = new ModesRun(Effort.FULL, ModesBenchmark.SUMMARY, ROUNDS, TIME_LIMIT);
    return of(run.run(new Progress("modes: fork", out), soFar -> {
      if (soFar.count() == 1) {
        out.accept("\n" + of(soFar).table() + "\n");
      }
    }));
  }

  private static ModesSummary of(Forks<Subject> forks) {
    List<Row> rows = SETTINGS.stream()
        .flatMap(setting -> Subject.summary(setting).stream())
        .map(
            it -> new Row(it.setting(), nameOf(it), it.implementation(), percentile(forks, it, 50)))
        .toList();
    boolean waited = percentile(forks, Subject.HOP, 99).median() > ModesRun.SLOW_HANDOVER_MICROS;
    return new ModesSummary(
        "understudy-bench-modes-summary-1", Machine.here(), forks.count(), waited, rows);
  }

  private static String nameOf(Subject subject) {
    return switch (subject.implementation()) {
      case ModesBenchmark.ACTIVE_ACTIVE -> "active-active";
      case ModesBenchmark.RAFT -> "Raft";
      default -> ModesReport.words(subject.mode());
    };
  }

  /** The figures with their bars, which all have the same scale. */
  String table() {
    List<String> lines = new ArrayList<>(heading());
    for (Setting setting : SETTINGS) {
      lines.add("");
      lines.add(
          setting == Setting.DISK
              ? "three replicas on disk"
              : "the same, with one of them " + ModesBenchmark.ROUND_TRIP.toMillis() + " ms away");
      rows.stream().filter(row -> row.setting() == setting).map(this::line).forEach(lines::add);
    }
    return String.join("\n", lines);
  }

  private List<String> heading() {
    String first = forks == 1
        ? "Rough, from the first fork: the median latency of a write of 1 KiB, in ms"
        : "Median latency of a write of 1 KiB in ms, and its range over " + forks
            + " forks (fresh JVMs)";
    return isUnreliable()
        ? List.of(
            first, "Unreliable: the machine was busy. Close other programs, and measure again.")
        : List.of(first, machine.toString());
  }

  private boolean isUnreliable() {
    Stream<Figure> figures = rows.stream().map(Row::p50Micros);
    return waitedForCores || (forks > 1 && figures.anyMatch(it -> it.high() > 2 * it.low()));
  }

  private String line(Row row) {
    Figure micros = forks == 1 ? row.p50Micros().withoutInterval() : row.p50Micros();
    String millis = Figure.text(micros.median() / 1e3, micros.low() / 1e3, micros.high() / 1e3);
    return "  %-14s %-16s %-24s %s"
        .formatted(row.mode(), row.implementation(), millis, bar(micros.median()));
  }

  private String bar(double micros) {
    double greatest =
        rows.stream().mapToDouble(row -> row.p50Micros().median()).max().orElseThrow();
    int eighths = (int) Math.max(1, Math.round(8 * LONGEST_BAR * micros / greatest));
    return ("█".repeat(eighths / 8) + EIGHTHS.charAt(eighths % 8)).strip();
  }
}
