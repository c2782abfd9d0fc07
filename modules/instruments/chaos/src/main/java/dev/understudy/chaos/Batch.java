package dev.understudy.chaos;

import dev.understudy.chaos.ChaosRun.Result;
import dev.understudy.cluster.internal.ToleratedExceptions;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Runs of one subject with many seeds.
 *
 * @param subject the subject
 * @param results the result of each run, in the order of the seeds
 */
public record Batch(Subject subject, List<Result> results) {
  public Batch {
    results = List.copyOf(results);
  }

  /**
   * Runs {@code count} seeds, beginning with {@code firstSeed}. No traces are kept;
   * {@link ChaosRun#of(Subject, Schedule)} plays one run with its trace. Exceptions that fail no
   * run are logged at the end, once for each line.
   */
  public static Batch of(Subject subject, long firstSeed, int count) {
    return new Batch(
        subject,
        ToleratedExceptions.loggedAfter(() -> LongStream.range(firstSeed, firstSeed + count)
            .mapToObj(seed -> ChaosRun.of(subject, Swarm.draw(subject, seed), Keep.NOTHING))
            .toList()));
  }

  /** The runs that broke a promise. */
  public List<Result> failed() {
    return results.stream().filter(result -> result.violation().isPresent()).toList();
  }

  /**
   * The problems of these runs, for a test that expects none: a report of each broken promise, and
   * everything that should have happened in some run but did not.
   */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (results.isEmpty()) {
      problems.add("the verdict is unknown, because nothing was run: give 1 seed or more");
    }
    for (Result run : failed()) {
      problems.add(new Report(subject, run.schedule(), run.violation().orElseThrow())
          .with(
              "again",
              "./lab soak " + subject.name() + " --seeds 1 --seed "
                  + run.schedule().seed())
          .text());
    }
    neverSeen()
        .forEach(hope -> problems.add("the verdict is unknown, because in " + results.size()
            + " runs this never happened: " + hope));
    return problems;
  }

  /** The {@link Subject#hopes} that did not happen in any run. */
  public List<String> neverSeen() {
    SortedMap<String, Long> seen = seen();
    return subject.hopes().stream().filter(hope -> !seen.containsKey(hope)).toList();
  }

  /** How often each of the {@link Subject#hopes} happened in all runs. */
  public SortedMap<String, Long> seen() {
    SortedMap<String, Long> all = new TreeMap<>();
    results.forEach(
        result -> result.sometimes().forEach((hope, times) -> all.merge(hope, times, Long::sum)));
    return all;
  }

  /** How many faults of each kind began, by the simple name of the kind. */
  public SortedMap<String, Long> faults() {
    SortedMap<String, Long> all = new TreeMap<>();
    results.forEach(
        result -> result.faults().forEach((kind, times) -> all.merge(kind, times, Long::sum)));
    return all;
  }
}
