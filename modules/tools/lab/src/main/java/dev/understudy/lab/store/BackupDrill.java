package dev.understudy.lab.store;

import dev.understudy.checker.Median;
import dev.understudy.experiments.backup.BackupSchedule;
import dev.understudy.experiments.backup.ScheduleDrill;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.DurationConverter;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Rounds;
import dev.understudy.lab.cli.Seeds;
import dev.understudy.lab.cli.WrongInput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Measures the data loss with different backup schedules, in virtual weeks. */
@Command(
    name = "drill",
    description = {
      "Simulates weeks of a store with a backup schedule, loses the store at many "
          + "moments, restores the backups, and reports what was lost.",
      "",
      "Touches no data directory: ./lab backup verify tests the backups of a real store."
    })
final class BackupDrill implements Callable<Integer> {
  private static final String SCHEMA = "understudy-backup-drill-1";
  private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofDays(1);
  private static final Duration MAX_UPLOAD = Duration.ofDays(1);
  private static final int MAX_WRITES = 1_100_000;

  /** Each write is then a backup of its own, and long chains are slow to simulate. */
  private static final Duration MIN_CONTINUOUS_PAUSE = Duration.ofMinutes(5);

  /** The named schedules. */
  private enum Named {
    DAILY("daily", BackupSchedule.weeklyAndDaily(), Duration.ofMinutes(10)),
    HOURLY("hourly", DAILY.schedule.withLogEvery(Duration.ofHours(1)), Duration.ofMinutes(2)),
    QUARTERS("15m", DAILY.schedule.withLogEvery(Duration.ofMinutes(15)), Duration.ofSeconds(30)),
    CONTINUOUS("continuous", DAILY.schedule.withLogAtEachCommit(), Duration.ofMinutes(30));

    private final String word;
    private final BackupSchedule schedule;
    private final Duration pauseBetweenWrites;

    Named(String word, BackupSchedule schedule, Duration pauseBetweenWrites) {
      this.word = word;
      this.schedule = schedule;
      this.pauseBetweenWrites = pauseBetweenWrites;
    }

    static Named of(String typed) {
      return Arrays.stream(values())
          .filter(named -> named.word.equals(typed))
          .findFirst()
          .orElseThrow(() -> new WrongInput("there is no schedule '" + typed + "', only "
              + Arrays.stream(values())
                  .map(named -> named.word)
                  .collect(Collectors.joining(", "))));
    }
  }

  /** The results of one schedule. */
  private record Row(Named named, List<ScheduleDrill.Report> reports) {
    Duration worst() {
      return reports.stream()
          .map(ScheduleDrill.Report::worst)
          .max(Duration::compareTo)
          .orElseThrow();
    }

    Duration median() {
      return Median.of(reports.stream().map(ScheduleDrill.Report::median).toList())
          .orElseThrow();
    }

    /**
     * The largest number of commits lost at once. One may have been acknowledged at that very
     * moment.
     */
    long mostCommits() {
      return reports.stream()
          .flatMap(report -> report.disasters().stream())
          .mapToLong(ScheduleDrill.Disaster::lostCommits)
          .max()
          .orElse(0);
    }

    int disasters() {
      return reports.stream().mapToInt(report -> report.disasters().size()).sum();
    }

    long atWorstMoment() {
      return reports.stream()
          .flatMap(report -> report.disasters().stream())
          .filter(ScheduleDrill.Disaster::isAtWorstMoment)
          .count();
    }
  }

  @Option(
      names = "--schedule",
      paramLabel = "NAME",
      description = "daily, hourly, 15m or continuous; all of them unless given")
  private String schedule;

  @Option(
      names = "--weeks",
      paramLabel = "N",
      defaultValue = "2",
      description = "how long each run takes in virtual time; ${DEFAULT-VALUE} unless given")
  private int weeks;

  @Option(
      names = "--write-every",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "the average pause between writes, such as 5m; one for each schedule unless given")
  private Duration writeEvery;

  @Option(
      names = "--upload-time",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "how long a backup takes to reach a safe place, such as 20m; 0 unless given")
  private Duration upload = Duration.ZERO;

  @Option(
      names = "--disasters",
      paramLabel = "N",
      defaultValue = "30",
      description = "how often each run loses the store; ${DEFAULT-VALUE} unless given")
  private int disasters;

  @Mixin
  private final Seeds seeds = new Seeds(1, 1000);

  @Mixin
  private final Output output;

  private final Rounds rounds;

  BackupDrill(Console console, Interruption interruption) {
    output = new Output(console);
    rounds = new Rounds(output, interruption, "drill", "runs of each");
  }

  @Override
  public Integer call() {
    WrongInput.checkRange("--weeks", weeks, 1, 52);
    List<Named> chosen = schedule == null ? List.of(Named.values()) : List.of(Named.of(schedule));
    WrongInput.checkRange("--disasters", disasters, 2, 1000);
    if (upload.compareTo(MAX_UPLOAD) > 0) {
      throw new WrongInput("--upload-time " + brief(upload) + ": give 0 to 1d");
    }
    chosen.forEach(this::checkWrites);
    List<Row> empty = chosen.stream().map(named -> new Row(named, List.of())).toList();
    return rounds.play(
        seeds.list(),
        empty,
        (rows, seed) -> rows.stream().map(row -> play(row, seed)).toList(),
        this::answer);
  }

