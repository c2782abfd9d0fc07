package dev.understudy.lab.runs;

import dev.understudy.chaos.Failure;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.Scenario;
import dev.understudy.lab.cli.AtomicFile;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Folders;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.NearMisses;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.SeedConverter;
import dev.understudy.lab.cli.Stoppable;
import dev.understudy.lab.cli.WakeOrderOption;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.zoo.soak.Soak;
import dev.understudy.zoo.soak.SoakFigures;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs new seeds against all or some subjects, for some minutes or a number of seeds. */
@Command(
    name = "soak",
    description = {
      "Runs new seeds against all subjects of chaos and all scenarios, for a time or "
          + "a number of runs. Reduces the schedules that fail, and saves them for ./lab "
          + "replay.",
      "",
      "An interrupted soak reports the runs that were completed. Unless one of them failed, its"
          + " verdict is unknown."
    },
    footer = {
      "",
      "Exit code: 0 every promise held, 1 one did not, 2 wrong usage, 3 unknown (the time ended"
          + " before --seeds, the checker gave up, or an event was never seen), 130 interrupted."
    })
public final class SoakCommand implements Callable<Integer> {
  private static final double MOST_MINUTES = 100_000;

  @Parameters(
      paramLabel = "NAME",
      arity = "0..*",
      description = "subjects and scenarios; all unless given (--list names them)")
  private List<String> names = List.of();

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description = "how long, but without --seeds at least one seed of each; may be a fraction")
  private Double minutes;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "how many seeds of each; --minutes is then a time limit")
  private Long seeds;

  @Option(
      names = "--seed",
      paramLabel = "S",
      converter = SeedConverter.class,
      description = "the first seed; another one each time unless given")
  private Long seed;

  @Mixin
  private WakeOrderOption wakeOrder;

  @Option(
      names = "--offload-time",
      paramLabel = "TIME",
      description = "how long a node's offloaded work takes: seeded, or fixed at 400 ms; seeded"
          + " unless given")
  private String offloadTime;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description = "save failing schedules there; .lab/soak unless given")
  private Path out;

  @Option(names = "--list", description = "only list the subjects and scenarios")
  private boolean list;

  @Mixin
  private final Output output;

  private final Project project;
  private final Console console;
  private final Interruption interruption;
  private final List<Subject> subjects;
  private final List<Scenario> scenarios;

  public SoakCommand(
      Project project,
      Console console,
      Interruption interruption,
      List<Subject> subjects,
      List<Scenario> scenarios) {
    this.project = project;
    this.console = console;
    this.output = new Output(console);
    this.interruption = interruption;
    this.subjects = subjects;
    this.scenarios = scenarios;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (list) {
      console.answer(String.join("\n", known()));
      return Exit.HOLDS;
    }
    check();
    Path folder = out == null ? project.privateFolder("soak") : Folders.forOutput(out);
    long first = seed == null ? System.currentTimeMillis() << 20 : seed;
    Soak soak = new Soak(
        named(subjects, Subject::name),
        named(scenarios, Scenario::name),
        failure -> keep(failure, folder),
        console::tell,
        first);
    soak.wakeOrder(wakeOrder.value());
    soak.offloadTime(offloadTime());
    Duration length =
        Duration.ofMillis((long) ((minutes == null ? MOST_MINUTES : minutes) * 60_000));
    try (Stoppable stoppable = new Stoppable(interruption)) {
      console.tell("soak: from seed " + first + " on");
      Progress progress = new Progress(console);
      soak.run(() -> !stoppable.isStopped() && mayGoOn(soak.figures(), progress, length));
      Duration wall = progress.elapsed();
      boolean isStopped = stoppable.isStopped();
      if (isStopped) {
        console.tell("lab: interrupted; the figures are about what was done");
      }
      SoakAnswer answer =
          new SoakAnswer(soak.figures(), wall, shortfall(soak.figures(), isStopped));
      output.answer(answer::json, answer::text);
      return isStopped ? Exit.INTERRUPTED : answer.judgement().exit();
    }
  }

  private Optional<String> shortfall(SoakFigures figures, boolean isStopped) {
    if (isStopped) {
      return Optional.of("interrupted");
    }
    return seeds == null || figures.completeSeeds() >= seeds
        ? Optional.empty()
        : Optional.of(
            "--minutes ended after " + figures.completeSeeds() + " of " + seeds + " seeds");
  }

  private OffloadTime offloadTime() {
    return offloadTime == null
        ? OffloadTime.SEEDED
        : EnumNames.named("offload time", offloadTime, OffloadTime.values());
  }

  private void check() {
    if (minutes == null && seeds == null) {
      throw new WrongInput("how much? Give --minutes M, --seeds N, or both");
    }
    if (minutes != null && !(minutes > 0 && minutes <= MOST_MINUTES)) {
      throw new WrongInput("--minutes " + minutes + ": give more than 0, up to 100000");
    }
    if (seeds != null && seeds < 1) {
      throw new WrongInput("--seeds " + seeds + ": give 1 or more");
    }
    for (String name : names) {
      if (!known().contains(name)) {
        throw NearMisses.unknown("subject or scenario", name, known(), "./lab soak --list");
      }
    }
  }

  private List<String> known() {
    return Stream.concat(
            subjects.stream().map(Subject::name), scenarios.stream().map(Scenario::name))
        .toList();
  }

  private <T> List<T> named(List<T> all, Function<T, String> name) {
    return names.isEmpty()
        ? all
        : all.stream().filter(one -> names.contains(name.apply(one))).toList();
  }

  private boolean mayGoOn(SoakFigures figures, Progress progress, Duration length) {
    Duration since = progress.elapsed();
    String howFar = seeds == null
        ? since.toSeconds() + " of " + length.toSeconds() + " s"
        : figures.completeSeeds() + " of " + seeds + " seeds";
    progress.report(() -> "soak: " + figures.worlds() + " worlds, "
        + figures.failures().size() + " failed, " + howFar);
    boolean hasTime = since.compareTo(length) < 0;
    return seeds == null
        ? hasTime || figures.completeSeeds() == 0 // the verdict is about all of them
        : hasTime && figures.completeSeeds() < seeds;
  }

  /** Saves the schedule and the picture of a failure, and returns its report. */
  static String keep(Failure failure, Path folder) {
    Path schedule = folder.resolve(failure.name() + ".jsonl");
    Path picture = folder.resolve(failure.name() + ".svg");
    AtomicFile.write(schedule, failure.file());
    AtomicFile.write(picture, failure.picture());
    return failure.text(schedule.toString(), picture.toString());
  }
}
