package dev.understudy.coach;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Storyline;
import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.TracedDisk;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.coach.internal.FailureText;
import dev.understudy.sim.SimulationFailure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Assumptions;

/** Runs a story of a suite in virtual time, with several seeds. */
public final class Trial {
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
    Search.current().play(many, (seed, number) -> {
      tell(seed, story);
      return false;
    });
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
    underChaos(many, subject, seed -> Swarm.draw(subject, seed));
  }

  /** The same with other schedules. */
  static void underChaos(int many, Subject subject, LongFunction<Schedule> schedules) {
    Search search = Search.current();
    Function<Long, Shrinkable> draw = seed -> {
      Schedule whole = Search.judged(schedules.apply(seed));
      return new Shrinkable.OfChaos(subject, whole, whole, 0);
    };
    try (Lookahead<Long, Optional<Shrinkable.Broken>> ahead = new Lookahead<>(
        search.isReplay() ? List.of() : Seeds.chosenOrFirst(many),
        seed -> draw.apply(seed).play(Keep.NOTHING))) {
      search.play(many, (seed, number) -> {
        draw.apply(seed).check(search, seed, () -> ahead.result(seed));
        return false;
      });
    }
  }

  /**
   * Plays this many runs of a storyline with seed 1, or with each seed requested for this run. Each
   * seed gives other runs. The first run that breaks a promise is shrunk.
   *
   * @throws TrialFailure for the first seed that breaks a promise
   */
  public static <M> void along(Storyline<M> storyline, int runs) {
    Search search = Search.current();
    search.play(1, (seed, number) -> {
      if (number < runs) {
        Shrinkable run = new Shrinkable.OfStoryline<>(
            StorylineRun.draw(storyline, seed, number),
            "[seed " + seed + ", run " + (number + 1) + " of " + runs + "]");
        run.check(search, seed, () -> run.play(Keep.NOTHING));
      }
      return number + 1 < runs;
    });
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
    Search.current().play(many, (seed, place) -> tell(seed, story, place));
  }

  /**
   * Plays the run of a report once, with no search and no shrinking before it, and fails if it still
   * breaks a promise, or holds although nothing was edited. Without a line, the calling test is skipped.
   *
   * @param suite the test class of the exercise
   * @param line the line "replay" of the report; the system property {@code replay} replaces it
   */
  public static void replay(Class<?> suite, String line) {
    String chosen = System.getProperty("replay", line);
    Assumptions.assumeFalse(chosen.isBlank(), "paste the line \"replay\" of a report");
    JunitReport.replay(suite, RunName.parse(chosen));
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
    try (Cluster cluster = Search.cluster(seed, Keep.EVENTS)) {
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
    return new TrialFailure(message(now, seed, wrong), seed, trace, false, wrong);
  }

  /**
   * The message for a failure. A broken invariant explains itself; for other exceptions their name
   * is included.
   */
  private static String message(Duration now, long seed, Throwable wrong) {
    if (wrong instanceof SimulationFailure failure) { // already has seed and time
      return FailureText.of(failure);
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