  private void checkWrites(Named named) {
    Duration pause = pause(named);
    Duration least = named.schedule.isContinuous() ? MIN_CONTINUOUS_PAUSE : MIN_PAUSE;
    if (pause.compareTo(least) < 0 || pause.compareTo(MAX_PAUSE) > 0) {
      throw new WrongInput("--write-every " + brief(pause) + ": give " + brief(least)
          + " to 1d for --schedule " + named.word);
    }
    long writes = length().plus(upload).dividedBy(pause);
    if (writes > MAX_WRITES) {
      throw new WrongInput(
          "--write-every " + brief(pause) + " makes " + writes + " writes, and a run has at most "
              + MAX_WRITES + ": give a longer time, or fewer --weeks");
    }
  }

  private Duration pause(Named named) {
    return writeEvery == null ? named.pauseBetweenWrites : writeEvery;
  }

  private Duration length() {
    return Duration.ofDays(7L * weeks);
  }

  private Row play(Row row, long seed) {
    Named named = row.named();
    List<ScheduleDrill.Report> reports = new ArrayList<>(row.reports());
    reports.add(ScheduleDrill.run(named.schedule, seed, length(), pause(named), disasters, upload));
    return new Row(named, reports);
  }

  private Judgement answer(List<Row> rows) {
    output.answer(() -> json(rows), () -> text(rows));
    return Judgement.HOLDS; // a measurement makes no promise
  }

  private String text(List<Row> rows) {
    StringBuilder text = new StringBuilder();
    rows.forEach(row -> text.append(String.format(
        Locale.ROOT,
        "%-11s worst RPO %-12s median %-12s at most %d commits lost, in %d losses of everything%n",
        row.named().word,
        words(row.worst()),
        words(row.median()),
        row.mostCommits(),
        row.disasters())));
    if (upload.isZero() && rows.stream().anyMatch(row -> row.named() == Named.CONTINUOUS)) {
      text.append("An RPO of 0 ms still loses the commit that was acknowledged at that moment.\n");
    }
    return text.append(assumptions(rows)).toString();
  }

  private String assumptions(List<Row> rows) {
    Row first = rows.get(0);
    String pauses = writeEvery != null || rows.size() == 1
        ? brief(pause(first.named()))
        : rows.stream()
            .map(row -> brief(pause(row.named())) + " for " + row.named().word)
            .collect(Collectors.joining(", "));
    return String.join(
        "\n",
        "RPO is the age of the oldest lost commit. Assumed:",
        "  " + first.atWorstMoment() + (first.atWorstMoment() == 1 ? " loss comes" : " losses come")
            + " at the worst moment, just before the next backup is safe (--disasters)",
        "  the median is of the other " + (first.disasters() - first.atWorstMoment())
            + ", which are spread evenly over the time between two backups",
        "  the average pause between writes is " + pauses + " (--write-every)",
        "  a backup takes milliseconds, and is in a safe place "
            + (upload.isZero() ? "at once" : brief(upload) + " later") + " (--upload-time)",
        "  no backup fails in " + weeks + (weeks == 1 ? " week" : " weeks")
            + " (--weeks), and each can be restored");
  }

  /** A time as it is typed in an option. */
  private static String brief(Duration time) {
    long millis = time.toMillis();
    if (millis == 0) {
      return "0";
    } else if (millis % 3_600_000 == 0) {
      return time.toHours() + "h";
    } else if (millis % 60_000 == 0) {
      return time.toMinutes() + "m";
    }
    return millis % 1000 == 0 ? time.toSeconds() + "s" : millis + "ms";
  }

  private static String words(Duration duration) {
    if (duration.compareTo(Duration.ofSeconds(1)) < 0) {
      return duration.toMillis() + " ms";
    }
    return String.format(
        Locale.ROOT,
        "%d:%02d:%02d h",
        duration.toHours(),
        duration.toMinutesPart(),
        duration.toSecondsPart());
  }

  private ObjectNode json(List<Row> rows) {
    ObjectNode object = Output.object(SCHEMA)
        .put("weeks", weeks)
        .put("seeds", rows.get(0).reports().size())
        .put("uploadMillis", upload.toMillis());
    ArrayNode schedules = object.putArray("schedules");
    rows.forEach(row -> schedules
        .addObject()
        .put("schedule", row.named().word)
        .put("disasters", row.disasters())
        .put("disastersAtWorstMoment", row.atWorstMoment())
        .put("writeEveryMillis", pause(row.named()).toMillis())
        .put("worstRpoMillis", row.worst().toMillis())
        .put("medianRpoMillis", row.median().toMillis())
        .put("mostCommitsLost", row.mostCommits()));
    return object;
  }
}
