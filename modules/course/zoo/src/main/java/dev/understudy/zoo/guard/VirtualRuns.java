package dev.understudy.zoo.guard;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.experiments.backup.BackupSchedule;
import dev.understudy.experiments.backup.ScheduleDrill;
import dev.understudy.experiments.replica.ReplicationDrill;
import dev.understudy.recovery.RestoreDrill;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Victim;
import dev.understudy.zoo.Lessons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** All runs in virtual time that the project has, by name. */
public final class VirtualRuns {
  private static final Trace NO_TRACE = new Trace(0, List.of(), 0);
  private static final long LITTLE_DATA =
      256 << 10; // only the time of a restore matters, not its size

  private VirtualRuns() {}

  /** The scenarios, every kind of drill, and every subject of chaos. */
  public static List<Story> of(List<Scenario> scenarios) {
    List<Story> stories = new ArrayList<>();
    for (Scenario scenario : scenarios) {
      stories.add(new Story(scenario.name(), seed -> {
        Scenario.Run run = scenario.run(seed);
        return new Story.Told(run.trace(), run.verdict().toString());
      }));
    }
    for (Mode mode : Mode.values()) {
      for (Failure failure : Failure.values()) {
        for (Victim victim : Victim.values()) {
          stories.add(drill(mode, failure, victim));
        }
      }
    }
    Lessons.subjects()
        .forEach(subject ->
            stories.add(new Story("chaos-" + subject.name(), seed -> chaos(subject, seed))));
    stories.add(new Story("restore-drill", VirtualRuns::restoreDrill));
    stories.add(new Story("schedule-drill", VirtualRuns::scheduleDrill));
    return List.copyOf(stories);
  }

  private static Story.Told chaos(Subject subject, long seed) {
    ChaosRun.Result result = ChaosRun.of(subject, Swarm.draw(subject, seed));
    return new Story.Told(
        result.trace(), result.violation() + " " + result.faults() + " " + result.sometimes());
  }

  private static Story drill(Mode mode, Failure failure, Victim victim) {
    ReplicationDrill drill = new ReplicationDrill(mode, failure, victim);
    String name = ("drill-" + mode.name() + "-" + failure.name() + "-" + victim.name())
        .toLowerCase(Locale.ROOT)
        .replace('_', '-');
    return new Story(name, seed -> new Story.Told(drill.play(seed).trace(), ""));
  }

  private static Story.Told restoreDrill(long seed) {
    RestoreDrill.Setting setting = RestoreDrill.Setting.ofBytes(LITTLE_DATA);
    return new Story.Told(NO_TRACE, RestoreDrill.run(setting, seed).toString());
  }

  private static Story.Told scheduleDrill(long seed) {
    BackupSchedule schedule = BackupSchedule.weeklyAndDaily().withLogEvery(Duration.ofHours(1));
    return new Story.Told(
        NO_TRACE,
        ScheduleDrill.run(
                schedule, seed, Duration.ofDays(7), Duration.ofMinutes(30), 6, Duration.ZERO)
            .disasters()
            .toString());
  }
}
