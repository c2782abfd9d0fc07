package dev.understudy.lab.drill;

import dev.understudy.checker.DrillReport.Distribution;
import dev.understudy.checker.internal.Objections;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Rounds;
import dev.understudy.lab.cli.Seeds;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.systems.Comparison;
import dev.understudy.systems.Measurement;
import dev.understudy.systems.RealSystem;
import dev.understudy.systems.WeakSpots;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Measures the failovers of real systems in miniature. */
@Command(
    name = "systems",
    mixinStandardHelpOptions = true,
    description = {
      "Measures failovers of real systems in miniature, and prints them next to the known figures of"
          + " the real ones.",
      "",
      "In each run the primary crashes, and in a second one it is cut off together with a client."
          + " Detection, RTO and RPO are those of the crash, as median and range. \"Two primaries\""
          + " counts the partitions in which the old primary still acknowledged writes that are lost,"
          + " after the next one was promoted. A partition heals about 7 s after the promotion. If"
          + " writes cannot resume without the failed machine, it returns after about 3 minutes. The"
          + " client is that of the course, with timeouts of 0.2 to 2 s; a real one may wait longer.",
      "",
      "The second table is about the first seed: one replica crashes; both crash, a client writes once"
          + " a second for a minute, and the primary's disk is lost; Patroni hangs in a partition."
    },
    footer = {
      "",
      "Exit code: 0 each system kept its promise, 1 one did not, 2 wrong usage, 3 unknown (the"
          + " checker gave up), 130 interrupted."
    })
public final class SystemsCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-systems-1";

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      completionCandidates = Names.class,
      description = "measure one system instead of all: ${COMPLETION-CANDIDATES}")
  private String name;

  /** What NAME may be. */
  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return RealSystem.all().stream().map(system -> system.profile().name()).iterator();
    }
  }

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "change a setting of NAME, such as acks=1; may be repeated. The output lists the settings")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Mixin
  private final Seeds seeds = new Seeds(10, 10_000);

  @Mixin
  private final Output output;

  @Option(names = "--svg", paramLabel = "FILE", description = "draw the outages after a crash")
  private Path svg;

  private final Rounds rounds;

  public SystemsCommand(Console console, Interruption interruption) {
    this.output = new Output(console);
    this.rounds = new Rounds(output, interruption, "systems", "runs for each system");
  }

  @Override
  public Integer call() {
    FileFormat.SVG.check(svg);
    return rounds.play(
        seeds.list(),
        systems().stream().map(Measurement::of).toList(),
        (measured, seed) -> measured.stream().map(one -> one.play(seed)).toList(),
        this::answer);
  }

  private List<RealSystem> systems() {
    List<RealSystem> systems = RealSystem.all().stream()
        .filter(system -> name == null || system.profile().name().equals(name))
        .toList();
    if (systems.isEmpty()) {
      throw new WrongInput(
          "there is no system '" + name + "': give one of " + String.join(", ", new Names()));
    }
    return systems.stream().map(this::tuned).toList();
  }

  private RealSystem tuned(RealSystem usual) {
    if (name == null && !settings.isEmpty()) {
      throw new WrongInput(
          "--set is for one system: name it, as in ./lab systems kafka-controller --set acks=1");
    }
    RealSystem system = usual;
    try {
      for (Map.Entry<String, String> setting : settings.entrySet()) {
        system = system.with(setting.getKey(), setting.getValue());
      }
    } catch (IllegalArgumentException refused) {
      throw new WrongInput(name + ": " + refused.getMessage());
    }
    return system;
  }

  Judgement answer(List<Measurement> measured) {
    Comparison comparison = new Comparison(measured);
    Objections violations = Objections.ofAll(measured.stream().map(Measurement::violations));
    long first = seeds.list().get(0);
    List<WeakSpots> spots =
        measured.stream().map(one -> WeakSpots.measure(one.system(), first)).toList();
    Judgement judgement =
        output.overall(Judgement.of(!violations.broken().isEmpty(), violations.isEmpty()));
    output.answer(
        () -> json(measured, spots, violations, judgement),
        () -> text(comparison, spots, violations, judgement));
    output.write(svg, () -> comparison.outages().svg());
    return judgement;
  }

  private static String text(
      Comparison comparison, List<WeakSpots> spots, Objections violations, Judgement judgement) {
    StringBuilder text = new StringBuilder(comparison.table().text()).append("\n\n");
    text.append(WeakSpots.table(spots).text()).append("\n\n");
    comparison.notes().forEach(note -> text.append(note).append("\n\n"));
    comparison.differences().forEach(line -> text.append(line).append("\n\n"));
    violations.forEach(violation -> text.append(violation).append('\n'));
    if (judgement == Judgement.UNKNOWN) {
      return text + judgement.line("the checker gave up on " + violations.size() + " runs");
    }
    return text
        + judgement.line(
            violations.isEmpty()
                ? "each system recovered, and lost only what its settings allow"
                : violations.broken().size() + " broken promises");
  }

  private static ObjectNode json(
      List<Measurement> measured,
      List<WeakSpots> spots,
      List<String> violations,
      Judgement judgement) {
    ObjectNode object = Output.object(SCHEMA)
        .put("runs", measured.get(0).crashes().size())
        .put("holds", judgement == Judgement.HOLDS);
    ArrayNode systems = object.putArray("systems");
    for (int i = 0; i < measured.size(); i++) {
      Measurement one = measured.get(i);
      ObjectNode system =
          systems.addObject().put("system", one.system().profile().name());
      put(system, "detectionMillis", one.detectionMillis());
      put(system, "rtoMillis", one.rtoMillis());
      system.put("waitedForMember", one.waitedForMember());
      put(system, "rpoMillis", one.rpoMillis());
      system.put("twoPrimaries", one.splitBrains());
      put(system, "lostInPartition", one.lostInPartition());
      put(system, spots.get(i));
      system.put("version", one.system().version()).put("leftOut", one.system().leftOut());
      one.system().settings().forEach(system.putObject("settings")::put);
    }
    ArrayNode broken = object.putArray("violations");
    violations.forEach(broken::add);
    return object;
  }

  private static void put(ObjectNode system, WeakSpots spots) {
    system.put("replicaCrashStallMillis", spots.stall().map(Duration::toMillis).orElse(null));
    system.put("lostWithLastCopy", spots.onLastCopy());
    spots
        .hangingAgent()
        .ifPresent(run -> system
            .putObject("hangingAgent")
            .put("twoPrimaries", run.splitBrain() > 0)
            .put("lost", run.drill().lost()));
  }

  private static void put(ObjectNode object, String name, Distribution values) {
    ObjectNode figures = object.putObject(name);
    values.p50().ifPresent(value -> figures.put("p50", value));
    values.p99().ifPresent(value -> figures.put("p99", value));
    values.max().ifPresent(value -> figures.put("max", value));
  }
}
