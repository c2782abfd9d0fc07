package dev.understudy.benchmarks;

import dev.understudy.benchmarks.harness.Cell;
import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.harness.Load;
import dev.understudy.benchmarks.harness.Replicated;
import dev.understudy.benchmarks.statistics.Forks;
import dev.understudy.replication.Mode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures the cost of a replicated write in real time, compared with the {@code Floor} and with
 * MicroRaft. One operation is one acknowledged write. A {@link Load} keeps a number of them under
 * way, and measures their latency. All iterations use the same system, so its snapshots and the
 * collection of its garbage are part of the result.
 */
@BenchmarkMode(org.openjdk.jmh.annotations.Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
    value = 3,
    jvmArgs = {"-XX:+UseParallelGC", "-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch", "-XX:-UsePerfData"})
@Warmup(iterations = 8, time = 1) // after three iterations it still doubled its speed
@Measurement(iterations = 3, time = 1)
@State(Scope.Benchmark)
public class ReplicationBenchmark {
  /** The results of an iteration, in addition to its writes per second. JMH's summary adds them up. */
  @AuxCounters(AuxCounters.Type.EVENTS)
  @State(Scope.Thread)
  public static class Measured {
    /** The median latency. */
    public double p50Micros;

    /** The 99th percentile of the latency. */
    public double p99Micros;

    /** The processor time of the whole JVM for one write; 0 in an open loop. */
    public double cpuMicros;
  }

  /** Also {@code client}, {@code microRaft}, and {@code parallel}, a replica with parallel sync. */
  @Param({"floor", "replica", "raft"})
  public String system;

  /** What a write to a replica or to the floor waits for. */
  @Param("QUORUM")
  public Mode mode;

  /** The number of copies, including the leader's. */
  @Param("3")
  public int members;

  /** The length of a value. */
  @Param("1024")
  public int bytes;

  /** The number of writes in flight. */
  @Param({"1", "256"})
  public int concurrency;

  /** A {@linkplain Cell#of group of rows} that take turns by iteration, instead of all the above. */
  @Param("none")
  public String turns;

  private final Map<Cell, Replicated> systems = new LinkedHashMap<>();
  private List<Cell> cells;
  private int iteration;
  private Load load;
  private Measured measured;

  /** Chooses the rows. */
  @Setup
  public void choose(BenchmarkParams benchmark) {
    Kind kind = new Kind(members, bytes, benchmark.getBenchmark().endsWith("onDisk"));
    cells =
        turns.equals("none") ? List.of(new Cell(system, mode, kind, concurrency)) : Cell.of(turns);
  }

  /** Starts the load, and in its first turn the system, which serves all numbers of writes. */
  @Setup(Level.Iteration)
  public void start() throws InterruptedException, TimeoutException {
    Cell cell = Forks.turn(cells, iteration++);
    Replicated running =
        systems.computeIfAbsent(new Cell(cell.system(), cell.mode(), cell.kind(), 0), Cell::open);
    load = new Load(
        running, cell.concurrency(), cell.kind().onDisk() ? Load.BATCH_ON_DISK : Load.BATCH);
    load.start();
  }

  /** A write with journals in memory. The loops wait for the compiler, which they would starve. */
  @Benchmark
  @Fork(jvmArgsPrepend = "-XX:-BackgroundCompilation")
  @OperationsPerInvocation(Load.BATCH)
  public void inMemory(Measured into) throws InterruptedException, TimeoutException {
    measured = into;
    load.awaitBatch();
  }

  /** A write with copies that are synced to disk. */
  @Benchmark
  @OperationsPerInvocation(Load.BATCH_ON_DISK)
  public void onDisk(Measured into) throws InterruptedException, TimeoutException {
    inMemory(into);
  }

  /** Stops the load, and reads the results. */
  @TearDown(Level.Iteration)
  public void stop() {
    load.stop();
    measured.p50Micros = load.micros(50);
    measured.p99Micros = load.micros(99);
    measured.cpuMicros = load.cpuMicrosPerWrite();
  }

  /** Stops the systems. */
  @TearDown
  public void stopSystems() {
    systems.values().forEach(Replicated::close);
  }
}
