package dev.understudy.coach;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.ChaosRun.Result;
import dev.understudy.chaos.Failure;
import dev.understudy.chaos.Storyline;
import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.TracedDisk;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.display.DiagramOptions;
import dev.understudy.sim.SimulationFailure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a story of a suite in virtual time, with several seeds. */
public final class Trial {
  /**
   * The maximum number of runs for shrinking a failure. A learner who saves a file waits for them.
   */
  private static final int MOST_TRIES = 200;

  private static final String NOT_AGAIN =
      "M1 the same seed gives the same run — but this failure occurred only once: ";

  /** The system property that turns off the shrinking and drawing of a storyline's failure. */
  static final String GLANCE_PROPERTY = "understudy.glance";

  /** Counts the runs of storylines, so that the time limit can begin again with each. */
  static final AtomicLong RUNS = new AtomicLong();

  private Trial() {}

  /** Something that happens in a new cluster. Throws an exception if a promise is broken. */
  @FunctionalInterface
  public interface Story {
    /** Tells the story. */
    void tell(Cluster cluster);
  }

  /**
   * Something that happens to a disk, without a cluster. Throws an exception if a promise is
   * broken.
   */
  @FunctionalInterface
  public interface DiskStory {
    /** Tells the story. */
    void tell(TracedDisk disk);
  }

  /** A story that is repeated for many places of a disk, such as each of its bits. */
  @FunctionalInterface
  public interface StoryOfPlaces {
    /**
     * Plays the story for this place, counted from 0. Returns true if there may be another place.
     */
    boolean tell(TracedDisk disk, int place);
  }

  /**
   * Plays a story with the seeds from 1 to {@code many}, or with the seeds requested for this run.
   *
   * @throws TrialFailure for the first seed that fails
   */
  public static void withSeeds(int many, Story story) {
    for (long seed : Seeds.chosenOrFirst(many)) {
      tell(seed, story);
    }
  }

  /**
   * Runs a subject under chaos with the seeds from 1 to {@code many}, or with the seeds requested
   * for this run. A run that breaks a promise is shrunk, and the failure and its trace describe the
   * smallest schedule that was found. The subject's hopes are not checked; {@link
   * dev.understudy.chaos.Batch} does this.
   *
   * @throws TrialFailure for the first seed that breaks a promise
   */
  public static void underChaos(int many, Subject subject) {
    List<Long> seeds = Seeds.chosenOrFirst(many);
    try (Lookahead<Long, Result> runs = new Lookahead<>(
        seeds, seed -> ChaosRun.of(subject, Swarm.draw(subject, seed), Keep.NOTHING))) {
      for (long seed : seeds) {
        Result result = runs.result(seed);
        Stories.hear(subject, result.schedule());
        if (result.violation().isPresent()) {
          throw shrunk(subject, result);
        }
      }
    }
  }

  private static TrialFailure shrunk(Subject subject, Result failed) {
    Failure failure = Failure.of(subject, failed, MOST_TRIES);
    Result again = failure.again();
    Stories.hear(subject, failure.schedule());
    ChaosRun.of(subject, failure.schedule(), Keep.NOTHING); // for its prints
    String text = failure.report().text();
    boolean isTheSame = again.violation().filter(failure.violation()::equals).isPresent();
    return new TrialFailure(
        isTheSame ? text : NOT_AGAIN + text,
        failed.schedule().seed(),
        again.trace(),
        null,
        again.thrown().or(failed::thrown).orElseThrow());
  }

  /**
   * Plays this many runs of a storyline with seed 1, or with each seed requested for this run. Each
   * seed gives other runs. The first run that breaks a promise is shrunk.
   *
   * @throws TrialFailure for the first seed that breaks a promise
   */
  public static <M> void along(Storyline<M> storyline, int runs) {
    for (long seed : Seeds.chosenOrFirst(1)) {
      for (int number = 0; number < runs; number++) {
        RUNS.incrementAndGet();
        StorylineRun<M> run = StorylineRun.draw(storyline, seed, number);
        Stories.hear(run.clusterSeed(), run::tell);
        Optional<Broken> broken = run.play(Keep.NOTHING);
        if (broken.isPresent()) {
          throw shrunk(run, broken.get(), seed, "run " + (number + 1) + " of " + runs);
        }
      }
    }
  }

  private static TrialFailure shrunk(StorylineRun<?> run, Broken first, long seed, String which) {
    Optional<Broken> again = Optional.of(first);
    if (!Boolean.getBoolean(GLANCE_PROPERTY)) {
      StorylineRun<?> smallest = run.shrunk(first.violation());
      Stories.hear(smallest.clusterSeed(), smallest::tell);
      again = smallest.play(Keep.EVENTS);
    }
    Broken shown = again.orElse(first);
    return new TrialFailure(
        (again.isPresent() ? "" : NOT_AGAIN) + shown.text() + "\n[seed " + seed + ", " + which
            + "]",
        seed,
        shown.trace(),
        DiagramOptions.titled("").around(shown.violation().at()),
        shown.thrown());
  }

  /**
   * Plays the story of a disk with the seeds from 1 to {@code many}, or with the seeds requested
   * for this run, each time on a new disk.
   *
   * @throws TrialFailure for the first seed that fails
   */
  public static void onDisks(int many, DiskStory story) {
    onDisksEverywhere(many, (disk, place) -> {
      if (place == 0) {
        story.tell(disk);
      }
      return place == 0;
    });
  }

  /**
   * The same for every place, each time on a new disk.
   *
   * @throws TrialFailure for the first seed and place that fail
   */
  public static void onDisksEverywhere(int many, StoryOfPlaces story) {
    for (long seed : Seeds.chosenOrFirst(many)) {
      int place = 0;
      while (tell(seed, story, place)) {
        place++;
      }
    }
  }

  private static boolean tell(long seed, StoryOfPlaces story, int place) {
    Printed.sayNewRun();
    TracedDisk disk = new TracedDisk(seed);
    try {
      return story.tell(disk, place);
    } catch (RuntimeException | AssertionError | StackOverflowError wrong) {
      throw failure(disk.now(), seed, disk.trace(), wrong);
    }
  }

  private static void tell(long seed, Story story) {
    Stories.hear(seed, story);
    try (Cluster cluster = Cluster.simulated(seed)) {
      try {
        story.tell(cluster);
      } catch (TrialFailure told) {
        throw told;
      } catch (RuntimeException | AssertionError | StackOverflowError wrong) {
        throw failure(cluster.now(), seed, cluster.trace(), wrong);
      }
    }
  }

  private static TrialFailure failure(Duration now, long seed, Trace trace, Throwable wrong) {
    return new TrialFailure(message(now, seed, wrong), seed, trace, null, wrong);
  }

  /**
   * The message for a failure. A broken invariant explains itself; for other exceptions their name
   * is included.
   */
  private static String message(Duration now, long seed, Throwable wrong) {
    if (wrong instanceof SimulationFailure) { // already has seed and time
      return wrong
          .getMessage()
          .replace("a verticle failed: " + InvariantBroken.class.getName() + ": ", "")
          .replace("a verticle failed: ", "a node threw an exception: ");
    }
    boolean isInWords = wrong instanceof InvariantBroken || wrong instanceof AssertionError;
    return String.format(
        Locale.ROOT,
        "%s [seed %d, virtual time %.6f s]",
        isInWords && wrong.getMessage() != null ? wrong.getMessage() : wrong.toString(),
        seed,
        now.toNanos() / 1e9);
  }
}
