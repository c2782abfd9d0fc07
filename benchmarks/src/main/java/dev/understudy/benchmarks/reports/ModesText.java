package dev.understudy.benchmarks.reports;

import static dev.understudy.benchmarks.reports.ModesReport.time;
import static dev.understudy.benchmarks.reports.ModesReport.words;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.harness.BareWork.Steps;
import dev.understudy.benchmarks.reports.ModesReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.replication.Mode;
import java.util.ArrayList;
import java.util.List;

/** The report on the modes for a terminal: its tables, and what their figures mean. */
final class ModesText {
  /** A handover takes this long only if its thread had to wait for a core. */
  private static final double SLOW_HANDOVER_MICROS = 1000;

  private final ModesReport report;
  private final boolean hasQuorum; // E06 has none

  ModesText(ModesReport report) {
    this.report = report;
    hasQuorum = report.rows().stream().anyMatch(row -> row.mode() == Mode.QUORUM);
  }

  List<String> tables() {
    List<List<Object>> lines = new ArrayList<>();
    lines.add(bareLine("handover to an idle loop", report.hop()));
    report.bare().forEach((steps, row) -> lines.add(bareLine(steps.words(), row)));
    List<String> tables = new ArrayList<>();
    tables.add(Display.table(List.of("bare, without replicas", "p50 µs", "p99 µs"), lines)
        .text());
    String ratio = hasQuorum ? "p50 / quorum" : "p50 / Replica";
    List<String> heads = List.of("class", "mode", "p50 µs", "p99 µs", ratio, "needs", "p50 / bare");
    for (Setting setting : report.settings()) {
      List<List<Object>> writes =
          report.rowsOf(setting).stream().map(this::line).toList();
      tables.add(
          "A write " + words(setting) + "\n" + Display.table(heads, writes).text());
    }
    return tables;
  }

  private static List<Object> bareLine(String name, Row row) {
    return Display.row(name, row.p50().text(), row.p99().text());
  }

  private List<Object> line(Row row) {
    Figure ratio = hasQuorum
        ? row.overQuorum()
        : row.p50().over(report.ours(row.setting(), row.mode()).p50());
    String otherNeeds = row.setting() == Setting.MEMORY ? "no disk" : "unknown";
    return Display.row(
        row.implementation(),
        words(row.mode()),
        row.p50().text(),
        row.p99().text(),
        ratio.text(),
        row.needs() == null ? otherNeeds : row.needs().words(),
        row.needs() == null ? "" : row.overBare().text());
  }

  /** Says what the rows and columns of the tables are. */
  String legend() {
    String classes = hasQuorum
        ? "LogReplica is the lesson's short class, and Replica the full one. \"p50 / quorum\""
            + " divides by the quorum of the same class. "
        : "";
    String store = report.rows().stream().anyMatch(row -> row.mode() == null)
        ? " Your store is divided by Replica's quorum, and only you know what it needs."
        : "";
    return classes + "A sync forces data onto the disk. \"needs\" names the row of the first table"
        + " that a write must wait for, and \"p50 / bare\" divides by that row." + store;
  }

  /** Paragraphs that say where the time goes. */
  List<String> meaning() {
    List<String> paragraphs = new ArrayList<>();
    if (wasDisturbed()) {
      paragraphs.add(
          "These figures are unreliable: threads waited for a core, or the bare work took"
              + " twice as long in one fork as in another. Close other programs, and measure again.");
    }
    paragraphs.add("What the figures mean, with the medians (p50) of Replica:");
    if (report.settings().contains(Setting.MEMORY)) {
      paragraphs.add(inMemory());
    }
    Mode waiting = hasQuorum ? Mode.QUORUM : Mode.SEMI_SYNC;
    paragraphs.add("On disk, an asynchronous write waits for the leader's sync: "
        + split(report.ours(Setting.DISK, Mode.ASYNC)) + " A " + words(waiting)
        + " write waits for a second sync after it, a follower's: "
        + split(report.ours(Setting.DISK, waiting))
        + " A write also encodes its entry and wakes a thread for each message and each sync, and the"
        + " three replicas queue for one disk.");
    paragraphs.add(distant(waiting));
    return paragraphs;
  }

  private String inMemory() {
    return "In memory, a write only computes and wakes threads: "
        + time(report.ours(Setting.MEMORY, Mode.ASYNC).p50Micros()) + " if it is asynchronous, and "
        + time(report.ours(Setting.MEMORY, Mode.QUORUM).p50Micros())
        + " if it waits for a quorum. The handover to an idle loop, "
        + time(report.hop().p50Micros())
        + ", is no lower limit: it must wake the loop's thread, while a write may find the leader awake.";
  }

  private boolean wasDisturbed() {
    return report.hop().p99Micros() > SLOW_HANDOVER_MICROS
        || report.bare().values().stream()
            .map(Row::p50)
            .anyMatch(p50 -> p50.high() > 2 * p50.low());
  }

  private String distant(Mode waiting) {
    return "Only a synchronous write waits for the distant follower: "
        + split(report.ours(Setting.DISTANT, Mode.SYNC)) + (wasDisturbed() ? "" : partsOfBareWork())
        + " A " + words(waiting) + " write needs only the near follower, and takes "
        + exact(report.ours(Setting.DISTANT, waiting).p50Micros()) + ".";
  }

  private String partsOfBareWork() {
    double nominal = report.roundTripMillis() * 1e3;
    double syncs = bare(Steps.SYNCS_AND_TRIP) - bare(Steps.ROUND_TRIP);
    String ofSyncs = syncs > 1.5 * bare(Steps.TWO_SYNCS)
        ? "the remaining " + time(syncs)
            + " for two syncs, which are slower after the disk was idle"
        : "two syncs";
    return " The bare work is " + time(nominal) + " of distance, "
        + time(bare(Steps.ROUND_TRIP) - nominal)
        + " by which the two timers that simulate it are late, and " + ofSyncs + ".";
  }

  /** Divides a write into the bare work and the rest, if this run can tell them apart. */
  private String split(Row row) {
    String both =
        "it takes " + exact(row.p50Micros()) + ", and the bare work " + exact(bare(row.needs()));
    return row.overBare().low() > 1 && !wasDisturbed()
        ? both + ", which leaves about " + time(row.p50Micros() - bare(row.needs()))
            + " for the replicas."
        : both + "; the machine varied too much to tell what the replicas add.";
  }

  private static String exact(double micros) {
    return time(micros, 3);
  }

  private double bare(Steps steps) {
    return report.bare().get(steps).p50Micros();
  }
}
