package dev.understudy.chaos;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One run of a {@link Storyline}, which can be played any number of times with the same result.
 *
 * @param <M> the type of a move
 */
public final class StorylineRun<M> {
  /** Fewer moves shift all later random numbers, so a shorter run gets other seeds too. */
  private static final int SEEDS_PER_TRY = 3;

  private static final int MAX_UNSHRUNK_STEPS = 24;

  /**
   * A run that broke a promise.
   *
   * @param story what the storyline said, each line with its time
   * @param end the nodes when the promise was found to be broken
   */
  public record Broken(
      Violation violation, List<String> story, Trace trace, ClusterView end, Throwable thrown) {
    /** The story, the promise, and what was found instead. */
    public String text() {
      String faults = story.isEmpty() ? "This fails without any fault.\n" : "What happened:\n";
      return faults
          + String.join("\n", story).indent(2)
          + PromiseText.report(violation.promise(), violation.found());
    }
  }

  private final Storyline<M> storyline;
  private final long clusterSeed;
  private final List<M> moves;

  private StorylineRun(Storyline<M> storyline, long clusterSeed, List<M> moves) {
    this.storyline = storyline;
    this.clusterSeed = clusterSeed;
    this.moves = List.copyOf(moves);
  }

  /** The run with this number, counted from 0. Each seed gives another series of runs. */
  public static <M> StorylineRun<M> draw(Storyline<M> storyline, long seed, int number) {
    RandomStream random = new RandomStream(seed, "run " + number);
    long clusterSeed = random.nextInt(Integer.MAX_VALUE);
    return new StorylineRun<>(storyline, clusterSeed, storyline.draw(random, number));
  }

  /** The seed of its cluster. */
  public long clusterSeed() {
    return clusterSeed;
  }

  /** Plays it in an empty cluster with the {@link #clusterSeed}. Throws if a promise is broken. */
  public void tell(Cluster cluster) {
    storyline.play(cluster, moves, line -> {});
  }

  /** Plays it in a new cluster; empty if it keeps all promises. */
  public Optional<Broken> play(Keep keep) {
    try (Cluster cluster = Cluster.simulated(clusterSeed)) {
      cluster.keep(keep);
      return playIn(cluster);
    }
  }

  /** The same in an empty cluster with the {@link #clusterSeed}. */
  public Optional<Broken> playIn(Cluster cluster) {
    List<String> story = new ArrayList<>();
    try {
      storyline.play(cluster, moves, line -> story.add(time(cluster.now()) + "  " + line));
      return Optional.empty();
    } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
      Violation violation = Violation.of(thrown, cluster.now());
      int omitted = story.size() - MAX_UNSHRUNK_STEPS;
      if (storyline.maxShrinkRuns() == 0 && omitted > 1) {
        story.subList(0, omitted).clear();
        story.add(0, "(" + omitted + " earlier steps)");
      }
      Trace shown = storyline.shown(cluster.trace(), violation);
      return Optional.of(new Broken(violation, List.copyOf(story), shown, cluster.view(), thrown));
    }
  }

  /** The run with the fewest moves that was found to break the same promise as this one. */
  public StorylineRun<M> shrunk(Violation broken) {
    return smallest(run ->
        run.play(Keep.NOTHING).filter(again -> again.violation().isLike(broken)).isPresent());
  }

  /** Shrinks this run, and leaves it to {@code fails} to play the tries. */
  public StorylineRun<M> smallest(Predicate<StorylineRun<M>> fails) {
    List<StorylineRun<M>> failing = new ArrayList<>(List.of(this));
    new Shrinker<M>(
            storyline::simpler,
            fewer -> findsFailing(failing, fewer, fails),
            storyline.maxShrinkRuns() / SEEDS_PER_TRY)
        .shrink(moves);
    return failing.get(failing.size() - 1);
  }

  /** Adds a run with these moves to the failing ones, if one of the next seeds fails with them. */
  private boolean findsFailing(
      List<StorylineRun<M>> failing, List<M> fewer, Predicate<StorylineRun<M>> fails) {
    long first = failing.get(failing.size() - 1).clusterSeed;
    for (long seed = first; seed < first + SEEDS_PER_TRY; seed++) {
      StorylineRun<M> run = new StorylineRun<>(storyline, seed, fewer);
      if (fails.test(run)) {
        return failing.add(run);
      }
    }
    return false;
  }

  /** {@code 1.203 s}, or {@code 26:05:01.203} from ten minutes on. */
  public static String time(Duration time) {
    return time.toMinutes() < 10
        ? String.format(Locale.ROOT, "%.3f s", time.toNanos() / 1e9)
        : String.format(
            Locale.ROOT,
            "%d:%02d:%02d.%03d",
            time.toHours(),
            time.toMinutesPart(),
            time.toSecondsPart(),
            time.toMillisPart());
  }
}
