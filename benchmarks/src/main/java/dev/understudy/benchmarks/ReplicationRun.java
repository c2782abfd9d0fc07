package dev.understudy.benchmarks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;

/**
 * Runs {@link ReplicationBenchmark} in an order that makes results comparable: floor, MicroRaft and
 * our systems of the same size and concurrency run one after the other, each in a new JVM, and
 * every round repeats this. With disks they take turns in one JVM.
 */
final class ReplicationRun {
  private static final int WRITES = 300_000; // before the first measurement of memory
  private static final int LONG_WARM_UP = 15; // until the code of snapshots and disks is compiled

  private record Key(String system, String mode, Kind kind, int concurrency) {}

  private final Effort effort;
  private final Consumer<String> progress;
  private final Map<Key, List<IterationResult>> measured = new LinkedHashMap<>();
  private final Map<Boolean, List<IterationResult>> kept = new TreeMap<>(); // by "is one cut off?"

  ReplicationRun(Effort effort, Consumer<String> progress) {
    this.effort = effort;
    this.progress = progress;
  }

  ReplicationReport run() throws RunnerException {
    for (int round = 1; round <= effort.rounds(); round++) {
      for (Cell cell : effort.cells()) {
        progress.accept("replication: round " + round + " of " + effort.rounds() + ", " + cell);
        measure(cell);
      }
      if (!effort.isQuick()) {
        progress.accept("replication: round " + round + " of " + effort.rounds() + ", memory");
        measureMemory();
      }
    }
    List<WriteCost> rows = new ArrayList<>();
    measured.forEach((key, iterations) -> rows.add(row(key, iterations)));
    rows.sort(WriteCost.IN_ORDER);
    List<Retained> memory = new ArrayList<>();
    kept.forEach((away, iterations) -> memory.add(retained(away, iterations)));
    List<Ratio> ratios = new ArrayList<>(Ratio.of(rows));
    ratios.addAll(Retained.ratios(memory));
    return new ReplicationReport(
        ReplicationReport.SCHEMA,
        effort.isQuick(),
        Machine.here(),
        effort.rounds(),
        effort.iterations(),
        rows,
        ratios,
        memory);
  }

  private void measure(Cell cell) throws RunnerException {
    if (cell.kind().onDisk()) {
      measure(cell, "onDisk", ReplicationBenchmark.OnDisk.SYSTEMS);
      return;
    }
    measure(cell, "floor", cell.modesOfFloor());
    measure(cell, "microRaft");
    measure(cell, "replica", cell.modesOfOurs());
    measure(cell, "raft");
    if (cell.hasClient()) {
      measure(cell, "client");
    }
  }

  private void measure(Cell cell, String system, String... modes) throws RunnerException {
    measure(cell, system, List.of(system), modes);
  }

  /** Runs a benchmark whose iterations belong to these systems in turn. */
  private void measure(Cell cell, String benchmark, List<String> systems, String... modes)
      throws RunnerException {
    boolean isLong = !effort.isQuick() && benchmark.matches("onDisk|raft|microRaft");
    int warmUp = effort.isQuick() ? Effort.QUICK_WARM_UP : ReplicationBenchmark.WARM_UP;
    ChainedOptionsBuilder options = effort
        .options("ReplicationBenchmark\\." + benchmark + "$")
        .warmupIterations(systems.size() * (isLong ? LONG_WARM_UP : warmUp))
        .measurementIterations(systems.size() * (isLong ? 3 : 1) * effort.iterations())
        .param("members", "" + cell.kind().members())
        .param("bytes", "" + cell.kind().bytes())
        .param("concurrency", "" + cell.concurrency());
    if (modes.length > 0) {
      options.param("mode", modes);
    }
    for (RunResult result : new Runner(options.build()).run()) {
      String mode = Objects.requireNonNullElse(result.getParams().getParam("mode"), "QUORUM");
      int turn = 0;
      for (IterationResult iteration : result.getAggregatedResult().getIterationResults()) {
        String system = systems.get(turn++ % systems.size());
        Key key = new Key(system, mode, cell.kind(), cell.concurrency());
        measured.computeIfAbsent(key, first -> new ArrayList<>()).add(iteration);
      }
    }
  }

  private void measureMemory() throws RunnerException {
    ChainedOptionsBuilder options = effort
        .options("MemoryBenchmark")
        .warmupIterations(0)
        .measurementIterations(1)
        .param("writes", "" + WRITES);
    for (RunResult result : new Runner(options.build()).run()) {
      boolean away = Boolean.parseBoolean(result.getParams().getParam("away"));
      List<IterationResult> all = kept.computeIfAbsent(away, first -> new ArrayList<>());
      result.getBenchmarkResults().forEach(fork -> all.addAll(fork.getIterationResults()));
    }
  }

  private static Retained retained(boolean away, List<IterationResult> iterations) {
    return new Retained(
        away,
        WRITES,
        secondary("lag", iterations),
        secondary("entries", iterations),
        secondary("kibAtFirst", iterations),
        secondary("kibAtLast", iterations));
  }

  private static WriteCost row(Key key, List<IterationResult> iterations) {
    return new WriteCost(
        key.system(),
        key.mode(),
        key.kind().members(),
        key.concurrency(),
        key.kind().bytes(),
        key.kind().onDisk(),
        Figure.of(
            iterations.stream().map(one -> one.getPrimaryResult().getScore()).toList()),
        secondary("p50Micros", iterations),
        secondary("p99Micros", iterations),
        secondary("cpuMicros", iterations));
  }

  private static Figure secondary(String name, List<IterationResult> iterations) {
    return Figure.of(iterations.stream()
        .map(one -> one.getSecondaryResults().get(name).getScore())
        .toList());
  }
}
