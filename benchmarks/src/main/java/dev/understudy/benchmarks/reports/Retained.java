package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.MemoryBenchmark;
import dev.understudy.benchmarks.statistics.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The results of {@link MemoryBenchmark}.
 *
 * @param away whether a follower was cut off from the beginning
 * @param writes the number of acknowledged writes at the first measurement; four times as many at
 *     the second
 * @param lag the number of entries that this follower lacked in the end
 * @param entries the number of entries in the leader's log after its snapshot, in the end
 * @param kibAtFirst the used heap of all replicas at the first measurement
 * @param kibAtLast the same at the second
 */
public record Retained(
    boolean away, int writes, Figure lag, Figure entries, Figure kibAtFirst, Figure kibAtLast) {
  private static final double MOST = 2; // a log grows between two compactions

  /** Its name in tables. */
  String name() {
    return away ? "one follower away" : "all keep up";
  }

  /** Ratios that show whether memory grows with lag: compared with no lag, and over time. */
  static List<Ratio> ratios(List<Retained> all) {
    List<Ratio> ratios = new ArrayList<>();
    Optional<Retained> none = find(all, false);
    find(all, true).ifPresent(away -> {
      none.ifPresent(other ->
          ratios.add(ratio("one follower away / none", away.kibAtLast(), other.kibAtLast())));
      ratios.add(
          ratio("one away, after 4 times as many writes", away.kibAtLast(), away.kibAtFirst()));
    });
    return ratios;
  }

  private static Optional<Retained> find(List<Retained> all, boolean away) {
    return all.stream().filter(one -> one.away() == away).findFirst();
  }

  private static Ratio ratio(String what, Figure one, Figure other) {
    return Ratio.atMost("heap, " + what, 3, one.over(other), MOST);
  }
}
