package dev.understudy.zoo.replica.chaos;

import dev.understudy.chaos.Batch;
import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Violation;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Plays many seeds of a subject, which must keep its promises, or must break one. */
public final class Sweep {
  private static final int MOST_BATCHES = 5;
  private static final int MOST_SEEDS = 300;

  private Sweep() {}

  /**
   * The broken promises with {@code count} seeds, beginning with {@code firstSeed}. The runs prove
   * something only if everything that the subject hopes for happens, and every kind of fault begins.
   * While something is missing, the same number of further seeds is played, up to four times.
   *
   * @return what is wrong, or still missing in the end
   */
  public static List<String> problems(Subject subject, long firstSeed, int count) {
    List<String> missing = new ArrayList<>(subject.hopes());
    List<String> faults = new ArrayList<>(
        subject.budget().kinds().stream().map(Class::getSimpleName).toList());
    for (int i = 0; i < MOST_BATCHES && (i == 0 || !missing.isEmpty() || !faults.isEmpty()); i++) {
      Batch batch = Batch.of(subject, firstSeed + (long) i * count, count);
      if (!batch.failed().isEmpty()) {
        return batch.problems();
      }
      missing.retainAll(batch.neverSeen());
      faults.removeAll(batch.faults().keySet());
    }
    missing.addAll(faults);
    return missing;
  }

  /**
   * The first promise that a broken twin breaks. The zoo also shrinks the run that shows it. A first
   * seed near one that fails keeps the search short.
   *
   * @param schedules the schedule of each seed
   * @throws AssertionError if the subject keeps its promises with all of 300 seeds
   */
  public static Violation firstViolation(
      Subject subject, LongFunction<Schedule> schedules, long firstSeed) {
    return LongStream.range(firstSeed, firstSeed + MOST_SEEDS)
        .mapToObj(seed -> ChaosRun.of(subject, schedules.apply(seed), Keep.NOTHING))
        .flatMap(run -> run.violation().stream())
        .findFirst()
        .orElseThrow(() -> new AssertionError("no promise is broken with the seeds from "
            + firstSeed + " to " + (firstSeed + MOST_SEEDS - 1)));
  }
}
