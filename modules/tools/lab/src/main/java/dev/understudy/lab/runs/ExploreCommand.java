package dev.understudy.lab.runs;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.display.Display;
import dev.understudy.explorer.Bounds;
import dev.understudy.explorer.Report;
import dev.understudy.explorer.Search;
import dev.understudy.explorer.Subject;
import dev.understudy.lab.cli.Choices;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.Stoppable;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Explores everything that can happen in a small cluster, within bounds. */
@Command(
    name = "explore",
    description =
        "Tries every order of messages, lost messages, crashes and timers, within bounds.",
    footer = {
      "",
      "A bound that is not given is the subject's own.",
      "",
      "Exit code: 0 no promise breaks within the bounds, 1 one breaks, 2 wrong usage, 3 unknown"
          + " (time or memory ran out first), 130 interrupted."
    })
public final class ExploreCommand implements Callable<Integer> {
  private static final int MOST_SECONDS = 86_400;

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "the subject; see --list")
  private String name;

  @Option(names = "--list", description = "list the subjects, one a line: name and moral")
  private boolean list;

  @Option(
      names = "--depth",
      paramLabel = "D",
      description = "the maximum number of steps of a path")
  private Integer depth;

  @Option(names = "--drops", paramLabel = "N", description = "the maximum number of lost messages")
  private Integer drops;

  @Option(names = "--crashes", paramLabel = "N", description = "the maximum number of crashes")
  private Integer crashes;

  @Option(
      names = "--timers",
      paramLabel = "N",
      description = "how often time may advance to the next timer")
  private Integer timers;

  @Option(names = "--reordering", description = "messages of one link may overtake each other")
  private boolean reordering;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      defaultValue = "60",
      description =
          "give up after this time, with the verdict unknown; ${DEFAULT-VALUE} unless given")
  private int seconds;

  @Option(
      names = "--trace",
      description = "print everything that happens on the way to a broken promise")
  private boolean trace;

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description = "draw the way to a broken promise as a space-time diagram")
  private Path svg;

  @Mixin
  private final Output output;

  private final Console console;
  private final Interruption interruption;
  private final Choices<Subject> subjects;

  public ExploreCommand(Console console, Interruption interruption, List<Subject> subjects) {
    this.console = console;
    this.output = new Output(console);
    this.interruption = interruption;
    this.subjects = new Choices<>("subject", "./lab explore --list", subjects, Subject::name);
  }

  @Override
  public Integer call() {
    if (list && name != null) {
      throw new WrongInput("--list names all subjects; leave out '" + name + "' or --list");
    }
    if (list && (svg != null || trace)) {
      throw new WrongInput("--list explores nothing: leave out --svg and --trace");
    }
    WrongInput.checkRange("--seconds", seconds, 1, MOST_SECONDS);
    if (list) {
      subjects.all().forEach(this::bounds); // so that wrong bounds are refused here, too
      output.answer(this::listJson, () -> subjects.table(Subject::moral));
      return Exit.HOLDS;
    }
    Subject subject = subjects.find(name);
    Bounds bounds = bounds(subject);
    FileFormat.SVG.check(svg);
    try (Stoppable search = new Stoppable(interruption)) {
      ExploreAnswer answer = explore(subject, bounds, search);
      tell(answer);
      if (search.isStopped()) {
        console.tell("lab: interrupted; the report is about what was done");
      }
      return search.isStopped() ? Exit.INTERRUPTED : answer.judgement().exit();
    } catch (OutOfMemoryError full) {
      return outOfMemory(subject);
    }
  }

  /** The figures of the search were lost with its states. */
  private int outOfMemory(Subject subject) {
    String claim = "no room for more states in the " + (Runtime.getRuntime().maxMemory() >> 20)
        + " MiB that Java has";
    output.answer(
        () -> Output.object(ExploreAnswer.SCHEMA)
            .put("subject", subject.name())
            .put("holds", false)
            .put("ending", "full")
            .put("claim", claim)
            .put("verdict", Judgement.UNKNOWN.json()),
        () -> Judgement.UNKNOWN.line(
            claim + "; give smaller bounds, or more memory by JAVA_TOOL_OPTIONS=-Xmx8g"));
    return Exit.UNKNOWN;
  }

  private ExploreAnswer explore(Subject subject, Bounds bounds, Stoppable search) {
    Progress progress = new Progress(console);
    Report report = new Search(subject, bounds)
        .stopWhen(() -> search.isStopped() || progress.elapsed().toSeconds() >= seconds)
        .onProgress(now -> progress.report(() -> String.format(
            Locale.ROOT,
            "explore: faults and timers %d, depth %d: %,d states, %,d per second, %,d to go on from",
            now.faults(),
            now.depth(),
            now.states(),
            now.states() * 1000 / progress.elapsed().toMillis(),
            now.frontier())))
        .run();
    return new ExploreAnswer(subject, report, progress.elapsed());
  }

  private void tell(ExploreAnswer answer) {
    Optional<Trace> way = answer.report().counterexample().map(found -> found.trace());
    output.answer(
        () -> answer.json(), () -> (trace ? way.map(Trace::text).orElse("") : "") + answer.text());
    if (way.isPresent()) {
      String title = answer.subject().name() + ": a promise breaks";
      output.write(svg, () -> Display.diagram(way.get(), title).inFull().svg());
    }
  }

  private Bounds bounds(Subject subject) {
    Bounds own = subject.bounds();
    try {
      return new Bounds(
          depth == null ? own.depth() : depth,
          drops == null ? own.drops() : drops,
          crashes == null ? own.crashes() : crashes,
          timers == null ? own.timers() : timers,
          reordering || own.reordering());
    } catch (IllegalArgumentException wrong) {
      throw new WrongInput("--" + wrong.getMessage());
    }
  }

  private ObjectNode listJson() {
    ObjectNode object = Output.object(ExploreAnswer.SCHEMA);
    ArrayNode entries = object.putArray("subjects");
    subjects.all().forEach(s -> entries.addObject().put("name", s.name()).put("moral", s.moral()));
    return object;
  }
}
