package dev.understudy.lab.drill;

import dev.understudy.detection.experiment.Experiment;
import dev.understudy.detection.experiment.Figures;
import dev.understudy.detection.experiment.Result;
import dev.understudy.detection.experiment.Setting;
import dev.understudy.detection.experiment.Trouble;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Rounds;
import dev.understudy.lab.cli.Seed;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares how quickly failure detectors notice a crash, and how often they are wrong. */
@Command(
    name = "detectors",
    description = {
      "Measures how quickly failure detectors notice a crash, and how often they "
          + "mistake other problems for one: network glitches, garbage collection, "
          + "overload, a failed switch.",
      "",
      "Each simulated hour has one kind of problem, eleven times, and a crash at the "
          + "end. The percentages say how many of these problems raised a false alarm. An "
          + "interrupted measurement reports the hours that were completed."
    },
    footer = {"", "Exit code: 0 measured, 2 wrong usage, 130 interrupted."})
public final class DetectorsCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-detectors-1";
  private static final int LEAST_HOURS = Trouble.values().length; // one for each kind
  private static final int MOST_HOURS = 100_000;

  @Option(
      names = "--hours",
      paramLabel = "N",
      defaultValue = "1000",
      description = "how many simulated hours; ${DEFAULT-VALUE} unless given")
  private int hours;

  @Mixin
  private Seed seed;

  @Mixin
  private final Output output;

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description = "draw detection time against false alarms")
  private Path svg;

  private final Rounds rounds;

  public DetectorsCommand(Console console, Interruption interruption) {
    this.output = new Output(console);
    this.rounds = new Rounds(output, interruption, "detectors", "hours");
  }

  @Override
  public Integer call() {
    WrongInput.checkRange("--hours", hours, LEAST_HOURS, MOST_HOURS);
    FileFormat.SVG.check(svg);
    Experiment experiment = new Experiment(Setting.usual(), seed.value());
    return rounds.play(
        Collections.nCopies(hours, seed.value()),
        0,
        (done, sameSeed) -> {
          experiment.runHour();
          return done + 1;
        },
        done -> answer(experiment.results(), done));
  }

  private Judgement answer(List<Result> results, int done) {
    output.answer(
        () -> json(results, done),
        () -> Figures.table(results).text() + "\n\n" + done + " hours, seed " + seed.value()
            + "; the last four columns: how many of 100 such troubles were taken for a crash");
    output.write(svg, () -> Figures.chart(results).svg());
    return Judgement.HOLDS; // a measurement makes no promise
  }

  private ObjectNode json(List<Result> results, int done) {
    ObjectNode object = Output.object(SCHEMA).put("hours", done).put("seed", seed.value());
    ArrayNode rows = object.putArray("results");
    for (Result result : results) {
      ObjectNode row = rows.addObject()
          .put("setting", result.setting())
          .put("needed", result.needed())
          .put("observers", result.observers());
      row.putObject("detectionSeconds").put("p50", result.detection()).put("max", result.slowest());
      ObjectNode alarms = row.putObject("falseAlarmPercent");
      result
          .falseAlarms()
          .forEach((trouble, share) -> alarms.put(trouble.word(), Math.round(share * 10) / 10.0));
    }
    return object;
  }
}
