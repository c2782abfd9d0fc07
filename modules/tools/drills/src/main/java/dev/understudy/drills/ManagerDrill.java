package dev.understudy.drills;

import dev.understudy.checker.Verdict;
import dev.understudy.checker.internal.Objection;
import dev.understudy.checker.internal.Objections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the same failures with one cluster manager after the other. If clients get no answer any
 * more, a new cluster is started, the outage counts as long as the drill waited, and the verdict is "unknown".
 */
final class ManagerDrill {
  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Longer than any of the cluster managers takes to remove a silent process. */
  private static final Duration PAUSE = Duration.ofSeconds(8);

  private final Consumer<String> lines;
  private final Workspace workspace;
  private final ProcessDrill.Plan plan;
  private final Duration patience;
  private final List<Outages> outages = new ArrayList<>();
  private final List<Objection> violations = new ArrayList<>();
  private final List<String> repeats = new ArrayList<>();
  private long acknowledged;
  private int clusters;

  ManagerDrill(
      Consumer<String> lines, Workspace workspace, ProcessDrill.Plan plan, Duration patience) {
    this.lines = lines;
    this.workspace = workspace;
    this.plan = plan;
    this.patience = patience;
  }

  ProcessDrill.Report run(List<String> managers) {
    for (String manager : managers) {
      lines.accept(manager);
      if (manager.equals(DrilledManager.ZOOKEEPER)) {
        try (var server = new DrilledManager.Server(workspace.resolve("server"), workspace)) {
          drill(manager, server.manager());
        }
      } else {
        drill(manager, manager);
      }
    }
    return new ProcessDrill.Report(outages, acknowledged, new Objections(violations), repeats);
  }

  private void drill(String name, String manager) {
    Outages killed =
        new Outages(name + "KilledMillis", name + ", leader killed", new ArrayList<>());
    Outages paused =
        new Outages(name + "PausedMillis", name + ", leader paused", new ArrayList<>());
    Outages others =
        new Outages(name + "OthersMillis", name + ", follower paused", new ArrayList<>());
    int pauses = plan.pauses();
    while (killed.millis().size() < plan.kills() || others.millis().size() < pauses) {
      Path data = workspace.resolve("cluster-" + ++clusters);
      try (DrilledCluster ours =
          new DrilledCluster(data, plan.protocol().word(), plan.timeout(), workspace, manager, 0)) {
        if (fail(ours, killed, plan.kills(), ours::killing, ours::restart)
            && fail(ours, paused, pauses, ours::pausing, ours::resume)) {
          while (others.millis().size() < pauses) {
            others.millis().add(pauseFollower(ours));
          }
          ours.judgeAllKeys();
          acknowledged += ours.findings().acknowledged();
        } else {
          violations.add(Objection.of(new Verdict.Unknown("a cluster under " + name
              + " stopped answering, so its last writes could not be checked")));
        }
        // Also those of a cluster that is given up.
        violations.addAll(Objections.of(ours.findings().violations()).all());
        repeats.addAll(ours.findings().repeats());
      }
    }
    outages.addAll(List.of(killed, paused, others));
  }

  /**
   * Causes failures of the leader until there are this many outages. Returns false as soon as
   * clients get no answer any more.
   */
  private boolean fail(
      DrilledCluster ours,
      Outages outages,
      int times,
      Function<String, Runnable> failure,
      Consumer<String> repair) {
    while (outages.millis().size() < times) {
      Outage outage = new Outage(ours, patience);
      try {
        outages.millis().add(outage.after(failure).toMillis());
      } catch (Outage.InVainException inVain) {
        outages.millis().add(patience.toMillis());
        lines.accept(outages.of() + ": " + inVain.getMessage());
        return false;
      }
      repair.accept(outage.victim());
    }
    return true;
  }

  /**
   * Pauses a follower under load, and returns the milliseconds of the slowest write. Then restarts
   * the follower, because after this time not every cluster manager lets it rejoin.
   */
  private static long pauseFollower(DrilledCluster ours) {
    String follower = ours.follower();
    ours.pausing(follower).run();
    long end = System.nanoTime() + PAUSE.toNanos();
    long millis = Load.slowestWriteDuring(ours, () -> {
      while (System.nanoTime() - end < 0) {
        LockSupport.parkNanos(end - System.nanoTime());
      }
    });
    ours.killing(follower).run();
    ours.restart(follower);
    return millis;
  }
}
