package dev.understudy.choosing;

import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.LossDrill.Cost;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The mistakes of a design, found by rules and by drills.
 *
 * @param costs what each loss costs, measured
 */
public record Review(Design design, List<Finding> findings, List<Cost> costs) {
  /** What no figure of a review includes. */
  public static final String LEFT_OUT = "The time that clients need to find a new primary (DNS,"
      + " retries), replication lag under load, and a second failure during the first.";

  private static final int RUNS = 2;
  private static final long RESTORE_DAYS = 92;
  private static final long DRILL_DAYS = 183;

  /**
   * Something to change, or to decide.
   *
   * @param rule its name for programs
   * @param problem what is wrong
   * @param consequence what it leads to
   * @param cure what to change
   * @param notebook the notebook that explains it, such as N07
   */
  public record Finding(
      String rule, String problem, String consequence, String cure, String notebook) {}

  public Review {
    findings = List.copyOf(findings);
    costs = List.copyOf(costs);
  }

  /** Reviews a design on this day. */
  public static Review of(Design design, LocalDate today) {
    return of(design, today, incident -> {});
  }

  /** The same, and reports each of the {@link LossDrill#incidents} when it has been played. */
  public static Review of(Design design, LocalDate today, Consumer<Incident> onPlayed) {
    LossDrill drill = new LossDrill(design, RUNS);
    List<Cost> costs =
        Arrays.stream(Loss.values()).map(loss -> drill.measure(loss, onPlayed)).toList();
    List<Finding> findings = new ArrayList<>(mistakes(design, today));
    costs.stream()
        .filter(cost -> design.objectives().covers(cost.loss()) && !cost.meets(design.objectives()))
        .map(cost -> cost.notMeasured().map(Review::unknown).orElseGet(() -> missed(design, cost)))
        .distinct()
        .forEach(findings::add);
    needless(design).ifPresent(findings::add);
    return new Review(design, findings, costs);
  }

  /** The mistakes that the description alone shows. */
  static List<Finding> mistakes(Design design, LocalDate today) {
    List<Finding> findings = new ArrayList<>();
    Rule.ALL.stream()
        .filter(rule -> rule.isBroken().test(design))
        .map(rule -> new Finding(
            rule.name(), rule.problem(), rule.consequence(), rule.cure(), rule.notebook()))
        .forEach(findings::add);
    findings.addAll(untried(design, today));
    return findings;
  }

  private static List<Finding> untried(Design design, LocalDate today) {
    List<Finding> findings = new ArrayList<>();
    if (design.backups().stream()
        .anyMatch(backup -> !isRecent(backup.restored(), today, RESTORE_DAYS))) {
      findings.add(new Finding(
          "never-restored",
          design.backups().stream().anyMatch(backup -> backup.restored().equals(Design.NEVER))
              ? "a backup was never restored"
              : design.backups().stream().anyMatch(backup -> backup.restored().isAfter(today))
                  ? "the day in 'restored' is in the future, so it proves nothing"
                  : "a backup was not restored for three months",
          "Nobody knows whether it can be restored. Backups fail silently, and you find out on the"
              + " worst day.",
          "restore it on another machine, and look at the data",
          "N03"));
    }
    if (design.survivors(Loss.MACHINE).stream().anyMatch(Design.Member::hasData)
        && !isRecent(design.lastDrill(), today, DRILL_DAYS)) {
      findings.add(new Finding(
          "never-drilled",
          design.lastDrill().equals(Design.NEVER)
              ? "no failover was ever tried"
              : design.lastDrill().isAfter(today)
                  ? "the day in 'lastDrill' is in the future, so it proves nothing"
                  : "no failover was tried for half a year",
          "Passwords, addresses and disk space change unnoticed. The next failover will be the real one.",
          "switch over on a quiet morning, with a stopwatch",
          "N11"));
    }
    return findings;
  }

  private static boolean isRecent(LocalDate day, LocalDate today, long days) {
    return !day.isAfter(today) && ChronoUnit.DAYS.between(day, today) <= days;
  }

  private static Finding unknown(String obstacle) {
    return new Finding(
        "not-measured",
        "RTO and RPO are not measured",
        "Nothing shows that the objectives hold: " + obstacle + ".",
        "change that, or measure a failover of the real cluster",
        "N17");
  }

