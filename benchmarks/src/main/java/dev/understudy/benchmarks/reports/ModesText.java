package dev.understudy.benchmarks.reports;

import static dev.understudy.benchmarks.ModesBenchmark.ACTIVE_ACTIVE;
import static dev.understudy.benchmarks.ModesBenchmark.PARALLEL;
import static dev.understudy.benchmarks.ModesBenchmark.RAFT;
import static dev.understudy.benchmarks.ModesBenchmark.REPLICA;
import static dev.understudy.benchmarks.reports.ModesReport.time;
import static dev.understudy.benchmarks.reports.ModesReport.words;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.harness.BareWork.Steps;
import dev.understudy.benchmarks.reports.ModesReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import java.util.ArrayList;
import java.util.List;

/** The report on the modes for a terminal: its tables, and what their figures mean. */
final class ModesText {
  private final ModesReport report;
  private final boolean hasQuorum; // E06 has none

  ModesText(ModesReport report) {
    this.report = report;
    hasQuorum = report.rows().stream().anyMatch(row -> row.mode() == Mode.QUORUM);
  }

  List<String> tables() {
    List<List<Object>> bare = new ArrayList<>();
    bare.add(bareLine("handover to an idle loop", report.hop()));
    report.bare().forEach((steps, row) -> bare.add(bareLine(steps.words(), row)));
    List<List<Object>> floors = new ArrayList<>();
    report.floors().forEach((syncs, row) -> floors.add(bareLine(syncs.words(), row)));
    List<String> tables = new ArrayList<>();
    tables.add(table(bare, "bare, without replicas", "p50 µs", "p99 µs"));
    tables.add(table(floors, "fair floor: plain threads", "p50 µs", "p99 µs"));
    String ratio = hasQuorum ? "p50 / quorum" : "p50 / LogReplica";
    for (Setting setting : report.settings()) {
      List<List<Object>> writes =
          report.rowsOf(setting).stream().map(this::line).toList();
      tables.add("A write " + words(setting) + "\n"
          + table(writes, "class", "mode", "p50 µs", "p99 µs", ratio, "needs", "p50 / bare"));
    }
    List<List<Object>> parts = report.rows().stream()
        .filter(row -> row.floor() != null)
        .map(this::partsLine)
        .toList();
    tables.add("Where the time of a write on disk goes\n"
        + table(
            parts,
            "class",
            "mode",
            "fair floor",
            "p50 / floor",
            "bare µs",
            "sharing µs",
            "code µs"));
    tables.add("Semi-synchronous: a LogReplica never falls back to asynchronous. "
        + (hasQuorum ? "A Replica" : "Your class") + " does after "
        + SemiSync.DEFAULT.patience().toSeconds() + " s.");
    return tables;
  }

