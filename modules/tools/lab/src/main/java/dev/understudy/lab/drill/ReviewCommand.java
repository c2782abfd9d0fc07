package dev.understudy.lab.drill;

import dev.understudy.choosing.Delays;
import dev.understudy.choosing.Design;
import dev.understudy.choosing.Example;
import dev.understudy.choosing.Incident;
import dev.understudy.choosing.LossDrill;
import dev.understudy.choosing.LossDrill.Cost;
import dev.understudy.choosing.Review;
import dev.understudy.choosing.Review.Finding;
import dev.understudy.choosing.Run;
import dev.understudy.choosing.WrongDesignException;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.DelaysConverter;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.FallbackAfter;
import dev.understudy.lab.cli.NearMisses;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.Seed;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reviews the design of a cluster. */
@Command(
    name = "review",
    mixinStandardHelpOptions = true,
    description = {
      "Reviews the design of a cluster that is described in a file. It names known mistakes, simulates"
          + " the design, and loses and cuts off each machine, site and region in turn.",
      "",
      "Each finding names the notebook that explains it. To begin, copy an example and change it:",
      "",
      "  ./lab review --example > design.json",
      "  ./lab review design.json",
      "",
      "docs/REVIEW.md explains the fields, and how to describe Patroni, Kafka and other products."
    },
    footer = {
      "",
      "Exit code: 0 nothing found, 1 findings or a run that misses the objectives, 2 wrong usage or a wrong file."
    })
