package dev.understudy.lab.store;

import dev.understudy.display.Bar;
import dev.understudy.display.BarChart;
import dev.understudy.display.Display;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Seed;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.recovery.RestoreDrill;
import dev.understudy.recovery.RestoreRun;
import dev.understudy.recovery.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Measures the steps of an outage when a database is restored from its backups. */
@Command(
    name = "restore-drill",
    description = {
      "Destroys a database while clients write, in virtual time, replaces it by "
          + "another machine restored from the backups, and measures the five steps of the "
          + "outage as clients saw them.",
      "",
      "Only size divided by rate matters: 16 MiB at 1 MiB/s take as long as 1 GiB at 64 MiB/s."
    },
    footer = {
      "",
      "Exit code: 0 the steps are what the clients waited, 1 they are not, 2 wrong usage."
    })
final class BackupRestoreDrill implements Callable<Integer> {
  private static final String SCHEMA = "understudy-restore-drill-1";
  private static final long MEBIBYTE = 1 << 20;

  @Option(
      names = "--data",
      paramLabel = "MIB",
      split = ",",
      defaultValue = "4,16,64",
      description = "how much data, in MiB, for each bar; ${DEFAULT-VALUE} unless given")
  private List<Integer> data;

  @Option(
      names = "--rate",
      paramLabel = "MIB",
      defaultValue = "1",
      description = "how many MiB are read in a second; ${DEFAULT-VALUE} unless given")
  private int rate;

  @Mixin
  private Seed seed;

  @Mixin
  private final Output output;

  @Option(names = "--svg", paramLabel = "FILE", description = "draw the stacked bars")
  private Path svg;

  private final BiFunction<RestoreDrill.Setting, Long, RestoreRun> drill;

  BackupRestoreDrill(Console console) {
    this(console, RestoreDrill::run);
  }

  BackupRestoreDrill(Console console, BiFunction<RestoreDrill.Setting, Long, RestoreRun> drill) {
    this.drill = drill;
    output = new Output(console);
  }

  @Override
  public Integer call() {
    for (int mebibytes : data) {
      if (mebibytes < 1 || mebibytes > 128) {
        throw new WrongInput("--data " + mebibytes + ": give 1 to 128 MiB each");
      }
    }
    if (rate < 1 || rate > 1024) {
      throw new WrongInput("--rate " + rate + ": give 1 to 1024 MiB a second");
    }
    FileFormat.SVG.check(svg);
    List<RestoreRun> runs = data.stream().map(this::run).toList();
    BarChart chart = chart(runs);
    output.write(svg, chart::svg);
    List<String> broken =
        runs.stream().flatMap(run -> run.drill().violations().stream()).toList();
    output.answer(() -> json(runs), () -> text(chart, broken));
    return Exit.of(broken.isEmpty());
  }

  private RestoreRun run(int mebibytes) {
    return drill.apply(
        RestoreDrill.Setting.ofBytes(mebibytes * MEBIBYTE).withBytesPerSecond(rate * MEBIBYTE),
        seed.value());
  }

  private BarChart chart(List<RestoreRun> runs) {
    Bar[] bars = runs.stream()
        .map(run ->
            Bar.of(run.setting().bytes() / MEBIBYTE + " MiB at " + rate + " MiB/s", run.seconds()))
        .toArray(Bar[]::new);
    return Display.stackedBars("Where the time of an outage goes", "seconds", Step.words(), bars);
  }

  private static String text(BarChart chart, List<String> broken) {
    return broken.isEmpty()
        ? chart.text() + "\nholds: in each run the steps together are what the clients waited"
        : Stream.concat(Stream.of(chart.text()), broken.stream().map(b -> "DOES NOT HOLD: " + b))
            .reduce((before, line) -> before + "\n" + line)
            .orElseThrow();
  }

  private ObjectNode json(List<RestoreRun> runs) {
    ObjectNode object = Output.object(SCHEMA).put("seed", seed.value());
    ArrayNode array = object.putArray("runs");
    for (RestoreRun run : runs) {
      ObjectNode entry = array
          .addObject()
          .put("bytes", run.setting().bytes())
          .put("bytesPerSecond", run.setting().bytesPerSecond())
          .put("restoredBytes", run.restoredBytes())
          .put("replayedRecords", run.replayed())
          .put("lost", run.drill().lost())
          .put("rpoMillis", run.drill().rpo().toMillis());
      ObjectNode steps = entry.putObject("stepMillis");
      run.steps().forEach((step, time) -> steps.put(step.word(), time.toMillis()));
      entry.put("rtoMillis", run.total().toMillis());
      ArrayNode violations = entry.putArray("violations");
      run.drill().violations().forEach(violations::add);
    }
    return object;
  }
}
