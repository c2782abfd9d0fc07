package dev.understudy.lab.drill;

import dev.understudy.activeactive.skew.SkewTable;
import dev.understudy.checker.DrillReport;
import dev.understudy.checker.DrillRun;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.Display;
import dev.understudy.failover.drill.FailoverDrill;
import dev.understudy.lab.cli.AtomicFile;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.Rounds;
import dev.understudy.lab.cli.Seeds;
import dev.understudy.lab.cli.WakeOrderOption;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.lab.processes.PostgresFailovers;
import dev.understudy.lab.processes.ProcessDrillOptions;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationDrill;
import dev.understudy.replication.Victim;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures the cost of a failure over many runs, and checks the promise of the mode. */
@Command(
    name = "drill",
    description = {
      "Causes a replica to fail while clients write, in many simulated clusters, and measures RPO"
          + " and RTO as the clients saw them.",
      "",
      "A loss that the mode allows is a figure, not a broken promise. What a replica gives up it sets"
          + " aside for its operator first: ASIDE (in JSON setAside) counts those entries, also such as"
          + " were never acknowledged or are there under another index. An interrupted drill reports on"
          + " the runs that were done.",
      "",
      "With --mode active-active nothing fails but a clock: the drill counts the acknowledged writes"
          + " that each conflict strategy loses when one of three clocks is ahead. It makes 10 runs"
          + " for each cell unless --seeds is given."
    },
    footer = {
      "",
      "Exit code: 0 the mode kept its promise and the objectives are met, 1 they are not, 2 wrong"
          + " usage, 130 interrupted."
    })
public final class DrillCommand implements Callable<Integer> {
  private static final List<String> MODES =
      List.of("async", "quorum", Takeover.RAFT, "semi-sync", "sync", SkewDrill.MODE);
  private static final Duration MARGIN = Duration.ofMillis(50); // of a picture