public final class ReviewCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-review-1";
  private static final long MOST_BYTES = 1 << 20;

  @Parameters(arity = "0..1", paramLabel = "FILE", description = "the description, in JSON")
  private Path file;

  @Option(
      names = "--example",
      arity = "0..1",
      fallbackValue = "first-draft",
      paramLabel = "NAME",
      description = "print a description to copy: first-draft (unless given), payments, shop or"
          + " analytics")
  private String example;

  @Option(
      names = "--run",
      paramLabel = "INCIDENT",
      description = "show one run with --seed, such as lose:machine:athens or cut:site:patras")
  private String incident;

  @Option(
      names = "--delays",
      paramLabel = "A:B=TIME,...",
      converter = DelaysConverter.class,
      description =
          "the delay of one way, half of a ping, for each pair of the file's sites that have"
              + " machines, as in dublin:frankfurt=12ms; as in the file unless given")
  private Delays delays;

  @Option(
      names = "--fallback-after",
      paramLabel = "TIME",
      converter = FallbackAfter.Converter.class,
      description =
          "when semi-sync goes on without a standby: 10ms to 1m, or never; as in the file,"
              + " or else 1s")
  private FallbackAfter fallback;

  @Mixin
  private Seed seed;

  @Mixin
  private final Output output;

  private final Console console;

  public ReviewCommand(Console console) {
    this.console = console;
    output = new Output(console);
  }

  @Override
  public Integer call() {
    LocalDate today = LocalDate.now(ZoneId.systemDefault());
    if (example != null) {
      if (delays != null || fallback != null) {
        throw new WrongInput(
            "--example only prints a file: give --delays and --fallback-after when you review it");
      }
      console.answer(example(today).stripTrailing());
      return Exit.HOLDS;
    }
    if (file == null) {
      throw new WrongInput(
          "which design? Give the file that describes it; --example prints one to copy");
    }
    Design design = withOptions(design());
    return Exit.of(incident == null ? review(design, today) : show(design));
  }

  private boolean review(Design design, LocalDate today) {
    if (seed.value() != 1) {
      throw new WrongInput("--seed chooses one run: give --run as well, or leave it out");
    }
    Progress progress = new Progress(console);
    int total = new LossDrill(design, 1).incidents().size();
    AtomicInteger done = new AtomicInteger();
    Review review = Review.of(
        design,
        today,
        played -> progress.count("review", done.incrementAndGet(), total, "incidents"));
    output.answer(() -> json(review), () -> review.report(this::command));
    return review.findings().isEmpty();
  }

  private boolean show(Design design) {
    Run run = play(new LossDrill(design, 1));
    Review layout = new Review(design, List.of(), List.of());
    output.answer(() -> putLayout(json(design, run), layout), () -> layout.reportOf(run));
    return run.cost().meets(design.objectives());
  }

  private Run play(LossDrill drill) {
    List<String> known = drill.incidents().stream().map(Incident::word).toList();
    if (!known.contains(incident)) {
      throw new WrongInput(
          "there is no incident '" + incident + "', only " + String.join(", ", known));
    }
    try {
      return drill.play(drill.incidents().get(known.indexOf(incident)), seed.value());
    } catch (IllegalArgumentException notMeasured) {
      throw new WrongInput(notMeasured.getMessage());
    }
  }

  private String command(Run run) {
    return "./lab review %s --run %s --seed %s"
            .formatted(
                Program.quoted(file.toString()), Program.quoted(run.incident().word()), run.seed())
        + (delays == null ? "" : " --delays " + Program.quoted(delays.toString()))
        + (fallback == null ? "" : fallback.option());
  }

  private Design withOptions(Design written) {
    try {
      Design design = delays == null ? written : written.withDelays(delays);
      return fallback == null ? design : design.withFallbackAfter(fallback.timeout());
    } catch (IllegalArgumentException wrong) {
      throw new WrongInput(wrong.getMessage());
    }
  }

  private String example(LocalDate today) {
    List<String> names = Arrays.stream(Example.values()).map(Example::word).toList();
    int index = names.indexOf(example);
    if (index < 0) {
      throw new WrongInput(
          "there is no example '" + example + "', only " + String.join(", ", names));
    }
    return List.of(Example.values()).get(index).json(today);
  }

  private Design design() {
    try {
      if (!Files.isRegularFile(file)) {
        throw new WrongInput(file + (Files.exists(file) ? " is no file" : " does not exist"));
      }
      if (Files.size(file) > MOST_BYTES) {
        throw new WrongInput(file + " has more than 1 MiB, and is no description of a design");
      }
      return Design.read(Files.readAllBytes(file));
    } catch (WrongDesignException problem) {
      throw new WrongInput(
          file + ", " + problem.getMessage() + NearMisses.of(problem.unknown(), problem.known()));
    } catch (IOException problem) {
      throw new WrongInput(file + " cannot be read: " + problem.getMessage());
    }
  }

  private ObjectNode json(Review review) {
    ObjectNode object = Output.object(SCHEMA)
        .put("design", review.design().name())
        .put("holds", review.findings().isEmpty());
    ArrayNode findings = object.putArray("findings");
    for (Finding finding : review.findings()) {
      findings
          .addObject()
          .put("rule", finding.rule())
          .put("problem", finding.problem())
          .put("consequence", finding.consequence())
          .put("cure", finding.cure())
          .put("notebook", finding.notebook());
    }
    ArrayNode losses = object.putArray("losses");
    review.costs().forEach(cost -> put(losses.addObject(), review.design(), cost));
    return putLayout(object, review).put("leftOut", Review.LEFT_OUT);
  }

  private static ObjectNode putLayout(ObjectNode object, Review review) {
    review.assumptions().forEach(object.putArray("assumptions")::add);
    review.voters().forEach(object.putArray("voters")::add);
    object.put("voting", review.voting());
    review.notExpressed().forEach(object.putArray("notExpressed")::add);
    return object;
  }

  private ObjectNode json(Design design, Run run) {
    ObjectNode object = Output.object("understudy-review-run-1");
    put(object, design, run.cost());
    if (run.rescue().isEmpty()) {
      object.put("servedBy", "primary");
    }
    ArrayNode steps = object.putArray("steps");
    run.steps()
        .forEach(step ->
            steps.addObject().put("afterMillis", step.after().toMillis()).put("what", step.what()));
    return object;
  }

  private void put(ObjectNode loss, Design design, Cost cost) {
    String rescue = cost.rescue().name().toLowerCase(Locale.ROOT);
    loss.put("lost", cost.loss().name().toLowerCase(Locale.ROOT))
        .put("servedBy", cost.notMeasured().isEmpty() ? rescue : "not measured");
    cost.rto().ifPresent(rto -> loss.put("rtoMillis", rto.toMillis()));
    cost.rpo().ifPresent(rpo -> loss.put("rpoMillis", rpo.toMillis()));
    loss.put("met", cost.meets(design.objectives()));
    cost.notMeasured().ifPresent(reason -> loss.put("notMeasured", reason));
    ArrayNode worst = loss.putArray("worst");
    cost.worstRuns()
        .forEach(run -> worst
            .addObject()
            .put("incident", run.incident().word())
            .put("reason", run.reason())
            .put("command", command(run)));
  }
}
