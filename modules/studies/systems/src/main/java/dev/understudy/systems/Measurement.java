package dev.understudy.systems;

import dev.understudy.checker.DrillReport;
import dev.understudy.checker.DrillReport.Distribution;
import dev.understudy.checker.DrillRun;
import dev.understudy.checker.History;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.failover.drill.FailoverDrill;
import dev.understudy.failover.drill.FailoverDrill.Played;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Victim;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The cost of a system's failovers, in virtual time.
 *
 * @param crashes runs in which the machine of the primary crashes
 * @param partitions runs in which it is cut off, together with one client
 */
public record Measurement(RealSystem system, List<Run> crashes, List<Run> partitions) {
  /**
   * One failover.
   *
   * @param phases how long each phase of the outage took; empty without recovery
   * @param splitBrain the number of lost writes that the old primary acknowledged after the
   *     promotion of the next one
   */
  public record Run(DrillRun drill, List<Duration> phases, int splitBrain) {}

  public Measurement {
    crashes = List.copyOf(crashes);
    partitions = List.copyOf(partitions);
  }

  /** No runs yet. */
  public static Measurement of(RealSystem system) {
    return new Measurement(system, List.of(), List.of());
  }

  /** Adds a crash and a partition with this seed. */
  public Measurement play(long seed) {
    return new Measurement(
        system,
        with(crashes, run(Failure.CRASH, seed)),
        with(partitions, run(Failure.PARTITION, seed)));
  }

  private static List<Run> with(List<Run> runs, Run run) {
    List<Run> more = new ArrayList<>(runs);
    more.add(run);
    return more;
  }

  /** One failover after this failure of the primary. */
  Run run(Failure failure, long seed) {
    Played played = new FailoverDrill(system, failure, Victim.LEADER).play(seed);
    return new Run(played.run(), played.phases(), splitBrain(played));
  }

  private static int splitBrain(Played played) {
    Duration promoted = promotion(played.trace());
    SortedSet<String> lost = new TreeSet<>(played.run().lostKeys());
    return (int) History.of(played.trace()).operations().stream()
        .filter(
            write -> write.command() instanceof Command.Put && write.outcome().isOk())
        .filter(write -> write.returned().compareTo(promoted) > 0)
        .filter(write -> lost.contains(write.command().key()))
        .count();
  }

  /** When the first leader was promoted after the failure. */
  private static Duration promotion(Trace trace) {
    return trace.events().stream()
        .dropWhile(event -> !(event instanceof FaultBegan))
        .filter(event -> event instanceof RoleChanged change && change.role().equals("leader"))
        .map(event -> Duration.ofNanos(event.atNanos()))
        .findFirst()
        .orElse(Duration.ofNanos(Long.MAX_VALUE));
  }

  /**
   * How long it took after each crash until the system began to act, in milliseconds; nothing for a
   * system that does not act.
   */
  public Distribution detectionMillis() {
    return new Distribution(crashes.stream()
        .filter(run -> run.phases().size() > 1)
        .map(run -> run.phases().get(0).toNanos() / 1e6)
        .sorted()
        .toList());
  }

  /** The RTO of each crash. */
  public Distribution rtoMillis() {
    return report(crashes).rtoMillis();
  }

  /** The number of crashes after which writes resumed only when the drill restarted the machine. */
  public long waitedForMember() {
    Duration limit = system.limit();
    return crashes.stream()
        .filter(run -> run.drill().rto().filter(rto -> rto.compareTo(limit) > 0).isPresent())
        .count();
  }

  /** The RPO of each crash. */
  public Distribution rpoMillis() {
    return report(crashes).rpoMillis();
  }

  /** The number of runs of {@link #partitions} in which two primaries acknowledged writes. */
  public long splitBrains() {
    return partitions.stream().filter(run -> run.splitBrain() > 0).count();
  }

  /** The number of acknowledged writes lost in each partition. */
  public Distribution lostInPartition() {
    return new Distribution(
        partitions.stream().map(run -> (double) run.drill().lost()).sorted().toList());
  }

  /** The broken promises of all runs, and the checks that gave up, in words. */
  public List<String> violations() {
    return report(Stream.concat(crashes.stream(), partitions.stream()).toList()).violations();
  }

  private static DrillReport report(List<Run> runs) {
    return new DrillReport(runs.stream().map(Run::drill).toList());
  }
}
