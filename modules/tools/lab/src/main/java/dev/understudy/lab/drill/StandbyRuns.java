package dev.understudy.lab.drill;

import dev.understudy.checker.DrillReport;
import dev.understudy.display.BarChart;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.DurationConverter;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Rounds;
import dev.understudy.lab.cli.Seeds;
import dev.understudy.standby.Cost;
import dev.understudy.standby.Phase;
import dev.understudy.standby.Setting;
import dev.understudy.standby.StandbyFigures;
import dev.understudy.standby.StandbyKind;
import dev.understudy.standby.StandbyReport;
import dev.understudy.standby.StandbyRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Performs the runs of drills with standbys, and prints their reports. */
final class StandbyRuns {
  private static final String SCHEMA = "understudy-standby-1";

  private static final long MAX_MINUTES = 25; // the clients give up after 30

  /**
   * A drill.
   *
   * @param name the name of its report
   * @param run performs the run of a seed
   */
  record Drill(String name, LongFunction<StandbyRun> run) {}

  /**
   * The texts of the report.
   *
   * @param title the title of the picture
   * @param setting what the drills assume
   * @param notes creates sentences about the reports
   */
  record Telling(
      String title, Setting setting, Function<List<StandbyReport>, List<String>> notes) {}

  @Mixin
  private final Seeds seeds = new Seeds(20, 100_000);

  @Mixin
  private final Output output;

  @Option(names = "--svg", paramLabel = "FILE", description = "draw a breakdown of each outage")
  private Path svg;

  @Option(
      names = "--reaction",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "how long a person needs to confirm the loss before a warm standby is promoted")
  private Duration reaction;

  @Option(
      names = "--provisioning",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "how long it takes to get the machine for a cold standby")
  private Duration provisioning;

  private final Rounds rounds;

  StandbyRuns(Console console, Interruption interruption) {
    output = new Output(console);
    rounds = new Rounds(output, interruption, "drill", "runs of each");
  }

  /** This setting, with the times that options have changed. */
  Setting setting(Setting usual) {
    Times.check("--reaction", reaction, MAX_MINUTES);
    Times.check("--provisioning", provisioning, MAX_MINUTES);
    return new Setting(
        usual.bytes(),
        usual.heartbeat(),
        usual.misses(),
        Objects.requireNonNullElse(reaction, usual.decision()),
        usual.backupEvery(),
        Objects.requireNonNullElse(provisioning, usual.provisioning()),
        usual.bytesPerSecond(),
        usual.perRecord());
  }

  private static Assumptions assumptions(Setting setting) {
    return new Assumptions()
        .add("the monitor asks every " + Times.text(setting.heartbeat())
            + ", and suspects the leader after " + setting.misses() + " missing answers")
        .add(
            "reactionMillis",
            setting.decision(),
            "a warm standby waits " + Times.text(setting.decision())
                + " for a person's decision (--reaction); a person usually takes minutes")
        .add(
            "provisioningMillis",
            setting.provisioning(),
            "a cold standby waits " + Times.text(setting.provisioning())
                + " for its machine (--provisioning)");
  }

  /** Runs all these drills, seed by seed, prints the reports, and returns the exit code. */
  int make(List<Drill> drills, Telling telling) {
    FileFormat.SVG.check(svg);
    return rounds.collect(
        seeds.list(),
        seed -> drills.stream().map(drill -> drill.run().apply(seed)).toList(),
        bySeed -> answer(telling, reports(drills, bySeed)));
  }

  private static List<StandbyReport> reports(List<Drill> drills, List<List<StandbyRun>> bySeed) {
    return IntStream.range(0, drills.size())
        .mapToObj(i -> new StandbyReport(
            drills.get(i).name(), bySeed.stream().map(runs -> runs.get(i)).toList()))
        .toList();
  }

  private Judgement answer(Telling telling, List<StandbyReport> reports) {
    BarChart chart = StandbyFigures.phases(telling.title(), reports);
    List<String> broken =
        reports.stream().flatMap(report -> report.violations().stream()).toList();
    Assumptions assumed = assumptions(telling.setting());
    Judgement judgement = output.overall(Judgement.of(broken.isEmpty()));
    output.answer(
        () -> json(reports, assumed),
        () -> text(chart, reports, telling.notes().apply(reports), assumed) + "\n\n"
            + verdict(judgement, broken));
    output.write(svg, () -> chart.svg());
    return judgement;
  }

  private static String text(
      BarChart chart, List<StandbyReport> reports, List<String> notes, Assumptions assumed) {
    List<String> paragraphs =
        new ArrayList<>(List.of(StandbyFigures.table(reports).text(), chart.text()));
    paragraphs.addAll(notes);
    paragraphs.add(assumed.text());
    return String.join("\n\n", paragraphs);
  }

  private static String verdict(Judgement judgement, List<String> broken) {
    return judgement == Judgement.BROKEN
        ? broken.stream().map(judgement::line).collect(Collectors.joining("\n"))
        : judgement.line(
            "the phases are what the clients waited, and what is lost is exactly what the one"
                + " who took over had never received");
  }

  /** Scales the loss of a cold standby to this interval between backups. */
  static List<String> notes(List<StandbyReport> reports, Setting setting, Duration interval) {
    return reports.stream()
        .filter(report -> report.runs().get(0).kind() == StandbyKind.COLD)
        .map(report -> StandbyFigures.standsFor(report, setting, interval))
        .toList();
  }

  private static ObjectNode json(List<StandbyReport> reports, Assumptions assumed) {
    ObjectNode object = Output.object(SCHEMA).put("runs", reports.get(0).runs().size());
    ArrayNode rows = object.putArray("standbys");
    reports.forEach(report -> fill(rows.addObject(), report));
    assumed.addTo(object);
    return object;
  }

  private static void fill(ObjectNode row, StandbyReport report) {
    DrillReport drills = report.drills();
    row.put("name", report.name());
    row.set("rtoMillis", DrillAnswer.json(drills.rtoMillis()).without("p99"));
    row.set("rpoMillis", DrillAnswer.json(drills.rpoMillis()).without("p99"));
    ObjectNode phases = row.putObject("phaseMillis");
    for (Phase phase : Phase.values()) {
      phases.put(phase.word(), Math.round(report.meanSeconds()[phase.ordinal()] * 1000));
    }
    row.put("acknowledged", drills.acknowledged())
        .put("lost", drills.lost())
        .put("notRecovered", drills.notRecovered())
        .put("machines", report.machines())
        .put("bytes", Math.round(report.mean(Cost::bytes)))
        .put("messagesPerWrite", rounded(report.mean(Cost::messagesPerWrite)))
        .put("lagMillis", rounded(report.meanLag()))
        .put("writeMillis", rounded(report.mean(Cost::writeMillis)));
    ArrayNode violations = row.putArray("violations");
    report.violations().forEach(violations::add);
  }

  private static double rounded(double value) {
    return Math.round(value * 1000) / 1000.0;
  }
}
