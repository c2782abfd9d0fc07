package dev.understudy.chaos;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.ToleratedExceptions;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reduces a failing schedule as far as possible while it still breaks the same invariant: fewer and
 * simpler steps, fewer nodes, fewer permanent faults, shorter times. Random decisions turn out
 * differently in each changed schedule, so when nothing else helps, a few other seeds are tried.
 */
public final class Shrinking {
  /**
   * The result of shrinking.
   *
   * @param schedule the smallest schedule found, with the seed that it needs
   * @param violation what it breaks
   * @param tries the number of runs, including repeated ones, whose results were reused
   */
  public record Shrunk(Schedule schedule, Violation violation, int tries) {}

  private static final int OTHER_WORLDS = 4;
  private static final Duration AFTER_THE_LAST_STEP = Duration.ofMillis(1);

  private final Subject subject;
  private final int mostTries;
  private final Set<Schedule> withstood = new LinkedHashSet<>(); // tried, and did not fail
  private final Predicate<Schedule> fails;
  private Schedule smallest;
  private int tries;

  private Shrinking(Subject subject, Schedule failing, int mostTries, Predicate<Schedule> fails) {
    this.subject = subject;
    this.smallest = failing;
    this.fails = fails;
    this.mostTries = mostTries;
  }

  /**
   * Shrinks a failed run, with a limit on the number of runs. Returns the run itself if none is
   * smaller.
   *
   * @throws IllegalArgumentException if the run did not fail
   */
  public static Shrunk of(Subject subject, ChaosRun.Result failed, int mostTries) {
    Violation broken = failed
        .violation()
        .orElseThrow(() -> new IllegalArgumentException(
            "seed " + failed.schedule().seed() + " broke no promise: nothing to shrink"));
    List<Violation> found = new ArrayList<>(List.of(broken));
    Predicate<Schedule> fails = candidate -> ToleratedExceptions.ignoredIn(
            () -> ChaosRun.of(subject, candidate, Keep.NOTHING))
        .violation()
        .filter(broken::isLike)
        .map(found::add)
        .isPresent();
    Shrinking shrinking = new Shrinking(subject, failed.schedule(), mostTries, fails);
    shrinking.shrink();
    return new Shrunk(shrinking.smallest, found.get(found.size() - 1), shrinking.tries);
  }

  /** Shrinks a schedule, and leaves it to {@code fails} to play the tries. */
  public static Schedule smallest(
      Subject subject, Schedule failing, int maxTries, Predicate<Schedule> fails) {
    Shrinking shrinking = new Shrinking(subject, failing, maxTries, fails);
    shrinking.shrink();
    return shrinking.smallest;
  }

  private void shrink() {
    boolean isSmaller = true;
    while (isSmaller && tries < mostTries) {
      Schedule before = smallest;
      shrinkSteps();
      shrinkNodes();
      shrinkForGood();
      shrinkTimes();
      isSmaller = !smallest.equals(before) || isSmallerElsewhere();
    }
  }

  private void shrinkSteps() {
    Shrinker<Step> shrinker = new Shrinker<>(
        step -> Simpler.steps(subject, step),
        steps -> stillFails(smallest.withSteps(steps)),
        mostTries - tries);
    shrinker.shrink(smallest.steps());
  }

  private void shrinkNodes() {
    for (String node : List.copyOf(smallest.nodes())) {
      if (smallest.nodes().size() > 1
          && smallest.forGood().size() * 2 < smallest.nodes().size() - 1) {
        stillFails(Fewer.without(node, smallest));
      }
    }
  }

  private void shrinkForGood() {
    for (Fault fault : List.copyOf(smallest.forGood())) {
      List<Fault> less = new ArrayList<>(smallest.forGood());
      less.remove(fault);
      stillFails(smallest.withForGood(less));
    }
  }

  private void shrinkTimes() {
    Duration end = end(smallest.steps()).plus(AFTER_THE_LAST_STEP);
    if (end.compareTo(smallest.length()) < 0) {
      stillFails(smallest.withLength(end));
    }
    stillFails(smallest.withLength(Simpler.shorter(smallest.length())));
    for (int i = 0; i < smallest.steps().size(); i++) {
      Duration before = i == 0 ? Duration.ZERO : smallest.steps().get(i - 1).at();
      Duration gap = smallest.steps().get(i).at().minus(before);
      if (gap.compareTo(AFTER_THE_LAST_STEP) > 0) {
        stillFails(earlier(i, gap.minus(Simpler.shorter(gap))));
      }
    }
  }

  private static Duration end(List<Step> steps) {
    return steps.isEmpty() ? Duration.ZERO : steps.get(steps.size() - 1).at();
  }

  /** Moves all steps from this one on to an earlier time. */
  private Schedule earlier(int first, Duration by) {
    List<Step> steps = new ArrayList<>(smallest.steps());
    for (int i = first; i < steps.size(); i++) {
      steps.set(i, steps.get(i).at(steps.get(i).at().minus(by)));
    }
    return smallest.withSteps(steps).withLength(smallest.length().minus(by));
  }

  /** Tries other seeds: a schedule with one step less may still fail with one of them. */
  private boolean isSmallerElsewhere() {
    for (int i = 0; i < smallest.steps().size(); i++) {
      List<Step> less = new ArrayList<>(smallest.steps());
      less.remove(i);
      for (int other = 1; other <= OTHER_WORLDS; other++) {
        if (stillFails(smallest.withSteps(less).withSeed(smallest.seed() + other))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Plays a candidate, and keeps it as the smallest so far if it fails. */
  private boolean stillFails(Schedule candidate) {
    boolean isFair = subject.budget().covers(candidate);
    if (tries >= mostTries || candidate.equals(smallest) || !isFair) {
      return false;
    }
    tries++;
    if (withstood.contains(candidate)) {
      return false; // the end of each round repeats attempts of the previous one
    }
    if (!fails.test(candidate)) {
      withstood.add(candidate);
      return false;
    }
    smallest = candidate;
    return true;
  }
}
