package dev.understudy.chaos.hunt;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Step;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A schedule whose steps are written by hand and only the times are drawn, for failures that {@code
 * Swarm} finds too rarely.
 */
public final class Script {
  private static final Duration UNTIL_ALL_IS_HEALED = null;

  private final Subject subject;
  private final long seed;
  private final RandomStream random;
  private final List<Step> steps = new ArrayList<>();
  private Duration now = Duration.ZERO;

  /** Creates an empty script for this subject. The seed decides the times. */
  public Script(Subject subject, long seed) {
    this.subject = subject;
    this.seed = seed;
    random = new RandomStream(seed, "script");
  }

  /** Random numbers for other decisions than times. */
  public RandomStream random() {
    return random;
  }

  /** Waits for a random number of milliseconds between {@code least} and {@code most}. */
  public Script pass(int least, int most) {
    now = now.plus(random.nextDuration(Duration.ofMillis(least), Duration.ofMillis(most)));
    return this;
  }

  /** Begins a fault that lasts until all faults end. */
  public Script breaks(Fault fault) {
    steps.add(new Step.Break(now, fault, UNTIL_ALL_IS_HEALED));
    return this;
  }

  /** Begins a fault that lasts for this many milliseconds. */
  public Script breaks(Fault fault, int millis) {
    steps.add(new Step.Break(now, fault, Duration.ofMillis(millis)));
    return this;
  }

  /** Performs an action. */
  public Script act(Record act) {
    steps.add(new Step.Act(now, act));
    return this;
  }

  /** Creates the schedule for this number of nodes, without permanent faults. */
  public Schedule of(int nodes) {
    return new Schedule(
        subject.name(), seed, subject.names().subList(0, nodes), now, List.of(), steps);
  }
}
