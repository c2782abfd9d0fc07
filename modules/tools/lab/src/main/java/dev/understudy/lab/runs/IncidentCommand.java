package dev.understudy.lab.runs;

import dev.understudy.display.Display;
import dev.understudy.lab.cli.Choices;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Seed;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.museum.Incident;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Replays a real failure, in the cluster that was wrong and in the repaired one. */
@Command(
    name = "incident",
    description =
        "Tells a real failure, and replays our model of it: with the mistake, then repaired.",
    footer = {
      "",
      "Exit code: 0 the first run shows the harm and the second has none, 1 otherwise, 2 wrong usage."
    })
public final class IncidentCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-incident-1";
  private static final int LABEL_WIDTH = 20;
  private static final int LINE_WIDTH = 100;

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "the incident; see --list")
  private String name;

  @Option(names = "--list", description = "list the incidents, one a line: name and moral")
  private boolean list;

  @Mixin
  private Seed seed;

  @Option(names = "--trace", description = "print all events of the first run, one a line")
  private boolean trace;

  @Option(names = "--svg", paramLabel = "FILE", description = "draw the first run")
  private Path svg;

  @Option(names = "--repaired", description = "--trace and --svg show the repaired cluster")
  private boolean showsRepaired;

  @Mixin
  private final Output output;

  private final Choices<Incident> incidents;

  public IncidentCommand(Console console, List<Incident> incidents) {
    this.output = new Output(console);
    this.incidents = new Choices<>("incident", "./lab incident --list", incidents, Incident::name);
  }

  @Override
  public Integer call() {
    if (list) {
      if (name != null || svg != null || trace || showsRepaired) {
        throw new WrongInput("--list replays nothing: leave out everything but --json");
      }
      output.answer(this::listJson, () -> incidents.table(Incident::moral));
      return Exit.HOLDS;
    }
    Incident incident = incidents.find(name);
    if (showsRepaired && svg == null && !trace) {
      throw new WrongInput("--repaired says what --trace and --svg show: add one of them");
    }
    FileFormat.SVG.check(svg);
    Incident.Run asItHappened = incident.asItHappened().run(seed.value());
    Incident.Run repaired = incident.repaired().run(seed.value());
    Incident.Run shown = showsRepaired ? repaired : asItHappened;
    String title = incident.name() + (showsRepaired ? ", repaired" : "") + ", seed " + seed.value();
    output.write(svg, () -> Display.diagram(shown.trace(), title).svg());
    Optional<String> objection = objection(asItHappened.harm(), repaired.harm());
    output.answer(
        () -> json(incident, asItHappened, repaired, shown),
        () -> (trace ? shown.trace().text() : "")
            + text(incident, asItHappened, repaired)
            + objection.map(why -> "\n" + Judgement.BROKEN.line(why)).orElse(""));
    return Exit.of(objection.isEmpty());
  }

  /** Why the two runs do not show what the incident teaches; empty if they do. */
  private static Optional<String> objection(Incident.Harm mistake, Incident.Harm repair) {
    if (mistake.count() == 0) {
      return Optional.of("the mistake did no harm in this run: " + mistake);
    }
    return repair.isNone()
        ? Optional.empty()
        : Optional.of("this run does not show that the repair prevents the harm: " + repair);
  }

  private ObjectNode listJson() {
    ObjectNode object = Output.object(SCHEMA);
    ArrayNode entries = object.putArray("incidents");
    incidents.all().forEach(i -> describe(entries.addObject(), i));
    return object;
  }

  private String text(Incident incident, Incident.Run asItHappened, Incident.Run repaired) {
    return String.join(
        "\n",
        incident.name() + ": " + incident.moral(),
        "",
        "The report",
        paragraph("source", incident.source()),
        paragraph("what happened", incident.reported()),
        paragraph("afterwards", incident.afterwards()),
        "",
        "Our model, seed " + seed.value(),
        paragraph("simplified", incident.simplified()),
        paragraph("with the mistake", asItHappened.harm().toString()),
        paragraph("", "(" + incident.asItHappened().cluster() + ")"),
        paragraph("repaired", repaired.harm().toString()),
        paragraph("", "(" + incident.repaired().cluster() + ")"));
  }

  /** The text in a column to the right of its label. */
  private static String paragraph(String label, String text) {
    StringBuilder lines = new StringBuilder();
    StringBuilder line = new StringBuilder(label.isEmpty() ? "" : "  " + label + ":");
    for (String word : text.split(" ", -1)) {
      if (line.length() + 1 + word.length() > LINE_WIDTH) {
        lines.append(line).append('\n');
        line.setLength(0);
      }
      line.append(" ".repeat(Math.max(1, LABEL_WIDTH - line.length()))).append(word);
    }
    return lines.append(line).toString();
  }

  private ObjectNode json(
      Incident incident, Incident.Run asItHappened, Incident.Run repaired, Incident.Run shown) {
    ObjectNode object = Output.object(SCHEMA);
    describe(object, incident).put("seed", seed.value());
    describe(object.putObject("asItHappened"), incident.asItHappened(), asItHappened);
    describe(object.putObject("repaired"), incident.repaired(), repaired);
    if (trace) {
      SimCommand.addEvents(object.putArray("trace"), shown.trace());
    }
    return object;
  }

  private static ObjectNode describe(ObjectNode object, Incident incident) {
    return object
        .put("name", incident.name())
        .put("year", incident.year())
        .put("moral", incident.moral())
        .put("source", incident.source())
        .put("reported", incident.reported())
        .put("afterwards", incident.afterwards())
        .put("simplified", incident.simplified());
  }

  private static void describe(ObjectNode object, Incident.Telling telling, Incident.Run run) {
    object
        .put("cluster", telling.cluster())
        .put("harmed", run.harm().count())
        .put("of", run.harm().total())
        .put("what", run.harm().what())
        .put("traceHash", SimCommand.hash(run.trace()));
  }
}
