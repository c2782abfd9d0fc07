package dev.understudy.lab.processes;

import dev.understudy.checker.Median;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.NoVerdict;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.postgres.Installation;
import dev.understudy.postgres.PostgresDrill;
import dev.understudy.postgres.PostgresDrill.Report;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Fails a real PostgreSQL primary over to its standby, and back, while clients write. */
public final class PostgresFailovers {
  private static final int MOST_FAILOVERS = 1000;

  /** The options of {@code ./lab drill} for this drill. */
  public static final class Options {
    @Option(
        names = "--postgres",
        description =
            "fail over a real PostgreSQL primary and its standby instead; with --mode async"
                + " or sync, which is the default, and any --failure")
    private boolean postgres;

    @Option(
        names = "--failovers",
        paramLabel = "N",
        description = "with --postgres: how often; 20 unless given")
    private Integer failovers;

    @Option(
        names = "--data",
        paramLabel = "DIR",
        description =
            "with --postgres: the folder for its data during the drill; the folder for temporary"
                + " files unless given")
    private Path data;

    public boolean areAsked() {
      if (!postgres && (failovers != null || data != null)) {
        throw new WrongInput("--failovers and --data are about a real database: add --postgres");
      }
      return postgres;
    }

    private int failovers() {
      int count = failovers == null ? 20 : failovers;
      if (count < 1 || count > MOST_FAILOVERS) {
        throw new WrongInput("--failovers " + count + ": give 1 to " + MOST_FAILOVERS);
      }
      return count;
    }

    private Path folder() {
      try {
        return data == null
            ? Files.createTempDirectory("postgres-drill")
            : Files.createTempDirectory(data.toAbsolutePath(), "postgres-drill");
      } catch (IOException failed) {
        throw new WrongInput("cannot make a folder in " + data + ": name one that exists");
      }
    }
  }

  private final Console console;
  private final Interruption interruption;
  private final Options options;

  public PostgresFailovers(Console console, Interruption interruption, Options options) {
    this.console = console;
    this.interruption = interruption;
    this.options = options;
  }

  public int run(String word, Failure failure, boolean json) throws InterruptedException {
    if (word != null && !List.of("async", "sync").contains(word)) {
      throw new WrongInput(
          "--postgres has no mode '" + word + "': give --mode async or --mode sync");
    }
    Mode mode = "async".equals(word) ? Mode.ASYNC : Mode.SYNC;
    int count = options.failovers();
    Installation installation =
        Installation.find().orElseThrow(() -> new WrongInput(Installation.MISSING));
    Path folder = options.folder();
    PostgresDrill drill = new PostgresDrill(installation, folder, mode);
    Interruption.Duty duty = interruption.duty(() -> end(drill, folder));
    try {
      Report report = play(drill, failure, count);
      return answer(installation.version(), mode, failure, report, json);
    } catch (IOException | SQLException | IllegalStateException failed) {
      interruption.check(); // it may be the reason
      throw new NoVerdict("the drill cannot continue: " + failed.getMessage());
    } finally {
      end(drill, folder);
      duty.done();
    }
  }

  /** Prints the report, and returns the exit code. */
  int answer(String version, Mode mode, Failure failure, Report report, boolean json) {
    String title = version + ", " + EnumNames.word(mode);
    console.answer(json ? json(title, failure, report) : text(title, failure, report, mode));
    return Exit.of(report.violations().isEmpty());
  }

  private static void end(PostgresDrill drill, Path folder) {
    drill.close();
    TemporaryFiles.delete(folder);
  }

  private Report play(PostgresDrill drill, Failure failure, int count)
      throws IOException, InterruptedException, SQLException {
    Progress progress = new Progress(console);
    drill.start();
    for (int i = 1; i <= count; i++) {
      drill.failOver(failure);
      drill.rejoin();
      progress.count("drill", i, count, "failovers");
    }
    return drill.report();
  }

  private static String text(String title, Failure failure, Report report, Mode mode) {
    List<Long> millis =
        report.outages().stream().map(Duration::toMillis).sorted().toList();
    String outages = String.format(
        Locale.ROOT,
        "%s: after a %s of the primary, clients waited %d / %d / %d ms (min / median / max of %d)",
        title,
        EnumNames.word(failure),
        millis.get(0),
        Median.of(millis).orElseThrow(),
        millis.get(millis.size() - 1),
        millis.size());
    String lost = report.lost() + " of " + report.acknowledged() + " acknowledged writes were lost";
    String verdict = report.violations().isEmpty()
        ? "holds: " + lost
            + (mode == Mode.ASYNC
                ? ", which this mode allows"
                : "; a promoted primary acknowledges alone until its standby is back")
        : "DOES NOT HOLD: " + String.join("; ", report.violations());
    return String.join("\n", outages, verdict);
  }

  private static String json(String title, Failure failure, Report report) {
    ObjectNode answer = JsonNodeFactory.instance
        .objectNode()
        .put("schema", "understudy-postgres-drill-1")
        .put("server", title)
        .put("failure", EnumNames.word(failure))
        .put("acknowledged", report.acknowledged())
        .put("lost", report.lost());
    report.outages().forEach(one -> answer.withArray("rtoMillis").add(one.toMillis()));
    report.violations().forEach(answer.putArray("violations")::add);
    return answer.toString();
  }
}
