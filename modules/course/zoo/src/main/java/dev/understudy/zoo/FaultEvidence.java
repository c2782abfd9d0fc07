package dev.understudy.zoo;

import dev.understudy.chaos.Step;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.cluster.fault.Fault.Crash;
import dev.understudy.cluster.fault.Fault.CrashLoop;
import dev.understudy.cluster.fault.Fault.DiskFull;
import dev.understudy.cluster.fault.Fault.DiskLost;
import dev.understudy.cluster.fault.Fault.Failpoint;
import dev.understudy.cluster.fault.Fault.Pause;
import dev.understudy.cluster.fault.Fault.PowerOff;
import dev.understudy.cluster.fault.Fault.SlowDisk;
import dev.understudy.cluster.fault.Fault.SyncFails;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.museum.Incident;
import dev.understudy.recovery.RecoveryScenarios;
import dev.understudy.standby.StandbyScenarios;
import dev.understudy.zoo.backup.BackupStep;
import dev.understudy.zoo.storage.JournalStep;
import dev.understudy.zoo.storage.StoreStep;
import java.util.List;
import java.util.Map;

/**
 * Finds out which tests cause which kinds of faults. This is computed from the schedules that
 * swarms draw, the runs of disks and the traces of scenarios. Only the reasons why a kind is not
 * tested are written here or in the budget of a subject.
 */
final class FaultEvidence {
  /** A test of the module {@code backup}, which has no seeds to evaluate. */
  static final String INTERRUPTIONS = "InterruptionTest";

  private static final int SEEDS = 200;

  private static final List<Class<? extends Fault>> NETWORK = List.of(
      Fault.Partition.class,
      Fault.Isolate.class,
      Fault.OneWay.class,
      Fault.Broken.class,
      Fault.Bridge.class,
      Fault.MajoritiesRing.class,
      Fault.RegionLoss.class,
      Fault.Flapping.class,
      Fault.Loss.class,
      Fault.Duplication.class,
      Fault.Reordering.class,
      Fault.Delay.class);
  private static final List<Class<? extends Fault>> CLOCKS =
      List.of(Fault.Skew.class, Fault.Drift.class, Fault.Step.class);
  private static final List<Class<? extends Fault>> LOOPS =
      List.of(Pause.class, Fault.PauseAt.class, Fault.Slow.class, Fault.Overload.class);

  private static final String POWER =
      "a disk does not notice how long the power is off: its lives cut it, which is a crash here";

  private static final Map<FaultKind, Class<? extends Fault>> IN_INCIDENTS = Map.of(
      FaultKind.CRASH, Crash.class,
      FaultKind.PAUSE, Pause.class,
      FaultKind.PARTITION, Fault.Partition.class,
      FaultKind.CUT, Fault.Broken.class);

  /** One scenario for each fault, because playing all of them takes long. */
  private static final List<String> PLAYED =
      List.of("restore-in-five-steps", "hot-standby", "lost-region");

  private FaultEvidence() {}

  static FaultColumn storage() {
    FaultColumn column = new FaultColumn("storage");
    for (long seed = 0; seed < SEEDS; seed++) {
      for (JournalStep step : JournalStep.life(seed)) {
        journal(column, step);
      }
      for (StoreStep step : StoreStep.life(seed)) {
        store(column, step);
      }
    }
    return column
        .without("sends no message: it is one disk in one node", NETWORK)
        .without("has no loop of its own: who stands still or is slow is the node above it", LOOPS)
        .without("its clock only dates commits, and it decides nothing by it", CLOCKS)
        .without(POWER, List.of(PowerOff.class))
        .without(
            "its lives cut the power between any two steps; the points of a node's turn are"
                + " the node's",
            List.of(Failpoint.class))
        .without(
            "has one disk: what is lost with it comes back from a backup or another replica, or"
                + " not at all",
            List.of(DiskLost.class));
  }

  private static void journal(FaultColumn column, JournalStep step) {
    String by = "lives of a journal";
    if (step instanceof JournalStep.Crash crash) {
      column.tested(Crash.class, by);
      if (crash.powerCutAfter() >= 0) {
        column.tested(CrashLoop.class, by); // again, before it has come back
      }
    } else if (step instanceof JournalStep.FailSync) {
      column.tested(SyncFails.class, by);
    } else if (step instanceof JournalStep.EndSync) {
      column.tested(SlowDisk.class, by); // until this step the sync was under way
    } else if (step instanceof JournalStep.Rot) {
      column.tested(BitRot.class, by);
    }
  }

