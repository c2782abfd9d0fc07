package dev.understudy.lab.runs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.checker.History;
import dev.understudy.checker.file.JsonLines;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.Display;
import dev.understudy.lab.cli.AtomicFile;
import dev.understudy.lab.cli.Choices;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Seed;
import dev.understudy.lab.cli.WrongInput;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArraySet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Plays a scenario. In virtual time the same seed prints the same bytes on every JDK. */
@Command(
    name = "sim",
    description = "Plays a scenario in virtual or real time and says whether its promise holds.",
    footer = {"", "Exit code: 0 the promise holds, 1 it does not, 2 wrong usage."})
public final class SimCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-sim-1";
  private static final String BUSY =
      "\nA busy machine can upset the timing of a story: compare it with a run without --local.";

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "the scenario; see --list")
  private String name;

  @Option(names = "--list", description = "list the scenarios, one a line: name and moral")
  private boolean list;

  @Mixin
  private Seed seed;

  @Option(names = "--local", description = "play in real time, on event loops of this process")
  private boolean local;

  @Spec
  private CommandSpec spec;

  @Option(names = "--trace", description = "print everything that happened, one event per line")
  private boolean trace;

  @Mixin
  private final Output output;

  @Option(names = "--svg", paramLabel = "FILE", description = "draw a space-time diagram")
  private Path svg;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = "write the operations of clients, for check-history --model store")
  private Path history;

  private final Choices<Scenario> scenarios;
  private final Set<String> classes = new CopyOnWriteArraySet<>(); // of the nodes, not clients

  public SimCommand(Console console, List<Scenario> scenarios) {
    this.output = new Output(console);
    this.scenarios = new Choices<>("scenario", "./lab sim --list", scenarios, Scenario::name);
  }

  @Override
  public Integer call() {
    if (list && name != null) {
      throw new WrongInput("--list names all scenarios; leave out '" + name + "' or --list");
    }
    if (list && (svg != null || history != null || trace)) {
      throw new WrongInput("--list plays nothing: leave out --svg, --history and --trace");
    }
    if (list) {
      output.answer(this::listJson, () -> scenarios.table(SimCommand::markedMoral));
      return Exit.HOLDS;
    }
    Scenario scenario = scenarios.find(name);
    AtomicFile.checkPlace(svg);
    AtomicFile.checkPlace(history);
    Scenario.Run run = local
        ? runLocally(scenario)
        : new Scenario(name, "", cluster -> play(scenario, cluster)).run(seed.value());
    String title = scenario.name() + (local ? ", in real time" : ", seed " + seed.value());
    output.write(svg, () -> Display.diagram(run.trace(), title).inFull().svg());
    output.write(history, () -> JsonLines.text(History.of(run.trace())));
    output.answer(
        () -> json(scenario, run),
        () -> (trace ? run.trace().text() : "") + verdict(scenario, run));
    return Exit.of(run.verdict().holds());
  }

  private static String markedMoral(Scenario scenario) {
    return scenario.moral() + (scenario.whyVirtualTime().isPresent() ? " [virtual time only]" : "");
  }

  private Scenario.Run runLocally(Scenario scenario) {
    if (spec.commandLine().getParseResult().hasMatchedOption("--seed")) {
      throw new WrongInput("no seed repeats a run in real time: leave out --seed or --local");
    }
    scenario.whyVirtualTime().ifPresent(reason -> {
      throw new WrongInput(name + " needs virtual time, because " + reason + ": leave out --local");
    });
    try (Cluster cluster = Cluster.local()) {
      cluster.keep(Keep.EVENTS); // a scenario is short, and its verdict may count messages
      Scenario.Verdict verdict;
      try {
        verdict = play(scenario, cluster);
        cluster.runFor(Duration.ZERO); // throws what a node has thrown since the last wait
      } catch (InvariantBroken | IllegalStateException broken) { // a node or a wait has failed
        verdict = new Scenario.Verdict(false, broken.getMessage());
      }
      return new Scenario.Run(verdict, cluster.trace());
    }
  }

  private Scenario.Verdict play(Scenario scenario, Cluster cluster) {
    cluster.listen(event -> {
      if (event instanceof TraceEvent.Started started
          && !started.client()
          && started.incarnation() == 1) {
        Class<?> type = cluster.read(started.node(), Node.class, Node::getClass);
        while (!Modifier.isPublic(type.getModifiers()) && type.getSuperclass() != Node.class) {
          type = type.getSuperclass(); // a scenario's own variant is named after what it extends
        }
        classes.add(type.getSimpleName());
      }
    });
    return scenario.story().play(cluster);
  }

  private ObjectNode listJson() {
    ObjectNode object = Output.object(SCHEMA);
    ArrayNode entries = object.putArray("scenarios");
    for (Scenario scenario : scenarios.all()) {
      ObjectNode entry =
          entries.addObject().put("name", scenario.name()).put("moral", scenario.moral());
      scenario.whyVirtualTime().ifPresent(reason -> entry.put("whyVirtualTime", reason));
    }
    return object;
  }

  private String verdict(Scenario scenario, Scenario.Run run) {
    return String.format(
        Locale.ROOT,
        "%s %s: %s (%s, %.3f %s seconds, %d events); classes: %s%s",
        scenario.name(),
        run.verdict().holds() ? "holds" : "DOES NOT HOLD",
        run.verdict().seen(),
        local ? "local event loops" : "seed " + seed.value() + ", trace " + hash(run.trace()),
        seconds(run.trace()),
        local ? "real" : "virtual",
        run.trace().events().size(),
        classes.isEmpty() ? "none" : String.join(", ", classes),
        local && !run.verdict().holds() ? BUSY : "");
  }

  private ObjectNode json(Scenario scenario, Scenario.Run run) {
    ObjectNode object = Output.object(SCHEMA)
        .put("scenario", scenario.name())
        .put("moral", scenario.moral())
        .put("seed", seed.value())
        .put("holds", run.verdict().holds())
        .put("seen", run.verdict().seen())
        .put("traceHash", hash(run.trace()))
        .put(local ? "realSeconds" : "virtualSeconds", seconds(run.trace()))
        .put("events", run.trace().events().size());
    if (local) {
      object.remove(List.of("seed", "traceHash")); // the run does not repeat
    }
    classes.forEach(object.putArray("classes")::add);
    if (trace) {
      addEvents(object.putArray("trace"), run.trace());
    }
    return object;
  }

  static void addEvents(ArrayNode events, Trace trace) {
    trace
        .events()
        .forEach(event -> events
            .addObject()
            .put("atNanos", event.atNanos())
            .put("kind", event.getClass().getSimpleName())
            .put("where", event.where())
            .put("text", event.text()));
  }

  static String hash(Trace trace) {
    return String.format(Locale.ROOT, "%016x", trace.hash());
  }

  /** The time of the last event, in seconds. */
  private static double seconds(Trace trace) {
    List<TraceEvent> events = trace.events();
    return events.isEmpty() ? 0 : events.get(events.size() - 1).atNanos() / 1e9;
  }
}
