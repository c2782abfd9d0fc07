package dev.understudy.chaos;

import dev.understudy.chaos.Shrinking.Shrunk;
import dev.understudy.chaos.Step.Act;
import dev.understudy.chaos.Step.Break;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.launch.Program;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The report of a broken promise: the promise in words, how to reproduce the failure, and every
 * step that it needs.
 */
public final class Report {
  private final Subject subject;
  private final Schedule schedule;
  private final Violation violation;
  private final List<String> facts = new ArrayList<>();

  /**
   * Creates a report.
   *
   * @param subject what broke its promise
   * @param schedule the smallest known schedule
   * @param violation the promise that it breaks
   */
  public Report(Subject subject, Schedule schedule, Violation violation) {
    this.subject = subject;
    this.schedule = schedule;
    this.violation = violation;
    with("subject", subject.name() + ", " + count(schedule.nodes().size(), "node"));
    with("seed", schedule.seed() + ", noticed at " + seconds(violation.at()));
  }

  /** Adds the size of the original schedule and the number of runs for shrinking it. */
  public Report shrunkFrom(Schedule whole, Shrunk shrunk) {
    String found = whole.seed() == schedule.seed() ? "" : "; found with seed " + whole.seed();
    return with(
        "shrunk",
        "from " + size(whole) + " to " + size(schedule) + ", in " + count(shrunk.tries(), "run")
            + found);
  }

  /** Adds a line, such as the command that reproduces the failure. */
  public Report with(String what, String value) {
    facts.add(String.format(Locale.ROOT, "  %-8s %s", what, value));
    return this;
  }

  /** The command that replays a schedule file, with the file name quoted if necessary. */
  public static String replayOf(String file) {
    return "./lab replay " + Program.quoted(file);
  }

  /** The report as lines, without a line break at the end. */
  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add(violation.words());
    lines.addAll(facts);
    lines.addAll(steps());
    return String.join("\n", lines);
  }

  /** A line for each step, and one for the end of the faults. */
  List<String> steps() {
    List<String> lines = new ArrayList<>();
    schedule.steps().forEach(step -> lines.add(line(step.at(), words(step))));
    lines.add(line(schedule.length(), healing()));
    return lines;
  }

  private String words(Step step) {
    return switch (step) {
      case Act act -> subject.words(act.act());
      case Break breaking ->
        words(breaking.fault())
            + (breaking.lasting() == null
                ? ", until all is healed"
                : ", for " + seconds(breaking.lasting()));
    };
  }

  private static String words(Fault fault) {
    return fault.kind().words() + ": " + fault.text();
  }

  private String healing() {
    List<String> broken = schedule.forGood().stream().map(Report::words).toList();
    return "all is healed"
        + (broken.isEmpty() ? "" : ", except permanently " + String.join(", ", broken));
  }

  private static String size(Schedule schedule) {
    return count(schedule.steps().size(), "step") + " on "
        + count(schedule.nodes().size(), "node");
  }

  private static String count(int many, String what) {
    return many + " " + what + (many == 1 ? "" : "s");
  }

  private static String line(Duration at, String what) {
    return String.format(Locale.ROOT, "  %11s  %s", seconds(at), what);
  }

  private static String seconds(Duration duration) {
    return String.format(Locale.ROOT, "%.3f s", duration.toNanos() / 1e9);
  }
}
