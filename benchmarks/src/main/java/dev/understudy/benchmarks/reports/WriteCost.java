package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.replication.Mode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The cost of a replicated write in one system, over all iterations.
 *
 * @param system {@code replica}, {@code parallel} (a replica with parallel sync), {@code raft}, {@code client}, {@code floor} or {@code microRaft}
 * @param mode {@code ASYNC}, {@code SEMI_SYNC}, {@code QUORUM} or {@code SYNC}
 * @param members the number of copies, including the leader's
 * @param concurrency the number of writes under way
 * @param bytes the length of a value
 * @param onDisk whether copies had to be synced to disk
 * @param writesPerSecond acknowledged writes per second
 * @param p50Micros the median latency
 * @param p99Micros the 99th percentile of the latency
 * @param cpuMicros processor time of the whole JVM per write
 */
public record WriteCost(
    String system,
    String mode,
    int members,
    int concurrency,
    int bytes,
    boolean onDisk,
    Figure writesPerSecond,
    Figure p50Micros,
    Figure p99Micros,
    Figure cpuMicros) {
  private static final List<String> SYSTEMS =
      List.of("replica", "parallel", "raft", "client", "floor", "microRaft");

  /** Orders our systems first, and then those for comparison. */
  static final Comparator<WriteCost> IN_ORDER = Comparator.comparing(WriteCost::onDisk)
      .thenComparingInt(WriteCost::bytes)
      .thenComparingInt(WriteCost::members)
      .thenComparingInt(WriteCost::concurrency)
      .thenComparingInt(row -> SYSTEMS.indexOf(row.system()))
      .thenComparingInt(row -> Mode.valueOf(row.mode()).ordinal());

  Kind kind() {
    return new Kind(members, bytes, onDisk);
  }

  /** Its name in tables and charts. */
  String name() {
    String words = mode.toLowerCase(Locale.ROOT).replace('_', '-');
    return switch (system) {
      case "replica" -> words;
      case "parallel" -> words + ", parallel sync";
      case "raft" -> "raft";
      case "client" -> words + ", through a client";
      case "floor" -> "floor, " + (mode.equals("SYNC") ? "all" : words);
      default -> "MicroRaft 0.9";
    };
  }
}
