package dev.understudy.lab.runs;

import dev.understudy.checker.History;
import dev.understudy.checker.file.JsonLines;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.protocol.DesignWeakness;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.Display;
import dev.understudy.lab.cli.Choices;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.NearMisses;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Seed;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.Program;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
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
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Plays a scenario. In virtual time the same seed prints the same bytes on every JDK. */
@Command(
    name = "sim",
    description = {
      "Plays a scenario in virtual or real time and says whether its promise holds.",
      "",
      "Prints its lesson, its faults and changes of role, and last the verdict. The promise is"
          + " that the run goes as the lesson says, which may be that data is lost."
    },
    footer = {"", "Exit code: 0 the promise holds, 1 it does not, 2 wrong usage."})
public final class SimCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-sim-1";
  private static final String BUSY =
      "\nA busy machine can upset the timing of a story: compare it with a run without --local.";

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "the scenario, or a .java file with yours; another word, such as stonith, lists those that match it")
  private String name;

  @Option(names = "--list", description = "list the scenarios, one a line: name, concept, moral")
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

  private final Console console;
  private final Choices<Scenario> scenarios;
  private final Set<String> classes = new CopyOnWriteArraySet<>(); // of the nodes, not clients

  public SimCommand(Console console, List<Scenario> scenarios) {
    this.console = console;
    this.output = new Output(console);
    this.scenarios = new Choices<>("scenario", "./lab sim --list", scenarios, Scenario::name);
  }

  @Override
  public Integer call() {
    if (list && (svg != null || history != null || trace)) {
      throw new WrongInput("--list plays nothing: leave out --svg, --history and --trace");
    }
    boolean isFile = ScenarioFile.isMeant(name);
    if (list || (name != null && !isFile && !scenarios.names().contains(name))) {
      return list();
    }
    Scenario scenario = isFile ? ScenarioFile.of(name).compile(console) : scenarios.find(name);
    FileFormat.SVG.check(svg);
    FileFormat.JSON_LINES.check(history);
    Played run = run(scenario);
    String title = scenario.name() + (local ? ", in real time" : ", seed " + seed.value());
    DiagramOptions whole = DiagramOptions.titled(run.title(title));
    DiagramOptions drawn = run.verdict().holds() ? whole : whole.around(run.end());
    output.write(svg, () -> Display.diagram(run.trace(), drawn).inFull().svg());
    output.write(history, () -> JsonLines.text(History.of(run.trace())));
    if (trace || run.thrown().isEmpty()) {
      output.answer(
          () -> json(scenario, run),
          () -> (trace ? run.trace().text() : story(scenario, run)) + verdict(scenario, run));
    }
    if (isFile && run.thrown().isPresent()) {
      throw ScenarioFile.of(name).failure(run.thrown().get());
    }
    run.rethrow();
    return Exit.of(run.verdict().holds());
  }

  private int list() {
    ScenarioList all = new ScenarioList();
    List<Scenario> found = name == null ? scenarios.all() : all.matching(scenarios.all(), name);
    boolean isTypo = !list && scenarios.names().stream().anyMatch(new Keyword(name)::isSameAs);
    if (isTypo || (name != null && found.isEmpty())) {
      throw NearMisses.unknown("scenario", name, scenarios.names(), scenarios.lister());
    }
    if (!list && (svg != null || history != null || trace || local || isSeedGiven())) {
      // Exit code 0 would tell a script that a promise holds.
      throw new WrongInput("there is no scenario '" + name + "' to play; ./lab sim --list " + name
          + " names those that match, such as " + found.get(0).name());
    }
    output.answer(() -> all.json(found, Output.object(SCHEMA)), () -> all.text(found));
    if (!list) {
      console.tell(
          "sim: nothing was played; to play one: ./lab sim " + found.get(0).name());
    }
    return Exit.HOLDS;
  }

  private boolean isSeedGiven() {
    return spec.commandLine().getParseResult().hasMatchedOption("--seed");
  }

  private Played run(Scenario scenario) {
    Scenario.Story story = cluster -> play(scenario, cluster);
    if (!local) {
      return Played.simulated(story, seed.value());
    }
    if (isSeedGiven()) {
      throw new WrongInput("no seed repeats a run in real time: leave out --seed or --local");
    }
    scenario.whyVirtualTime().ifPresent(reason -> {
      throw new WrongInput(name + " needs virtual time, because " + reason + ": leave out --local");
    });
    return Played.locally(story);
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

  /** The lines before the verdict. */
  private String story(Scenario scenario, Played run) {
    List<String> lines = new ArrayList<>(List.of("Lesson: " + scenario.moral(), ""));
    lines.addAll(Timeline.of(run.trace()));
    lines.add("");
    if (run.verdict().holds()) {
      String warning = DesignWeakness.of(scenario)
          .map(harm -> ", and shows a design that can " + harm.words())
          .orElse("");
      lines.add("The run went as the lesson says" + warning + ".");
    } else {
      lines.add("The run did not go as the lesson says. To see why, add --trace or --svg FILE"
          + (local
              ? "."
              : ", or run ./lab view " + Program.quoted(name) + " --seed " + seed.value()));
    }
    return String.join("\n", lines) + "\n";
  }

  private String verdict(Scenario scenario, Played run) {
    return String.format(
        Locale.ROOT,
        "%s %s: %s (%s, %.3f %s seconds, %d events); classes: %s%s",
        scenario.name(),
        run.outcome(),
        String.valueOf(run.verdict().seen()).strip().replaceAll("\\s*\\R\\s*", " "),
        local ? "local event loops" : "seed " + seed.value() + ", trace " + hash(run.trace()),
        seconds(run),
        local ? "real" : "virtual",
        run.trace().events().size(),
        classes.isEmpty() ? "none" : String.join(", ", classes),
        local && !run.verdict().holds() ? BUSY : "");
  }

  private ObjectNode json(Scenario scenario, Played run) {
    ObjectNode object = Output.object(SCHEMA)
        .put("scenario", scenario.name())
        .put("moral", scenario.moral())
        .put("seed", seed.value())
        .put("holds", run.verdict().holds())
        .put("seen", run.verdict().seen())
        .put("traceHash", hash(run.trace()))
        .put(local ? "realSeconds" : "virtualSeconds", seconds(run))
        .put("events", run.trace().events().size());
    if (local) {
      object.remove(List.of("seed", "traceHash")); // the run does not repeat
    }
    if (run.thrown().isPresent()) {
      object.put("error", run.verdict().seen()).remove(List.of("holds", "seen"));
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
  private static double seconds(Played run) {
    return run.end().toNanos() / 1e9;
  }
}
