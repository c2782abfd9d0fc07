package dev.understudy.drills;

import dev.understudy.checker.internal.Objections;
import dev.understudy.replication.Mode;
import dev.understudy.service.ProcessProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Breaks a cluster of three real processes while clients write, and judges all that they saw.
 *
 * <pre>{@code
 * Plan plan = new Plan(ProcessProtocol.RAFT, 5, 2, Duration.ofSeconds(1));
 * try (ProcessDrill drill = new ProcessDrill(plan, System.err::println)) {
 *   System.out.println(drill.run().violations());
 * }
 * }</pre>
 *
 * <p>Each method blocks, and throws {@link IllegalStateException} if the cluster does not recover.
 */
public final class ProcessDrill implements AutoCloseable {
  private static final int MOST_FAILURES = 10_000;

  /** How often the leader is killed and paused, and the election timeout. */
  public record Plan(ProcessProtocol protocol, int kills, int pauses, Duration timeout) {
    public Plan {
      if (kills < 0 || pauses < 0 || kills + pauses < 1 || kills + pauses > MOST_FAILURES) {
        throw new IllegalArgumentException(
            kills + " kills and " + pauses + " pauses: give 1 to " + MOST_FAILURES + " failures");
      }
    }

    /** The name of the protocol in reports. */
    public String mode() {
      return protocol == ProcessProtocol.RAFT ? "raft" : "quorum";
    }
  }

  /** What the failures cost, the acknowledged writes, the broken promises, and the reason of each repeat. */
  public record Report(
      List<Outages> outages, long acknowledged, List<String> violations, List<String> repeats) {
    public Report {
      outages = outages.stream().filter(one -> !one.millis().isEmpty()).toList();
      violations = Objections.of(violations);
      repeats = List.copyOf(repeats);
    }
  }

  private final Plan plan;
  private final String protocol; // as in the cluster file
  private final String name;
  private final Consumer<String> progress;
  private final Workspace workspace = new Workspace();

  /**
   * Prepares one run in a temporary folder.
   *
   * @param mode applies to replication. The violations in the report include the lost writes that
   *     ASYNC and SEMI_SYNC allow
   * @param progress gets a line for each step
   */
  public ProcessDrill(Plan plan, Mode mode, Consumer<String> progress) {
    boolean isRaft = plan.protocol() == ProcessProtocol.RAFT;
    protocol = isRaft ? plan.protocol().word() : ProcessProtocol.replication(mode);
    name = isRaft ? plan.mode() : ProcessProtocol.word(mode);
    this.plan = plan;
    this.progress = progress;
  }

  /**
   * Kills and pauses the leader, wipes and replaces it, and restarts all members in turn. If etcd is
   * on the PATH and there is an {@link EtcdClient}, its leader is killed like that of Raft.
   */
  public Report run() {
    List<Outages> outages = new ArrayList<>();
    Report found;
    try (DrilledCluster ours = new DrilledCluster(
        workspace.resolve("ours"), protocol, plan.timeout(), workspace, DrilledManager.FIXED, 0)) {
      outages.add(kill("killedMillis", name, ours));
      outages.addAll(pause(ours));
      outages.add(underLoad(ours, "replacedMillis", "wiped, replaced", ours::wipeAndReplaceLeader));
      outages.add(underLoad(ours, "rollingRestartMillis", "rolling restart", ours::restartInTurn));
      ours.judgeAllKeys();
      found = ours.findings();
    }
    if (plan.protocol() == ProcessProtocol.RAFT) {
      DrilledEtcd.find()
          .filter(etcd -> EtcdClient.load().isPresent())
          .ifPresentOrElse(
              etcd -> outages.add(killEtcd(etcd)),
              () -> progress.accept(
                  "no etcd on the PATH, or no client for it, to compare raft with"));
    }
    return new Report(outages, found.acknowledged(), found.violations(), found.repeats());
  }

  /** Kills and pauses with each of these cluster managers: fixed, hazelcast or zookeeper. */
  public Report compareManagers(List<String> managers) {
    if (!name.equals(plan.mode())) {
      throw new IllegalArgumentException(
          "managers are compared with raft or quorum, not " + name + ": give one of those");
    }
    for (String manager : managers) {
      if (!DrilledManager.ALL.contains(manager)) {
        throw new IllegalArgumentException(
            "there is no manager '" + manager + "', only " + String.join(", ", DrilledManager.ALL));
      }
    }
    return new ManagerDrill(progress, workspace, plan, ManagerDrill.PATIENCE).run(managers);
  }

  /** Compares Raft with Vert.x's own high availability, and returns whether Raft lost nothing. */
  public boolean compareVertxHa(Consumer<String> findings) {
    return new VertxHaDrill(findings, workspace, plan).run();
  }

  /** Kills all processes and deletes the folder. Any thread may call this, at any time. */
  @Override
  public void close() {
    workspace.close();
  }

  private Outages killEtcd(Path program) {
    try (DrilledEtcd peer =
        new DrilledEtcd(program, workspace.resolve("etcd"), plan.timeout(), workspace)) {
      return kill("etcdKilledMillis", "etcd", peer);
    }
  }

  private Outages kill(String field, String who, Subject subject) {
    List<Long> millis = new ArrayList<>();
    for (int i = 1; i <= plan.kills(); i++) {
      progress.accept(who + " kill " + i + " of " + plan.kills());
      Outage outage = new Outage(subject);
      millis.add(outage.after(subject::killing).toMillis());
      subject.restart(outage.victim());
    }
    return new Outages(field, who + " killed: clients waited", millis);
  }

  private List<Outages> pause(DrilledCluster ours) {
    List<Long> millis = new ArrayList<>();
    List<Long> untilItFollows = new ArrayList<>();
    for (int i = 1; i <= plan.pauses(); i++) {
      progress.accept(name + " pause " + i + " of " + plan.pauses());
      Outage outage = new Outage(ours);
      millis.add(outage.after(ours::pausing).toMillis());
      untilItFollows.add(ours.resume(outage.victim()).toMillis());
    }
    return List.of(
        new Outages("pausedMillis", name + " paused: clients waited", millis),
        new Outages("followsMillis", name + " resumed: followed after", untilItFollows));
  }

  private Outages underLoad(DrilledCluster ours, String field, String what, Runnable action) {
    progress.accept(name + " " + what);
    long millis = Load.slowestWriteDuring(ours, action);
    ours.judge();
    return new Outages(field, name + " " + what + ": slowest write", List.of(millis));
  }
}