  private static String table(List<List<Object>> lines, String... heads) {
    return Display.table(List.of(heads), lines).text();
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
        row.className(),
        row.modeName(),
        row.p50().text(),
        row.p99().text(),
        ratio.text(),
        row.needs() == null ? otherNeeds : row.needs().words(),
        row.needs() == null ? "" : row.overBare().text());
  }

  private List<Object> partsLine(Row row) {
    return Display.row(
        row.className(),
        row.modeName(),
        row.floor().words(),
        row.overFloor().text(),
        Figure.digits(bare(row.needs())),
        isClear(sharing(row)) ? sharing(row).text() : "unclear",
        isClear(code(row)) ? code(row).text() : "unclear");
  }

  /** What plain threads need beyond the bare work. */
  private Figure sharing(Row row) {
    return floor(row).minus(report.bare().get(row.needs()).p50());
  }

  /** What the replicas need beyond plain threads. */
  private Figure code(Row row) {
    return row.p50().minus(floor(row));
  }

  private Figure floor(Row row) {
    return report.floors().get(row.floor()).p50();
  }

  /** A part of a write's time is known only if it is positive in every fork. */
  private boolean isClear(Figure part) {
    return part.low() > 0 && !report.wasDisturbed();
  }

  /** Says what the rows and columns of the tables are. */
  String legend() {
    String classes = hasQuorum
        ? "LogReplica is the lesson's short class, and Replica the large one. \"p50 / quorum\""
            + " divides Replica by its own quorum, and all others by LogReplica's. "
        : "";
    String store = report.rows().stream().anyMatch(row -> row.mode() == null)
        ? " Your store is divided by LogReplica's quorum, and only you know what it needs."
        : "";
    return classes + "A sync forces data onto the disk. \"needs\" names the row of the first table"
        + " that a write must wait for, and \"p50 / bare\" divides by that row." + store
        + " The fair floor makes the same syncs as the replicas, with a plain thread and a file for"
        + " each, but without a protocol. \"sharing\" is what it needs beyond the bare work, because"
        + " its threads wake each other and share one disk and the cores. \"code\" is the rest of a"
        + " write. A part is \"unclear\" if the machine was busy, or if it came out as zero or less in"
        + " a fork.";
  }

  /** Paragraphs that say where the time goes. */
  List<String> meaning() {
    List<String> paragraphs = new ArrayList<>();
    paragraphs.add("What the figures mean, with the medians (p50) of LogReplica:");
    if (report.settings().contains(Setting.MEMORY)) {
      paragraphs.add(inMemory());
    }
    Mode waiting = hasQuorum ? Mode.QUORUM : Mode.SEMI_SYNC;
    paragraphs.add(
        "On disk, an asynchronous write waits for the leader's sync: "
            + split(report.ours(Setting.DISK, Mode.ASYNC)) + " A " + words(waiting)
            + " write waits for a second sync after it, a follower's: "
            + split(report.ours(Setting.DISK, waiting))
            + " Beyond the syncs, our code encodes the entry, and wakes a thread for each message and each sync.");
    paragraphs.add(distant(waiting));
    if (hasQuorum) {
      paragraphs.add(parallelSync());
      paragraphs.add(consensus());
      paragraphs.add(lastWriterWins());
    }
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

  private String parallelSync() {
    return "Only the large Replica has parallel sync. Its leader then syncs while the followers do,"
        + " and a quorum write takes "
        + exact(report.find(Setting.DISK, PARALLEL, Mode.QUORUM).p50Micros()) + " instead of "
        + exact(report.find(Setting.DISK, REPLICA, Mode.QUORUM).p50Micros())
        + ". It pays at a restart: followers may have entries that the leader has lost, so the leader"
        + " cannot just go on, and clients wait until a leader is promoted.";
  }

  private String consensus() {
    Row raft = report.find(Setting.DISK, RAFT, Mode.QUORUM);
    Row parallel = report.find(Setting.DISK, PARALLEL, Mode.QUORUM);
    return "Raft waits for the same messages and syncs as that quorum, because it votes only when a"
        + " leader has failed. Its write takes " + exact(raft.p50Micros()) + ", which is "
        + raft.p50().over(parallel.p50()).text() + " times as long.";
  }

  private String lastWriterWins() {
    return "With last writer wins, every member takes writes and waits for no other: "
        + exact(report.find(Setting.DISK, ACTIVE_ACTIVE, Mode.ASYNC).p50Micros())
        + " on disk, and "
        + exact(report.find(Setting.DISTANT, ACTIVE_ACTIVE, Mode.ASYNC).p50Micros())
        + " with a distant peer. It pays with its data: a write has one copy until a peer fetches it,"
        + " reads elsewhere are stale until then, and of two concurrent writes one is dropped.";
  }

  private String distant(Mode waiting) {
    return "Only a synchronous write waits for the distant follower: "
        + total(report.ours(Setting.DISTANT, Mode.SYNC)) + "."
        + (report.wasDisturbed() ? "" : partsOfBareWork())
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

  /** Divides a write into its three parts, if this run can tell them apart. */
  private String split(Row row) {
    return isClear(sharing(row)) && isClear(code(row))
        ? "of its " + exact(row.p50Micros()) + ", the bare work takes " + exact(bare(row.needs()))
            + ", sharing the disk and the cores " + exact(sharing(row).median())
            + ", and our code " + exact(code(row).median()) + "."
        : total(row) + "; the machine varied too much to divide the rest.";
  }

  private String total(Row row) {
    return "it takes " + exact(row.p50Micros()) + ", and the bare work " + exact(bare(row.needs()));
  }

  private static String exact(double micros) {
    return time(micros, 3);
  }

  private double bare(Steps steps) {
    return report.bare().get(steps).p50Micros();
  }
}