  private static void store(FaultColumn column, StoreStep step) {
    String by = "lives of a store";
    if (step instanceof StoreStep.Full) {
      column.tested(DiskFull.class, by);
    } else if (step instanceof StoreStep.Crash) {
      column.tested(Crash.class, by);
    } else if (step instanceof StoreStep.FailSync) {
      column.tested(SyncFails.class, by);
    } else if (step instanceof StoreStep.RotSnapshot) {
      column.tested(BitRot.class, by);
    }
  }

  static FaultColumn backup() {
    FaultColumn column = new FaultColumn("backup");
    for (long seed = 0; seed < SEEDS; seed++) {
      for (BackupStep step : BackupStep.run(seed)) {
        String by = "lives of backups";
        if (step instanceof BackupStep.Prune prune && prune.powerCutAt() > 0) {
          column.tested(Crash.class, by);
        } else if (step instanceof BackupStep.VerifyRotten) {
          column.tested(BitRot.class, by);
        } else if (step instanceof BackupStep.RestoreLink) {
          column.tested(DiskLost.class, by); // it is restored elsewhere, from the target alone
        }
      }
    }
    return column
        .without("sends no message: it reads one disk and writes another", NETWORK)
        .without("has no loop of its own: who stands still or is slow is the node above it", LOOPS)
        .without(
            "goes by the times that commits were given; where those stand still, B3 says what is"
                + " restored",
            CLOCKS)
        .without(POWER, List.of(PowerOff.class))
        .tested(DiskFull.class, INTERRUPTIONS)
        .tested(SyncFails.class, INTERRUPTIONS)
        .without(
            INTERRUPTIONS + " cuts the power at every step there is, one after the other, and again"
                + " after a failure: no point and no rhythm is left to a seed",
            List.of(CrashLoop.class, Failpoint.class))
        .without(
            "nobody waits for a backup; its lives write to the store between any two chunks",
            List.of(SlowDisk.class));
  }

  static FaultColumn recovery() {
    FaultColumn column = new FaultColumn("recovery");
    for (Scenario scenario : RecoveryScenarios.all()) {
      if (!PLAYED.contains(scenario.name())) {
        continue;
      }
      for (TraceEvent event : scenario.run(1).trace().events()) {
        if (event instanceof FaultBegan began && began.kind() == FaultKind.CRASH) {
          column.tested(Crash.class, scenario.name());
        }
      }
    }
    return column.without(
        "begins after the failure: the database is lost for good, and how long the way back takes is"
            + " what is measured",
        FaultTable.kinds());
  }

  static FaultColumn standby() {
    FaultColumn column = new FaultColumn("standby");
    for (Scenario scenario : StandbyScenarios.all()) {
      if (!PLAYED.contains(scenario.name())) {
        continue;
      }
      for (TraceEvent event : scenario.run(1).trace().events()) {
        if (event instanceof FaultBegan began && began.kind() == FaultKind.DISK) {
          column.tested(DiskLost.class, scenario.name());
        } else if (event instanceof FaultBegan began && began.kind() == FaultKind.REGION) {
          column.tested(Fault.RegionLoss.class, scenario.name());
        }
      }
    }
    return column.without(
        "measures what the loss of machines for good costs; what else may happen to replicas is"
            + " replication's",
        FaultTable.kinds());
  }

  static FaultColumn museum() {
    FaultColumn column = new FaultColumn("museum");
    for (Incident incident : Incident.all()) {
      for (TraceEvent event : incident.asItHappened().run(1).trace().events()) {
        if (event instanceof FaultBegan began && IN_INCIDENTS.containsKey(began.kind())) {
          column.tested(IN_INCIDENTS.get(began.kind()), incident.name());
        }
      }
    }
    return column.without(
        "replays real failures: each has the faults that it had", FaultTable.kinds());
  }

  /**
   * The faults that swarms draw for these subjects. The tests of the subjects check that drawn
   * faults really happen.
   */
  static FaultColumn drawnFor(String lesson, List<Subject> subjects) {
    FaultColumn column = new FaultColumn(lesson);
    for (Subject subject : subjects) {
      for (long seed = 1; seed <= SEEDS; seed++) {
        for (Step step : Swarm.draw(subject, seed).steps()) {
          if (step instanceof Step.Break breaking) {
            column.tested(breaking.fault().getClass(), subject.name());
          }
        }
      }
      FaultTable.kinds().stream()
          .filter(kind -> !subject.budget().whyNot(kind).isEmpty())
          .forEach(kind -> column.without(subject.budget().whyNot(kind), List.of(kind)));
    }
    return column;
  }
}
