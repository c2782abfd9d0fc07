package dev.understudy.lab.drill;

import dev.understudy.checker.DrillReport;
import dev.understudy.checker.DrillRun;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.experiments.activeactive.SkewTable;
import dev.understudy.experiments.replica.ReplicationDrill;
import dev.understudy.failover.drill.FailoverDrill;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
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
import dev.understudy.replication.Victim;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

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
          + " for each cell unless --seeds is given.",
      "",
      "RTO is the longest time without service after the fault. Examples:",
      "",
      "  ./lab drill --mode async --failure partition --rpo 0",
      "  ./lab drill --mode quorum --reaction 5m --seeds 10",
      "  ./lab drill --mode quorum --failover automatic --fence lease --rto 30s",
      "  ./lab drill --mode raft --failure partition --seed 1 --trace"
    },
    footer = {
      "",
      "Exit code: 0 the mode kept its promise and the objectives are met, 1 they are not, 2 wrong"
          + " usage, 3 unknown (the checker gave up, or PostgreSQL failed),"
          + " 130 interrupted."
    })
public final class DrillCommand implements Callable<Integer> {
  private static final List<String> MODES =
      List.of("async", "quorum", Takeover.RAFT, "semi-sync", "sync", SkewDrill.MODE);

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
          + " with --seed, the time around the failure; with --mode active-active, the table. With"
          + " --seed, a run that broke a promise or has --trace is drawn itself")
  private Path svg;

  @Option(names = "--trace", description = "with --seed: print every event before the report")
  private boolean isTraced;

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
  private int waited; // runs in which service returned only when the drill ended the fault
  private Trace trace; // null unless there is only one run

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
      refuseOptionsBut(
          "--processes", "--vertx-ha", "--kills", "--pauses", "--timeout", "--manager");
      return processes.run(mode, console, output, interruption);
    }
    if (postgres.areAsked()) {
      if (seeds.areGiven() || svg != null) {
        throw new WrongInput(
            "a real database has no seeds: leave out --seeds, --seed and --svg with --postgres");
      }
      refuseOptionsBut("--postgres", "--failovers", "--data", "--failure");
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
      FileFormat.SVG.check(svg);
      return new Rounds(output, interruption, "drill", "runs for each cell")
          .play(
              seeds.list(SkewDrill.USUAL_SEEDS, SkewDrill.MOST_SEEDS),
              SkewTable.empty(),
              SkewTable::play,
              table -> SkewDrill.answer(table, output, svg));
    }
    Optional<FailoverDrill.Protocol> protocol = takeover.protocol(mode);
    DrillTask task = task(protocol);
    Assumptions assumptions = takeover.assumptions(task, protocol);
    FileFormat.SVG.check(svg);
    LongFunction<DrillRun> drill = drills != null
        ? drills.of(task)
        : protocol.map(one -> measured(task, one)).orElseGet(() -> byOperator(task));
    Progress clock = new Progress(console);
    return new Rounds(output, interruption, "drill", "runs")
        .collect(
            seeds.list(),
            drill,
            runs -> answer(task, assumptions, new DrillReport(runs), clock.elapsed()));
  }

  /** An option that the drill does not read, such as --rto, would seem to have been checked. */
  private void refuseOptionsBut(String... read) {
    spec.commandLine().getParseResult().matchedOptions().stream()
        .map(option -> option.longestName())
        .filter(name ->
            !List.of(read).contains(name) && !List.of("--mode", "--json").contains(name))
        .findFirst()
        .ifPresent(name -> {
          throw new WrongInput(name + " has no effect with " + read[0] + ": leave it out");
        });
  }

  private LongFunction<DrillRun> measured(DrillTask task, FailoverDrill.Protocol protocol) {
    FailoverDrill drill = takeover.by(protocol, task);
    phases = new OutagePhases(protocol.phases());
    return seed -> {
      FailoverDrill.Played played = drill.play(seed, task.wakeOrder());
      phases.add(played.phases());
      keep(played.trace(), drill.hasWaitedForMember(played));
      return played.run();
    };
  }

  private LongFunction<DrillRun> byOperator(DrillTask task) {
    ReplicationDrill drill = takeover.byOperator(task);
    return seed -> {
      ReplicationDrill.Played played = drill.play(seed, task.wakeOrder());
      keep(played.trace(), played.hasWaitedForMember());
      return played.run();
    };
  }

  private void keep(Trace played, boolean hasWaitedForMember) {
    trace = seeds.isSingle() ? played : null;
    waited += hasWaitedForMember ? 1 : 0;
  }

  private Judgement answer(
      DrillTask task, Assumptions assumptions, DrillReport report, Duration wall) {
    DrillRun first = report.runs().get(0);
    RunStory story = trace == null ? null : new RunStory(first, trace);
    boolean isTold = story != null && (isTraced || !first.violations().isEmpty());
    DrillAnswer answer = new DrillAnswer(
        task, report, wall, objectives, assumptions, phases, waited, isTold ? story : null);
    Judgement judgement = output.overall(answer.judgement());
    output.answer(
        () -> {
          ObjectNode json = answer.json(output.isComplete());
          if (isTraced) {
            story.addEverything(json.putArray("trace"));
          }
          return json;
        },
        () -> (isTraced ? story.everything() : "") + answer.text(judgement));
    String title = task.title() + ", seed " + first.seed();
    if (phases == null) {
      output.write(svg, () -> story.aroundFailure(title));
    } else if (isTold) {
      output.write(svg, () -> story.ofSteps(title));
    } else if (!phases.isEmpty()) {
      output.write(svg, () -> phases.chart(task.title()).svg());
    }
    return judgement;
  }

  private DrillTask task(Optional<FailoverDrill.Protocol> protocol) {
    if (svg != null && !seeds.isSingle() && protocol.isEmpty()) {
      throw new WrongInput("--svg draws one run: say which with --seed");
    }
    if (isTraced && !seeds.isSingle()) {
      throw new WrongInput("--trace prints one run: say which with --seed");
    }
    Failure kind = EnumNames.named("failure", failure, Failure.values());
    return new DrillTask(
        protocol.map(FailoverDrill.Protocol::mode).orElseGet(this::replicationMode),
        mode,
        takeover.typed(),
        protocol.map(DrillCommand::memberClass).orElse("Replica"),
        kind,
        EnumNames.named("victim", victim, Victim.values()),
        wakeOrder.value());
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
}
