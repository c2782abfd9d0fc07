package dev.understudy.lab.drill;

import dev.understudy.checker.DrillReport;
import dev.understudy.checker.DrillReport.Distribution;
import dev.understudy.checker.DrillRun;
import dev.understudy.checker.internal.Objection;
import dev.understudy.checker.internal.Objections;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Victim;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats the report of a drill, for people and for programs.
 *
 * @param phases null if an operator replaces the leader
 * @param waited the number of runs in which service returned only when the drill ended the fault
 * @param story null unless the report is about one run that broke a promise or is traced
 */
record DrillAnswer(
    DrillTask task,
    DrillReport report,
    Duration wall,
    Objectives objectives,
    Assumptions assumptions,
    OutagePhases phases,
    int waited,
    RunStory story) {
  private static final String SCHEMA = "understudy-drill-1";
  private static final int MOST_VIOLATIONS_TOLD = 5;

  /** The report as JSON. A figure that no run has produced is null. */
  ObjectNode json(boolean isComplete) {
    ObjectNode object = Output.object(SCHEMA)
        .put("mode", task.typedMode())
        .put("failure", EnumNames.word(task.failure()))
        .put("victim", EnumNames.word(task.victim()))
        .put("seeds", report.runs().size())
        .put("acknowledged", report.acknowledged())
        .put("lost", report.lost())
        .put("setAside", report.setAside());
    object.set("rpoMillis", json(report.rpoMillis()));
    object.set("rtoMillis", json(report.rtoMillis()));
    object
        .put("notRecovered", report.notRecovered())
        .put("simulatedSeconds", report.simulated().toMillis() / 1000.0)
        .put("wallSeconds", wall.toMillis() / 1000.0);
    ArrayNode violations = object.putArray("violations");
    report.violations().forEach(violations::add);
    if (phases != null) {
      phases.addTo(object);
    }
    objectives.addTo(object, report, isComplete);
    object.put("class", task.memberClass()).put("waitedForMember", waited);
    assumptions.addTo(object);
    return object;
  }

  static ObjectNode json(Distribution distribution) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    put(object, "p50", distribution.p50());
    put(object, "p99", distribution.p99());
    put(object, "max", distribution.max());
    return object;
  }

  private static void put(ObjectNode object, String name, OptionalDouble value) {
    if (value.isPresent()) {
      object.put(name, Math.round(value.getAsDouble() * 1000) / 1000.0);
    } else {
      object.putNull(name);
    }
  }

  /** The report as text. The last line says whether the promise holds. */
  String text(Judgement judgement) {
    StringBuilder text = new StringBuilder();
    text.append(line(
        "drill: %s; %s, %.0f virtual seconds in %.1f s",
        task.title(), seeds(), report.simulated().toMillis() / 1000.0, wall.toMillis() / 1000.0));
    text.append(line(
        "RPO    %s%d of %d acknowledged writes lost, in %d of %d runs; in time %s",
        report.notRecovered() > 0 ? "at least " : "",
        report.lost(),
        report.acknowledged(),
        report.runsWithLoss(),
        report.runs().size(),
        report.rpoMillis()));
    text.append(line(
        "RTO    %s; %s",
        report.rtoMillis(),
        report.notRecovered() == 0
            ? "every run recovered"
            : report.notRecovered() + " runs did not recover and are not in these figures"));
    appendWait(text);
    text.append(line(
        "ASIDE  %d %s that replicas gave up %s kept for the operator, in %d of %d runs",
        report.setAside(),
        report.setAside() == 1 ? "entry" : "entries",
        report.setAside() == 1 ? "was" : "were",
        report.runsWithSetAside(),
        report.runs().size()));
    if (phases != null) {
      text.append(line("%s", phases.text()));
    }
    text.append(line("%s", assumptions.text()));
    text.append(line("CLASS  %s", task.memberClass()));
    if (story != null) {
      text.append(line("%s", story.text()));
    }
    appendViolations(text);
    return text + judgement.line(reason());
  }

  private String seeds() {
    long first = report.runs().get(0).seed();
    int runs = report.runs().size();
    return runs == 1 ? "seed " + first : "seeds " + first + " to " + (first + runs - 1);
  }

  private void appendWait(StringBuilder text) {
    if (waited > 0) {
      text.append(line(
          "WAIT   in %d of %d runs, writes waited for the failed member until the drill brought it"
              + " back: no failover ended the outage, so the RTO is only the time of the fault",
          waited, report.runs().size()));
    }
    if (phases == null && task.mode() == Mode.SYNC) {
      text.append(
          line(
              "WAIT   writes waited for the failed member until it returned or the operator removed it"));
    }
  }

  private void appendViolations(StringBuilder text) {
    int told = 0;
    for (DrillRun run : report.runs()) {
      for (Objection violation : Objections.of(run.violations()).all()) {
        if (told++ < MOST_VIOLATIONS_TOLD) {
          String word = violation.isUndecided() ? "CHECK " : "BROKEN";
          text.append(line("%s %s", word, violation.text().replace("\n", "\n       ")));
          text.append(line("       replay: %s", task.replay(run.seed())));
        }
      }
    }
    if (told > MOST_VIOLATIONS_TOLD) {
      text.append(line("       and %d more; --json has all", told - MOST_VIOLATIONS_TOLD));
    }
    if (told > 0) {
      text.append(line("       add --trace to a replay for every event, or --svg FILE to draw it"));
    }
  }

  /** The verdict on the runs that were played. */
  Judgement judgement() {
    return Judgement.of(
        broken() > 0 || !objectives.missed(report).isEmpty(),
        report.violations().isEmpty());
  }

  private int broken() {
    return report.runs().stream()
        .mapToInt(run -> Objections.of(run.violations()).broken().size())
        .sum();
  }

  private String reason() {
    if (judgement() == Judgement.UNKNOWN) {
      return "the checker gave up on " + report.violations().size() + " of "
          + report.runs().size() + " runs; give a shorter --fault-time or --reaction";
    }
    if (broken() > 0) {
      return broken() + " broken promises in " + report.runs().size() + " runs";
    }
    List<String> missed = objectives.missed(report);
    if (!missed.isEmpty()) {
      return String.join("; ", missed);
    }
    return promise() + (objectives.areGiven() ? "; the objectives are met" : "");
  }

  private String promise() {
    if (task.mode() == Mode.ASYNC && task.victim() == Victim.FOLLOWER && report.lost() == 0) {
      return "nothing was lost, since the leader had every write and stayed";
    }
    return switch (task.mode()) {
      case ASYNC ->
        "what was lost is exactly what the new leader had never received; async promises"
            + " no more";
      case SEMI_SYNC ->
        "nothing was lost but what the leader acknowledged while it said that it goes on"
            + " alone";
      case QUORUM, SYNC ->
        "no acknowledged write was lost, and all that clients saw is linearizable";
    };
  }

  private static String line(String format, Object... values) {
    return String.format(Locale.ROOT, format, values) + "\n";
  }
}