  /** Creates the runs of a drill. */
  @FunctionalInterface
  interface Drills {
    LongFunction<DrillRun> of(DrillTask task);
  }

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description = "how replicas acknowledge: async, semi-sync, quorum or sync; or raft, or"
          + " active-active")
  private String mode;

  @Option(
      names = "--failure",
      paramLabel = "FAILURE",
      defaultValue = "crash",
      description = "the failure: crash, pause or partition; ${DEFAULT-VALUE} unless given")
  private String failure;

  @Option(
      names = "--victim",
      paramLabel = "VICTIM",
      defaultValue = "leader",
      description = "the node that fails: leader or follower; ${DEFAULT-VALUE} unless given")
  private String victim;

  @Mixin
  private final Seeds seeds = new Seeds(100, 1_000_000);

  @Mixin
  private WakeOrderOption wakeOrder;

  @Mixin
  private final Output output;

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description = "draw the phases of the outages, if no operator replaces the leader; otherwise,"
          + " with --seed, the time around the failure; with --mode active-active, the table")
  private Path svg;

  @Spec
  private CommandSpec spec;

  @Mixin
  private ProcessDrillOptions processes;

  @Mixin
  private PostgresFailovers.Options postgres;

  @Mixin
  private Takeover takeover;

  @Mixin
  private Objectives objectives;

  private OutagePhases phases; // null if an operator replaces the leader

  private final Console console;
  private final Interruption interruption;
  private final Drills drills;

  public DrillCommand(Console console, Interruption interruption) {
    this(console, interruption, null);
  }

  /** Creates a command with other runs, for tests. */
  DrillCommand(Console console, Interruption interruption, Drills drills) {
    this.console = console;
    this.output = new Output(console);
    this.interruption = interruption;
    this.drills = drills;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (processes.areAsked()) {
      if (seeds.areGiven() || svg != null) {
        throw new WrongInput(
            "real processes have no seeds: leave out --seeds, --seed and --svg with --processes");
      }
      warnOfOptionsBut(
          "--processes", "--vertx-ha", "--kills", "--pauses", "--timeout", "--manager");
      return processes.run(mode, console, output, interruption);
    }
    if (postgres.areAsked()) {
      if (seeds.areGiven() || svg != null) {
        throw new WrongInput(
            "a real database has no seeds: leave out --seeds, --seed and --svg with --postgres");
      }
      warnOfOptionsBut("--postgres", "--failovers", "--data", "--failure");
      Failure kind = EnumNames.named("failure", failure, Failure.values());
      return new PostgresFailovers(console, interruption, postgres)
          .run(mode, kind, output.isJson());
    }
    if (mode == null) {
      throw new WrongInput(
          "which mode? Give --mode async, --mode semi-sync, --mode quorum or --mode sync;"
              + " or --mode raft or --mode active-active");
    }
    if (!MODES.contains(mode)) {
      throw new WrongInput("there is no mode '" + mode + "', only " + String.join(", ", MODES));
    }
    if (mode.equals(SkewDrill.MODE)) {
      SkewDrill.checkOptions(spec.commandLine().getParseResult());
      AtomicFile.checkPlace(svg);
      return new Rounds(console, interruption, "drill", "runs for each cell")
          .play(
              seeds.list(SkewDrill.USUAL_SEEDS, SkewDrill.MOST_SEEDS),
              SkewTable.empty(),
              SkewTable::play,
              table -> SkewDrill.answer(table, output, svg));
    }
    Optional<FailoverDrill.Protocol> protocol = takeover.protocol(mode);
    DrillTask task = task(protocol);
    AtomicFile.checkPlace(svg);
    LongFunction<DrillRun> drill = drills != null
        ? drills.of(task)
        : protocol
            .map(one -> measured(task, one))
            .orElseGet(() -> seed -> byOperator(task).run(seed, task.wakeOrder()));
    Progress clock = new Progress(console);
    return new Rounds(console, interruption, "drill", "runs")
        .collect(seeds.list(), drill, runs -> answer(task, new DrillReport(runs), clock.elapsed()));
  }

  /** Names the options that were typed, but that a drill with these options does not read. */
  private void warnOfOptionsBut(String... read) {
    spec.commandLine().getParseResult().matchedOptions().stream()
        .map(option -> option.longestName())
        .filter(name ->
            !List.of(read).contains(name) && !List.of("--mode", "--json").contains(name))
        .forEach(
            name -> console.tell("lab: " + name + " has no effect in a drill of real processes"));
  }

  private LongFunction<DrillRun> measured(DrillTask task, FailoverDrill.Protocol protocol) {
    FailoverDrill drill = new FailoverDrill(protocol, task.failure(), task.victim());
    phases = new OutagePhases(protocol.phases());
    return seed -> {
      FailoverDrill.Played played = drill.play(seed, task.wakeOrder());
      phases.add(played.phases(), drill.hasWaitedForMember(played));
      return played.run();
    };
  }

  private boolean answer(DrillTask task, DrillReport report, Duration wall) {
    DrillAnswer answer = new DrillAnswer(task, report, wall, objectives, phases);
    output.answer(answer::json, answer::text);
    if (phases == null) {
      output.write(svg, () -> diagram(task, report.runs().get(0)));
    } else if (!phases.isEmpty()) {
      output.write(svg, () -> phases.chart(task.title()).svg());
    }
    return report.violations().isEmpty() && objectives.missed(report).isEmpty();
  }

  private DrillTask task(Optional<FailoverDrill.Protocol> protocol) {
    if (svg != null && !seeds.isSingle() && protocol.isEmpty()) {
      throw new WrongInput("--svg draws one run: say which with --seed");
    }
    Failure kind = EnumNames.named("failure", failure, Failure.values());
    return new DrillTask(
        protocol.map(FailoverDrill.Protocol::mode).orElseGet(this::replicationMode),
        mode,
        takeover.typed(),
        protocol.map(DrillCommand::memberClass).orElse("Replica"),
        kind,
        EnumNames.named("victim", victim, Victim.values()),
        wakeOrder.value(seeds.isSingle() && kind == Failure.PAUSE, console));
  }

  private static ReplicationDrill byOperator(DrillTask task) {
    return new ReplicationDrill(task.mode(), task.failure(), task.victim());
  }

  private static String memberClass(FailoverDrill.Protocol protocol) {
    try (Cluster cluster = Cluster.simulated(1)) {
      protocol.start(cluster, List.of());
      return cluster.read(cluster.members().get(0), Node.class, Node::getClass).getSimpleName();
    }
  }

  private Mode replicationMode() {
    return EnumNames.named("mode", mode, Mode.values());
  }

  private static String diagram(DrillTask task, DrillRun run) {
    Trace trace = byOperator(task).trace(run.seed(), task.wakeOrder());
    Duration failed = trace.events().stream()
        .filter(TraceEvent.FaultBegan.class::isInstance)
        .findFirst()
        .map(fault -> Duration.ofNanos(fault.atNanos()))
        .orElse(MARGIN);
    Duration until = failed.plus(run.rto().orElse(Duration.ofSeconds(5))).plus(MARGIN);
    String title = String.format(Locale.ROOT, "%s, seed %d", task.title(), run.seed());
    DiagramOptions options =
        DiagramOptions.titled(title).between(failed.minus(MARGIN), until).around(failed);
    return Display.diagram(trace, options).inFull().svg();
  }
}