  private static Finding missed(Design design, Cost cost) {
    String notebook = switch (cost.rescue()) {
      case FAILOVER -> "N11";
      case PERSON -> "N17";
      case BACKUP, NOBODY -> "N03";
    };
    return new Finding(
        "misses-objectives",
        "the loss of the " + Fields.word(cost.loss()) + " misses the objectives",
        "At worst, %s. Afterwards clients are served by %s: RTO %s, RPO %s. Allowed are %s and %s.%s%s"
            .formatted(
                cost.worstRuns().stream()
                    .filter(run -> !run.cost().meets(design.objectives()))
                    .map(Run::words)
                    .distinct()
                    .collect(Collectors.joining("; or ")),
                cost.rescue().words(),
                rtoText(cost),
                rpoText(cost),
                text(design.objectives().rto()),
                text(design.objectives().rpo()),
                nearMiss("RTO", cost.rto(), design.objectives().rto()),
                nearMiss("RPO", cost.rpo(), design.objectives().rpo())),
        "change the design, or the objectives",
        notebook);
  }

  /** A sentence for a figure that is so close to its limit that rounding may hide the difference. */
  static String nearMiss(String figure, Optional<Duration> measured, Duration allowed) {
    return measured
        .map(time -> time.minus(allowed))
        .filter(excess -> excess.compareTo(Duration.ZERO) > 0)
        .filter(excess -> excess.compareTo(allowed.dividedBy(10)) < 0)
        .map(excess -> " The " + figure + " is "
            + (excess.toMillis() == 0 ? "less than 1 ms" : text(excess)) + " too long.")
        .orElse("");
  }

  /** A finding if the objectives would hold with a restored backup instead of a standby. */
  private static Optional<Finding> needless(Design design) {
    if (design.standbys().isEmpty()
        || design.objectives().rpo().isZero()
        || !new LossDrill(backupOnly(design), RUNS)
            .measure(design.objectives().survive())
            .meets(design.objectives())) {
      return Optional.empty();
    }
    return Optional.of(new Finding(
        "needless-standby",
        "a restored backup would be enough",
        "The objectives hold without any standby. It costs a machine, and a failover is one more thing that"
            + " can go wrong.",
        "remove the standbys, or ask whether the objectives are meant",
        "N17"));
  }

  private static Design backupOnly(Design design) {
    return new Design(
        design.name(),
        design.objectives(),
        design.sites(),
        List.of(design.primary()),
        design.replication(),
        design.gigabytes(),
        design.detection(),
        Optional.empty(),
        design.decision(),
        design.lastDrill(),
        design.backups(),
        1);
  }

  /** What the figures depend on and the description does not say, in sentences. */
  public List<String> assumptions() {
    return new Layout(design).assumptions();
  }

  /** The names of the machines that vote; empty if a person decides. */
  public List<String> voters() {
    return new Layout(design).voters().stream().map(Place::machine).toList();
  }

  /** Describes the voters and the number of votes that a decision needs. */
  public String voting() {
    return new Layout(design).voting();
  }

  /** What real systems of this shape may do and the description cannot say, in sentences. */
  public List<String> notExpressed() {
    return new Layout(design).notExpressed();
  }

  /** The whole review as text. {@code command} gives the command line that shows a run. */
  public String report(Function<Run, String> command) {
    return new Report(this, command).text();
  }

  /** One run as text, with who votes and what is not expressed. */
  public String reportOf(Run run) {
    return new Report(this, shown -> "").text(run);
  }

  /** The worst cost of each loss. */
  public Table table() {
    return Display.table(
        List.of("lost", "then served by", "RTO", "RPO", "objectives"),
        costs.stream().map(this::row).toList());
  }

  private List<Object> row(Cost cost) {
    String lost = "the " + Fields.word(cost.loss());
    if (cost.notMeasured().isPresent()) {
      return Display.row(lost, "", "", "", "not measured");
    }
    String verdict = cost.meets(design.objectives()) ? "met" : "MISSED";
    return Display.row(
        lost,
        cost.rescue().words(),
        rtoText(cost),
        rpoText(cost),
        design.objectives().covers(cost.loss()) ? verdict : "not asked");
  }

  static String rtoText(Cost cost) {
    return cost.rto()
        .map(Review::text)
        .orElse(cost.notMeasured().isEmpty() ? "never" : "not measured");
  }

  static String rpoText(Cost cost) {
    return cost.rpo()
        .map(Review::text)
        .orElse(cost.notMeasured().isEmpty() ? "all" : "not measured");
  }

  /** A time in the usual notation: 0, 20 ms, 15.3 s, 2.5 min, 3.1 h, 7 days. */
  public static String text(Duration time) {
    double seconds = time.getSeconds() + time.getNano() / 1e9;
    if (time.isZero()) {
      return "0";
    }
    if (seconds < 1) {
      return number(seconds * 1000) + " ms";
    }
    if (seconds < 60) {
      return number(seconds) + " s";
    }
    if (seconds < 3600) {
      return number(seconds / 60) + " min";
    }
    return seconds < 2 * 86_400
        ? number(seconds / 3600) + " h"
        : number(seconds / 86_400) + " days";
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 99.95 && value % 1 > 0.05 ? "%.1f" : "%.0f", value);
  }
}
