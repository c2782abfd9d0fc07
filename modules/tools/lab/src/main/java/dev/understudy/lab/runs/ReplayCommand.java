package dev.understudy.lab.runs;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Report;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.ScheduleFile;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Violation;
import dev.understudy.chaos.internal.Undecided;
import dev.understudy.display.Display;
import dev.understudy.display.TraceViewer;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.FileFormat;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.internal.EditedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Replays a schedule file. The same file gives the same run on every JDK. */
@Command(
    name = "replay",
    description = "Replays a schedule of faults, and says whether the promise breaks again.",
    footer = {
      "",
      "Exit code: 0 the promise holds, 1 it breaks again, 2 wrong usage or file, 3 unknown (the"
          + " checker gave up)."
    })
public final class ReplayCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-replay-1";

  @Parameters(paramLabel = "FILE", description = "a schedule that ./lab soak has saved")
  private Path file;

  @Option(names = "--trace", description = "print everything that happened, one event per line")
  private boolean trace;

  @Mixin
  private final Output output;

  @Option(names = "--svg", paramLabel = "FILE", description = "draw a space-time diagram")
  private Path svg;

  @Option(names = "--html", paramLabel = "FILE", description = "write a page to walk through")
  private Path html;

  private final Function<String, Optional<Subject>> subjects;

  public ReplayCommand(Console console, Function<String, Optional<Subject>> subjects) {
    this.output = new Output(console);
    this.subjects = subjects;
  }

  @Override
  public Integer call() {
    Schedule schedule = read(file, subjects);
    Subject subject = subjects.apply(schedule.subject()).orElseThrow();
    FileFormat.SVG.check(svg);
    FileFormat.HTML.check(html);
    ChaosRun.Result run = ChaosRun.of(subject, schedule);
    String title = subject.name() + ", seed " + schedule.seed();
    output.write(svg, () -> Display.diagram(run.trace(), title).inFull().svg());
    output.write(html, () -> TraceViewer.html(run.trace(), title, moment(run)));
    output.answer(() -> json(run), () -> (trace ? run.trace().text() : "") + verdict(subject, run));
    return judgement(run).exit();
  }

  private static Judgement judgement(ChaosRun.Result run) {
    boolean isUndecided = run.violation().filter(Undecided::is).isPresent();
    return Judgement.of(run.violation().isPresent() && !isUndecided, !isUndecided);
  }

  static Schedule read(Path file, Function<String, Optional<Subject>> subjects) {
    try {
      if (!Files.isRegularFile(file)) {
        throw new WrongInput(
            file + (Files.exists(file) ? ": is no file" : ": there is no such file"));
      }
      if (Files.size(file) > ScheduleFile.MOST_CHARACTERS) {
        throw new WrongInput(file + ": larger than a schedule may be, "
            + ScheduleFile.MOST_CHARACTERS + " characters");
      }
      return new ScheduleFile().read(EditedText.read(file, WrongInput::new), subjects);
    } catch (IOException failure) {
      throw new WrongInput(file + ": cannot be read as text ("
          + failure.getClass().getSimpleName() + "); give a schedule file");
    } catch (IllegalArgumentException wrong) {
      throw new WrongInput(file + ": " + wrong.getMessage());
    }
  }

  /** The moment at which the page opens: the broken promise, if there is one. */
  private static Duration moment(ChaosRun.Result run) {
    return run.violation().map(Violation::at).orElse(Duration.ZERO);
  }

  private String verdict(Subject subject, ChaosRun.Result run) {
    Schedule schedule = run.schedule();
    if (run.violation().isPresent()) {
      String report = new Report(subject, schedule, run.violation().get())
          .with("replay", Report.replayOf(file.toString()))
          .text();
      return judgement(run) == Judgement.UNKNOWN
          ? report + "\n" + Judgement.UNKNOWN.line("the checker gave up on this run")
          : report;
    }
    return String.format(
        Locale.ROOT,
        "%s holds: %d steps on %d nodes broke no promise (seed %d, trace %016x, %.3f virtual seconds)",
        subject.name(),
        schedule.steps().size(),
        schedule.nodes().size(),
        schedule.seed(),
        run.trace().hash(),
        run.simulated().toNanos() / 1e9);
  }

  private ObjectNode json(ChaosRun.Result run) {
    ObjectNode object = Output.object(SCHEMA)
        .put("subject", run.schedule().subject())
        .put("seed", run.schedule().seed())
        .put("steps", run.schedule().steps().size())
        .put("holds", run.violation().isEmpty())
        .put("invariant", run.violation().map(Violation::invariant).orElse(null))
        .put("seen", run.violation().map(Violation::words).orElse(null))
        .put("traceHash", String.format(Locale.ROOT, "%016x", run.trace().hash()))
        .put("virtualSeconds", run.simulated().toMillis() / 1000.0);
    return object.put("verdict", judgement(run).json());
  }
}
