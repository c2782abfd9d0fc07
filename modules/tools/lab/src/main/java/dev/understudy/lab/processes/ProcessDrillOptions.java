package dev.understudy.lab.processes;

import dev.understudy.checker.internal.Objections;
import dev.understudy.drills.ProcessDrill;
import dev.understudy.drills.ProcessDrill.Plan;
import dev.understudy.drills.ProcessDrill.Report;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.DurationConverter;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.replication.Mode;
import dev.understudy.service.LocalCluster;
import dev.understudy.service.ProcessProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options of {@code ./lab drill} for real processes, and the drill that they ask for. */
public final class ProcessDrillOptions {
  @Option(
      names = "--processes",
      description = "kill, pause, wipe and restart three real processes instead; with --mode raft,"
          + " async, semi-sync, quorum or sync; compares raft with etcd if that is on the PATH")
  private boolean processes;

  @Option(
      names = "--kills",
      paramLabel = "N",
      description = "with --processes: how often the leader is killed; 50 unless given")
  private Integer kills;

  @Option(
      names = "--pauses",
      paramLabel = "N",
      description = "with --processes: how often it is paused; 20 unless given")
  private Integer pauses;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "with --processes: the election timeout, also of etcd; 1s unless given")
  private Duration timeout;

  @Option(
      names = "--manager",
      paramLabel = "MANAGER",
      split = ",",
      description = "with --processes: the cluster manager: fixed, hazelcast or zookeeper;"
          + " fixed,hazelcast,zookeeper compares them in one run")
  private List<String> managers = List.of();

  @Option(
      names = "--vertx-ha",
      description =
          "kill and pause processes that run both Vert.x's own high availability and Raft side"
              + " by side")
  private boolean vertxHa;

  public boolean areAsked() {
    boolean isReal = processes || vertxHa;
    if (!isReal && (kills != null || pauses != null || timeout != null || !managers.isEmpty())) {
      throw new WrongInput("--kills, --pauses, --timeout and --manager are about real processes:"
          + " add --processes");
    }
    return isReal;
  }

  /** Runs the drill and prints its report. Without a mode, the processes run Raft. */
  public int run(String mode, Console console, Output output, Interruption interruption) {
    String word = mode == null ? "raft" : mode;
    Plan plan = Processes.told(() -> plan(word));
    Mode acknowledging = ModeOption.named(word).orElse(Mode.QUORUM);
    boolean mayLose = ProcessProtocol.mayLoseWrites(acknowledging);
    if (vertxHa
        && (output.isJson() || !managers.isEmpty() || plan.protocol() != ProcessProtocol.RAFT)) {
      throw new WrongInput(
          "--vertx-ha compares with raft and prints text: leave out --json, --mode and --manager");
    }
    return Processes.told(() -> {
      try (ProcessDrill drill =
          new ProcessDrill(plan, acknowledging, step -> console.tell("drill: " + step))) {
        interruption.duty(drill::close);
        if (vertxHa) {
          return Exit.of(drill.compareVertxHa(console::answer));
        }
        Report report = managers.isEmpty() ? drill.run() : drill.compareManagers(managers);
        String member = plan.protocol() == ProcessProtocol.RAFT ? "RaftServer" : "Replica";
        Optional<String> remark =
            ProcessDesign.remarkOn(ProcessProtocol.replication(acknowledging));
        output.answer(
            () -> {
              ObjectNode json = json(plan, word, report, mayLose).put("class", member);
              remark.ifPresent(it -> json.put("remark", it));
              return json;
            },
            () -> "CLASS  " + member + "\n"
                + remark.map(it -> "ASSUME " + it + "\n").orElse("") + text(report, mayLose));
        return judgement(report, mayLose).exit();
      }
    });
  }

  private Plan plan(String mode) {
    if (!mode.equals("raft") && ModeOption.named(mode).isEmpty()) {
      throw new WrongInput(
          "--processes has no mode '" + mode + "': give --mode raft, " + ModeOption.MODES);
    }
    return new Plan(
        mode.equals("raft") ? ProcessProtocol.RAFT : ProcessProtocol.REPLICATION,
        Objects.requireNonNullElse(kills, vertxHa ? 5 : 50),
        Objects.requireNonNullElse(pauses, vertxHa ? 2 : 20),
        Objects.requireNonNullElse(timeout, LocalCluster.TIMEOUT));
  }

  ObjectNode json(Plan plan, String mode, Report report, boolean mayLose) {
    ObjectNode answer = Output.object(
            managers.isEmpty() ? "understudy-process-drill-1" : "understudy-manager-drill-1")
        .put("mode", mode)
        .put("timeoutMillis", plan.timeout().toMillis())
        .put("acknowledged", report.acknowledged());
    report.outages().forEach(one -> one.millis().forEach(answer.withArray(one.field())::add));
    answer.put("repeats", report.repeats().size());
    report.repeats().forEach(answer.putArray("repeatReasons")::add);
    answer.putArray("violations");
    wrongKeys(report).forEach(answer.withArray(mayLose ? "allowedLosses" : "violations")::add);
    unjudged(report).forEach(answer.putArray("unknown")::add);
    return answer;
  }

  private static List<String> wrongKeys(Report report) {
    return Objections.of(report.violations()).broken();
  }

  /** Why a part of the drill has no verdict, in sentences that begin with "unknown". */
  private static List<String> unjudged(Report report) {
    return report.acknowledged() == 0
        ? List.of(Judgement.UNKNOWN.line("no acknowledged write could be checked"))
        : Objections.of(report.violations()).undecided();
  }

  static Judgement judgement(Report report, boolean mayLose) {
    return Judgement.of(
        !mayLose && !wrongKeys(report).isEmpty(), unjudged(report).isEmpty());
  }

  static String text(Report report, boolean mayLose) {
    List<String> lines = new ArrayList<>();
    report.outages().forEach(one -> lines.add(one.text()));
    lines.add("orders and reads repeated after a timeout: " + report.repeats().size());
    report.repeats().forEach(one -> lines.add("REPEATED " + one));
    List<String> wrong = wrongKeys(report);
    wrong.forEach(one -> lines.add((mayLose ? "LOST " : "BROKEN ") + one));
    if (mayLose) {
      lines.add("this mode may lose acknowledged writes in a failover; after "
          + report.acknowledged() + " writes, " + wrong.size()
          + " checks saw a loss. One that a later write overwrites is not seen");
    }
    lines.addAll(unjudged(report));
    Judgement judgement = judgement(report, mayLose);
    if (judgement == Judgement.BROKEN) {
      lines.add(judgement.line(wrong.size() + " keys are wrong"));
    } else if (judgement == Judgement.HOLDS && !mayLose) {
      lines.add(judgement.line("none of " + report.acknowledged()
          + " acknowledged writes was lost, and all that clients saw is linearizable"));
    }
    return String.join("\n", lines);
  }
}
