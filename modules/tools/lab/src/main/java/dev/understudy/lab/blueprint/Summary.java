package dev.understudy.lab.blueprint;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Output;
import java.util.List;
import java.util.stream.Collectors;

/** The course on one screen: what each design costs every day, and what it costs in four failures. */
record Summary(List<SummaryLine> lines) implements CostReport {
  /** Stands for a wait that a person has to end. */
  static final String MANUAL = "manual";

  private static final String HEADER = """
                                                machine lost     site cut off      site lost    bad delete
                                   write linear-                wait   wait                     lost with
      design                       takes izable    wait lost    home   away lost    wait lost  backup  log
      ─────────────────────────── ────── ─────── ───────────  ──────────────────  ───────────  ───────────
      """;
  static final String LEGEND = """
      wait    the longest time in which a client has no write that lasts; none means no wait
      lost    acknowledged writes that are gone; of about 100 a second only 2 can conflict, or 8 in a cut
      down    the wait lasts until the network is repaired, which here takes 4 s
      manual  the wait lasts until a person makes a follower the leader, or restores the backup
      Linearizable means that a single copy could have given every answer, before any manual repair.
      The home site has the leader and one client. It loses that machine, is cut off or is destroyed, or
      every key is deleted. The other client and the second site are 10 ms away, and the third site 40 ms.
      Before a failure, remote copies fall 200 ms behind. A lease soon stops a leader that is cut off.
      The full backup is 3 s old, and only a leader has a log. Writes after a bad delete are not restored.
      """;

  @Override
  public List<Row> rows() {
    return lines.stream().flatMap(line -> line.rows().stream()).toList();
  }

  @Override
  public String table() {
    int runs = rows().get(0).runs().size();
    return HEADER + lines.stream().map(Summary::format).collect(Collectors.joining("\n")) + "\n\n"
        + LEGEND
        + "Each figure is " + (runs == 1 ? "from one run" : "the worst of " + runs + " runs")
        + " in virtual time. See also --details and --help.";
  }

  private static String format(SummaryLine line) {
    return String.format(
        "%-27s %6s %-7s %6s %4s  %6s %6s %4s  %6s %4s  %6s %4s",
        line.name(),
        SummaryCell.write(line).text(),
        Row.linearizable(line.rows()),
        SummaryCell.longerWait(line.machineLost()).text(),
        SummaryCell.lost(line.machineLost()).text(),
        SummaryCell.waitOf(line.cutOff(), "near").text(),
        SummaryCell.waitOf(line.cutOff(), "far").text(),
        SummaryCell.lost(line.cutOff()).text(),
        SummaryCell.longerWait(line.siteLost()).text(),
        SummaryCell.lost(line.siteLost()).text(),
        SummaryCell.lost(line.badDelete()).text(),
        SummaryCell.lostWithLog(line.badDelete()).text());
  }

  @Override
  public ObjectNode figures() {
    ObjectNode object = Output.object("understudy-blueprint-summary-1")
        .put("faultMillis", SummaryLine.CUT.toMillis());
    rows().get(0).runs().keySet().forEach(object.putArray("seeds")::add);
    ArrayNode designs = object.putArray("designs");
    for (SummaryLine line : lines) {
      ArrayNode failures = designs
          .addObject()
          .put("design", line.nameInJson())
          .put("options", line.options())
          .put("writeMillis", line.writeMillis())
          .put("linearizable", Row.linearizable(line.rows()))
          .putArray("failures");
      for (Row row : line.rows()) {
        RowJson.addFigures(failures.addObject().put("failure", EnumNames.word(row.failure())), row);
      }
    }
    return object;
  }

  @Override
  public String svg() {
    return new SummaryChart(lines).draw(table());
  }
}
