package dev.understudy.chaos;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Crash;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plays a schedule in two phases. First faults happen, and safety is checked all the time. Then all
 * faults end except the permanent ones, and the subject checks what it promises for the remaining
 * nodes.
 */
public final class ChaosRun {
  /** The longest time between two checks of what must always hold. */
  private static final Duration GLANCE = Duration.ofMillis(20);

  private static final Duration UNTIL_SOMEBODY_LOOKS = Duration.ofMillis(200);

  /**
   * The result of a run.
   *
   * @param schedule what was played
   * @param violation the broken promise, if any
   * @param thrown the exception that reported it, if any
   * @param sometimes how often each of {@link Subject#hopes} happened
   * @param faults how many faults of each kind began, by the simple name of the kind
   * @param trace what happened, as far as it was kept
   * @param simulated how long the run took in virtual time
   */
  public record Result(
      Schedule schedule,
      Optional<Violation> violation,
      Optional<Throwable> thrown,
      SortedMap<String, Long> sometimes,
      SortedMap<String, Long> faults,
      Trace trace,
      Duration simulated) {}

  private record Ending(Duration at, long fault) {}

  private final Subject subject;
  private final Schedule schedule;
  private final Cluster cluster;
  private final Sometimes sometimes = new Sometimes();
  private final SortedMap<String, Long> faults = new TreeMap<>();
  private final PriorityQueue<Ending> endings =
      new PriorityQueue<>(Comparator.comparing(Ending::at).thenComparing(Ending::fault));
  private final List<Long> running = new ArrayList<>();
  private Subject.Play play;

  private ChaosRun(Subject subject, Schedule schedule, Cluster cluster) {
    this.subject = subject;
    this.schedule = schedule;
    this.cluster = cluster;
  }

  /** Plays a schedule and keeps the whole trace. */
  public static Result of(Subject subject, Schedule schedule) {
    return of(subject, schedule, Keep.EVENTS);
  }

  /** Plays a schedule and keeps this much of the trace. */
  public static Result of(Subject subject, Schedule schedule, Keep keep) {
    try (Cluster cluster = Cluster.simulated(schedule.seed())) {
      cluster.keep(keep);
      return in(cluster, subject, schedule);
    }
  }

  /**
   * Plays a schedule in an empty cluster of the caller. The cluster's seed replaces that of the
   * schedule, and the schedule's wake order and offload time those of the cluster.
   */
  public static Result in(Cluster cluster, Subject subject, Schedule schedule) {
    ChaosRun run = new ChaosRun(subject, schedule, cluster);
    Optional<Throwable> thrown = run.play();
    Optional<Violation> violation = thrown.map(broken -> Violation.of(broken, cluster.now()));
    return new Result(
        schedule,
        violation,
        thrown,
        run.sometimes.counts(),
        run.faults,
        cluster.trace(),
        cluster.now());
  }

  /** Like {@link #in}, but a broken promise is thrown. */
  public static void tell(Cluster cluster, Subject subject, Schedule schedule) {
    new ChaosRun(subject, schedule, cluster).playBothPhases();
  }

  private void playBothPhases() {
    cluster.wakeOrder(schedule.wakeOrder()).offloadTime(schedule.offloadTime());
    play = subject.start(cluster, schedule.nodes(), sometimes);
    breakThings();
    healThings();
    play.judge(schedule.core());
  }

  private Optional<Throwable> play() {
    try {
      playBothPhases();
      return Optional.empty();
    } catch (RuntimeException | AssertionError | StackOverflowError broken) {
      return Optional.of(broken);
    }
  }

  private void breakThings() {
    for (Step step : schedule.steps()) {
      runUntil(earlier(step.at(), schedule.length()));
      switch (step) {
        case Step.Break breaking -> begin(breaking);
        case Step.Act act -> play.act(act.act());
      }
      play.check();
    }
    runUntil(schedule.length());
  }

  private void begin(Step.Break breaking) {
    long fault = begin(breaking.fault());
    if (fault != 0 && breaking.lasting() != null) {
      endings.add(new Ending(cluster.now().plus(breaking.lasting()), fault));
    }
  }

  private long begin(Fault fault) {
    long number = cluster.begin(fault);
    if (number != 0) {
      running.add(number);
      faults.merge(fault.getClass().getSimpleName(), 1L, Long::sum);
    }
    return number;
  }

  private void runUntil(Duration moment) {
    while (!endings.isEmpty() && endings.peek().at().compareTo(moment) <= 0) {
      Ending ending = endings.poll();
      advance(ending.at());
      cluster.end(ending.fault());
    }
    advance(moment);
  }

  private void advance(Duration moment) {
    while (cluster.now().compareTo(moment) < 0) {
      cluster.runFor(earlier(GLANCE, moment.minus(cluster.now())));
      play.check();
    }
  }

  /**
   * Ends the faults. Nodes that stopped because of their disks are restarted, as an operator would
   * do.
   */
  private void healThings() {
    running.forEach(cluster::end);
    schedule.forGood().forEach(this::begin);
    cluster.runFor(UNTIL_SOMEBODY_LOOKS);
    for (String node : schedule.core()) {
      if (!cluster.isRunning(node)) {
        cluster.end(cluster.begin(new Crash(node, null)));
      }
    }
    play.check();
  }

  private static Duration earlier(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
