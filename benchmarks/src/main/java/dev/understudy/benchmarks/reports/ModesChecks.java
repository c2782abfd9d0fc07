package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.reports.ModesReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.launch.Program;
import dev.understudy.launch.internal.PlainJson;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;

/** Says how far the figures of the modes can be trusted. */
final class ModesChecks {
  private static final double TOLERANCE = 1.15;

  private ModesChecks() {}

  /**
   * The verdicts on a full run, which is then kept for the next one. A quick run gets none.
   *
   * @param runs a folder that is not published, with the last run of each machine that shares it
   */
  static List<String> of(Effort effort, List<Row> rows, Path runs, String machine)
      throws IOException {
    if (effort.isQuick()) {
      return List.of();
    }
    List<Row> ours = rows.stream().filter(row -> !row.isLearners()).toList();
    Path file = runs.resolve("modes-" + Integer.toHexString(machine.hashCode()) + ".json");
    List<Row> earlier = read(file);
    Files.writeString(file, BenchMain.json(ours));
    return names(earlier).equals(names(ours))
        ? List.of(sameWork(ours), repetition(earlier, ours))
        : List.of(sameWork(ours), "There is no earlier run of this machine to compare with.");
  }

  /** Its name and JDK, and on Linux its processor, which a virtual machine changes when it moves. */
  static String thisMachine() throws IOException, InterruptedException {
    Path processors = Path.of("/proc/cpuinfo");
    List<String> lines = Files.isReadable(processors) ? Files.readAllLines(processors) : List.of();
    return Program.of("hostname").answer(Duration.ofSeconds(10)).orElse("")
        + Machine.here()
        + lines.stream().filter(line -> line.startsWith("model")).toList();
  }

  private static List<Row> read(Path file) {
    try {
      return List.of(PlainJson.MAPPER.readValue(file.toFile(), Row[].class));
    } catch (JacksonException missingOrDamaged) {
      return List.of();
    }
  }

  private static List<String> names(List<Row> rows) {
    return rows.stream().map(Row::name).toList();
  }

  private static String repetition(List<Row> earlier, List<Row> rows) {
    return "Does this run agree with the previous one on this machine? Its times: "
        + overlaps(earlier, rows, Row::p50) + " Its ratios to a quorum: "
        + overlaps(withRatio(earlier), withRatio(rows), Row::overQuorum);
  }

  private static List<Row> withRatio(List<Row> rows) {
    return rows.stream()
        .filter(row -> !row.modeName().equals(ModesReport.words(Mode.QUORUM)))
        .toList();
  }

  private static String overlaps(List<Row> earlier, List<Row> rows, Function<Row, Figure> figure) {
    int[] apart = IntStream.range(0, rows.size())
        .filter(i -> !figure.apply(earlier.get(i)).overlaps(figure.apply(rows.get(i))))
        .toArray();
    if (apart.length == 0) {
      return "yes, all " + rows.size() + " intervals overlap.";
    }
    Row first = rows.get(apart[0]);
    return (rows.size() - apart.length) + " of " + rows.size() + " intervals overlap, but \""
        + first.name() + "\" went from " + figure.apply(earlier.get(apart[0])).text() + " to "
        + figure.apply(first).text()
        + (apart.length == 1
            ? ". One such row can be chance."
            : ". Measure again on an idle machine.");
  }

  /**
   * With three replicas, SEMI_SYNC and QUORUM wait for the same acknowledgement. A ratio beyond the
   * tolerance is unclear as long as its interval reaches into it.
   */
  static String sameWork(List<Row> rows) {
    List<Row> semi = rows.stream().filter(row -> row.mode() == Mode.SEMI_SYNC).toList();
    Row worst = Collections.max(semi, Comparator.comparingDouble(ModesChecks::factor));
    boolean isBeyond = semi.stream()
        .map(Row::overQuorum)
        .anyMatch(ratio -> ratio.low() > TOLERANCE || ratio.high() < 1 / TOLERANCE);
    return String.format(
        Locale.ROOT,
        "Semi-synchronous and quorum do the same work. Are they within 15 %%? %s: they differ by up to %.0f %% (%s).",
        factor(worst) <= TOLERANCE ? "Yes" : isBeyond ? "No" : "Unclear",
        100 * (factor(worst) - 1),
        worst.name());
  }

  private static double factor(Row row) {
    return Math.max(row.overQuorum().median(), 1 / row.overQuorum().median());
  }
}
