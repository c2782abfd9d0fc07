package dev.understudy.coach;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Shrinking;
import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Violation;
import dev.understudy.chaos.internal.Examiner;
import dev.understudy.chaos.internal.Unexpected;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A run with random faults, which is shrunk if it fails. */
sealed interface Shrinkable {
  /** The system property that turns off the shrinking and drawing of a failure. */
  String GLANCE_PROPERTY = "understudy.glance";

  String NOT_AGAIN = PromiseText.message(
      "M1 the same seed gives the same run", "this failure occurred only once: ");

  /** A broken promise, and the text that reports it. */
  record Broken(Violation violation, String text, Trace trace, Throwable thrown) {
    TrialFailure failure(String prefix, long seed) {
      return new TrialFailure(prefix + text, seed, trace, false, thrown);
    }

    /** Shrinking takes a hundred runs, and each would have to fill the disks or the memory. */
    boolean isCostly() {
      return DiskLimit.isExceededIn(violation)
          || Unexpected.in(thrown).filter(OutOfMemoryError.class::isInstance).isPresent();
    }
  }

  /** Plays it once; empty if it keeps all promises. */
  Optional<Broken> play(Keep keep);

  /** The smallest version that was found to fail. */
  Shrinkable shrunk(Predicate<Shrinkable> fails);

  /**
   * Throws the failure of the smallest version, if the run fails. A replay plays only that version.
   *
   * @param first plays this run without a trace
   */
  default void check(Search search, long seed, Supplier<Optional<Broken>> first) {
    if (search.isReplay()) {
      shrunk(search.tries(unplayed -> false)).play(Keep.EVENTS).ifPresent(broken -> {
        throw broken.failure("", seed);
      });
      return;
    }
    first.get().ifPresent(broken -> {
      throw Boolean.getBoolean(GLANCE_PROPERTY)
          ? broken.failure("", seed)
          : explained(search, seed, broken);
    });
  }

  private TrialFailure explained(Search search, long seed, Broken first) {
    List<Broken> failures = new ArrayList<>(List.of(first));
    Shrinkable smallest = shrunk(search.tries(smaller -> !first.isCostly()
        && smaller
            .play(Keep.NOTHING)
            .filter(broken -> broken.violation().isLike(first.violation()))
            .map(failures::add)
            .isPresent()));
    Violation last = failures.get(failures.size() - 1).violation();
    return smallest
        .play(Keep.EVENTS)
        .filter(
            again -> again.violation().isLike(last) && again.violation().at().equals(last.at()))
        .map(again -> again.failure("", seed))
        .orElseGet(() -> failures.get(failures.size() - 1).failure(NOT_AGAIN, seed));
  }

  /** A schedule, as it is after so many tries of shrinking the whole one. */
  record OfChaos(Subject subject, Schedule whole, Schedule schedule, int tries)
      implements Shrinkable {
    /** A learner who saves a file waits for them. */
    private static final int MAX_TRIES = 200;

    @Override
    public Optional<Broken> play(Keep keep) {
      Stories.hear(schedule.seed(), cluster -> ChaosRun.tell(cluster, subject, schedule));
      try (Cluster cluster = Search.cluster(schedule.seed(), keep)) {
        ChaosRun.Result result = ChaosRun.in(cluster, subject, schedule);
        return result
            .violation()
            .map(
                it -> new Broken(it, report(it), result.trace(), result.thrown().orElseThrow()));
      }
    }

    private String report(Violation violation) {
      return subject instanceof Examiner.Reporting own
          ? own.report(whole, schedule, violation)
          : new dev.understudy.chaos.Report(subject, schedule, violation)
              .shrunkFrom(whole, new Shrinking.Shrunk(schedule, violation, tries))
              .text();
    }

    @Override
    public Shrinkable shrunk(Predicate<Shrinkable> fails) {
      int[] tried = {0};
      Schedule smallest = Shrinking.smallest(
          subject,
          whole,
          MAX_TRIES,
          smaller -> fails.test(new OfChaos(subject, whole, smaller, ++tried[0])));
      return new OfChaos(subject, whole, smallest, tried[0]);
    }
  }

  /** A run of a storyline, and the words that say which one it is. */
  record OfStoryline<M>(StorylineRun<M> run, String which) implements Shrinkable {
    @Override
    public Optional<Broken> play(Keep keep) {
      Stories.hear(run.clusterSeed(), run::tell);
      try (Cluster cluster = Search.cluster(run.clusterSeed(), keep)) {
        cluster.afterEachTurn(new DiskLimit(cluster));
        return run.playIn(cluster)
            .map(it ->
                new Broken(it.violation(), it.text() + "\n" + which, it.trace(), it.thrown()));
      }
    }

    @Override
    public Shrinkable shrunk(Predicate<Shrinkable> fails) {
      return new OfStoryline<>(
          run.smallest(smaller -> fails.test(new OfStoryline<>(smaller, which))), which);
    }
  }
}
