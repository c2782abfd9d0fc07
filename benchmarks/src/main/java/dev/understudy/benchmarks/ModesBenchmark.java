package dev.understudy.benchmarks;

import dev.understudy.benchmarks.ReplicationBenchmark.Measured;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Replica;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures how long a write waits in each mode, with three replicas and one write in flight. Only the
 * quick compiler runs: at a thousand writes per second the optimizing one would be busy for minutes, and
 * would decide the 99th percentile.
 */
@BenchmarkMode(org.openjdk.jmh.annotations.Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(
    value = 1,
    jvmArgs = {
      "-XX:+UseParallelGC",
      "-Xms512m",
      "-Xmx512m",
      "-XX:+AlwaysPreTouch",
      "-XX:TieredStopAtLevel=1",
      "-XX:-UsePerfData"
    })
@Warmup(iterations = 1)
@Measurement(iterations = 1)
@State(Scope.Benchmark)
public class ModesBenchmark {
  static final int BYTES = 1024;
  private static final int MAX_WRITES = 20_000; // of an iteration: LogReplica keeps its whole log
  static final Duration ROUND_TRIP = Duration.ofMillis(10);

  /** Where the copies are. */
  public enum Setting {
    MEMORY,
    DISK,
    /** On disks, and one of the two followers is a {@link #ROUND_TRIP} away. */
    DISTANT
  }

  /** Where the copies are. */
  @Param
  public Setting setting;

  /** The class of the replicas: that of the lesson, or the full one. */
  @Param({"LogReplica", "Replica"})
  public String implementation;

  /** What a write waits for. */
  @Param({"ASYNC", "SEMI_SYNC", "QUORUM", "SYNC"})
  public Mode mode;

  /** The length of an iteration. */
  @Param("4000")
  public int millis;

  private Replicas replicas;

  /** Starts the replicas. */
  @Setup
  public void start() {
    replicas = new Replicas(
        () -> implementation.equals("Replica") ? new Replica(mode) : new LogReplica(mode),
        new Kind(3, BYTES, setting != Setting.MEMORY),
        false);
    if (setting == Setting.DISTANT) {
      replicas.moveLastAway(ROUND_TRIP);
    }
  }

  /** Writes one value after the other for the length of an iteration, or up to the limit. */
  @Benchmark
  public void write(Measured measured) throws InterruptedException {
    Load load = new Load(replicas, 1, MAX_WRITES);
    load.runFor(Duration.ofMillis(millis));
    measured.readFrom(load);
  }

  /** Stops the replicas. */
  @TearDown
  public void stop() {
    replicas.close();
  }
}
