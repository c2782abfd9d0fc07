package dev.understudy.benchmarks.reports;

import dev.understudy.display.Rendered;
import dev.understudy.launch.internal.PlainJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the reports of a run into a folder: {@code PART.json} and the charts, which are kept, and
 * {@code answer/text} and {@code answer/json}, which the command line prints.
 */
final class Results {
  private static final String QUICK = """
      A quick run is rough, and its figures differ from the published ones. It warms up for seconds,
      while Java can need a minute under load to compile its code.
      Brackets show only the spread within this run.""";

  private final Path folder;
  private final Effort effort;
  private final List<Object> reports = new ArrayList<>();
  private final List<String> paragraphs = new ArrayList<>();
  private final Set<String> legend = new LinkedHashSet<>();
  private final List<String> conclusions = new ArrayList<>();

  Results(Path folder, Effort effort) {
    this.folder = folder;
    this.effort = effort;
  }

  void add(String part, Object report) throws IOException {
    JsonNode json = PlainJson.MAPPER.valueToTree(report);
    if (effort.isQuick()) {
      json.findParents("verdict")
          .forEach(ratio -> ((ObjectNode) ratio).put("reached", false).put("verdict", ""));
    }
    reports.add(json);
    legend.add(meaningOfBrackets(part, report));
    Files.writeString(folder.resolve(part + ".json"), BenchMain.json(json));
    switch (report) {
      case ReplicationReport replication -> {
        describe(replication.machine(), replication.table());
        replication.memoryTable().ifPresent(memory -> paragraphs.add(memory.text()));
        paragraphs.add(Ratio.table(replication.ratios()).text());
        if (part.equals("replication")) {
          draw(replication);
        }
      }
      case ModesReport modes -> {
        ModesText text = new ModesText(modes);
        describe(modes.machine());
        if (modes.wasDisturbed()) {
          paragraphs.add(
              wrapped(ModesReport.UNRELIABLE)); // before the tables; its checks repeat it
        }
        paragraphs.addAll(text.tables());
        paragraphs.add(wrapped(text.legend()));
        Files.writeString(folder.resolve("modes.svg"), ModesChart.svg(modes));
        conclusions.addAll(modes.checks());
        conclusions.addAll(text.meaning());
      }
      case ModesSummary summary -> {
        paragraphs.add(summary.table());
        paragraphs.add(ModesSummary.MEANING);
        Files.writeString(folder.resolve(part + ".txt"), summary.table() + "\n");
      }
      case LoadReport load -> {
        describe(load.machine(), load.table());
        Files.writeString(folder.resolve("load.svg"), load.svg());
      }
      case EtcdReport etcd ->
        describe(
            etcd.machine() + "; " + etcd.etcd(),
            etcd.throughputTable(),
            etcd.failoverTable(),
            Ratio.table(etcd.ratios()));
      case PostgresReport postgres -> {
        describe(
            postgres.conditions(),
            PostgresReport.table(postgres.rows()),
            Ratio.table(postgres.ratios()));
        Files.writeString(folder.resolve("postgres.svg"), postgres.svg());
      }
      case LibraryReport library ->
        describe(
            library.conditions(),
            PostgresReport.table(library.rows()),
            Ratio.table(library.ratios()));
      case SimulatorReport simulator ->
        describe(simulator.machine(), simulator.table(), Ratio.table(simulator.ratios()));
      case CheckerReport checker ->
        describe(checker.machine() + "; before: " + checker.warmUp(), checker.table());
      case CrdtReport crdt -> describe(crdt.machine(), crdt.table(), Ratio.table(crdt.ratios()));
      case SnapshotReport snapshot -> describe(snapshot.machine(), snapshot.table());
      case FailoverReport failover ->
        describe(failover.machine(), failover.table(), Ratio.table(failover.ratios()));
      case EnduranceReport endurance -> describe(endurance.machine(), endurance.table());
      default -> {
        StorageReport storage = (StorageReport) report;
        describe(storage.machine(), storage.table(), Ratio.table(storage.ratios()));
      }
    }
  }

  void writeAnswer() throws IOException {
    Path answer = Files.createDirectories(folder.resolve("answer"));
    paragraphs.add(effort.isQuick() ? QUICK : String.join("\n", legend));
    conclusions.forEach(text -> paragraphs.add(wrapped(text)));
    Files.writeString(answer.resolve("text"), String.join("\n\n", paragraphs));
    Map<String, Object> all =
        new TreeMap<>(Map.of("schema", "understudy-bench-1", "reports", reports));
    Files.writeString(answer.resolve("json"), BenchMain.json(all).strip());
  }

  private static String meaningOfBrackets(String part, Object report) {
    if (report instanceof ModesReport modes) {
      return "In modes, brackets give the range of "
          + modes.hop().p50().values().size()
          + " forks (fresh JVMs). A p99 without them had too few samples.";
    }
    return switch (part) {
      case "modes-summary" ->
        "For p99, more modes and where the time goes: ./lab bench modes --details";
      case "crdt", "checker", "snapshot" ->
        "In " + part + " there is one start: brackets show only its spread.";
      default -> "Brackets give the interval from five starts.";
    };
  }

  /** Breaks lines at 100 columns, but not between a number and its unit. */
  private static String wrapped(String text) {
    return text.replaceAll("(.{1,100})((?<!\\d) |$)", "$1\n").strip();
  }

  private void describe(Object conditions, Rendered... tables) {
    paragraphs.add(conditions.toString());
    for (Rendered table : tables) {
      paragraphs.add(table.text());
    }
  }

  private void draw(ReplicationReport report) throws IOException {
    Files.writeString(folder.resolve("latency.svg"), report.latency());
    Files.writeString(folder.resolve("throughput.svg"), report.throughput());
    var onDisk = report.throughputOnDisk();
    if (onDisk.isPresent()) {
      Files.writeString(folder.resolve("throughput-on-disk.svg"), onDisk.get());
    }
  }
}
