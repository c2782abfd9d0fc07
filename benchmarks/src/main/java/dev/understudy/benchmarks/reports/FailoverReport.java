package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.benchmarks.statistics.Percentiles;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.List;

/**
 * How long a client waits when the leader crashes.
 *
 * @param schema {@link #SCHEMA}
 * @param quick whether it was a short run with rough figures
 * @param machine the machine
 * @param members the number of nodes
 * @param electionTimeoutMillis the minimum time for which a follower waits for its leader, which
 *     sends ten heartbeats in that time
 * @param crashes the number of crashes
 * @param millis the time from the crash to the next acknowledged write
 * @param percentiles the same time in percentiles
 * @param acknowledged the total number of acknowledged writes
 * @param lost the number of them that were missing in the end
 * @param ratios the lost writes, compared with their aim
 */
public record FailoverReport(
    String schema,
    boolean quick,
    Machine machine,
    int members,
    long electionTimeoutMillis,
    int crashes,
    Figure millis,
    Percentiles percentiles,
    int acknowledged,
    int lost,
    List<Ratio> ratios) {
  /** The name and version of this format. */
  public static final String SCHEMA = "understudy-bench-failover-1";

  /** The measured times and the lost writes. */
  public Table table() {
    return Display.table(
        List.of(
            "members", "crashes", "min ms", "p50 ms", "p95 ms", "p99 ms", "max ms", "writes",
            "lost"),
        List.of(Display.row(
            members,
            crashes,
            Math.round(millis.least()),
            millis.text(),
            Math.round(percentiles.p95()),
            Math.round(percentiles.p99()),
            Math.round(millis.greatest()),
            acknowledged,
            lost)));
  }
}
