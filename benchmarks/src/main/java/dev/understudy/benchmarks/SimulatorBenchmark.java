package dev.understudy.benchmarks;

import dev.understudy.benchmarks.harness.Talker;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures how fast virtual time passes for five nodes on one thread, including everything that
 * {@code Node} does. One operation is one second of virtual time, or one world.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
    value = 1,
    jvmArgsAppend = {"-XX:+UseSerialGC", "-Xmx2g"})
@Warmup(iterations = 3, time = 3)
@Measurement(iterations = 5, time = 3)
@State(Scope.Thread)
public class SimulatorBenchmark {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final String[] NAMES = {"athens", "byzantium", "cyrene", "delphi", "ephesus"};

  /** Counts deliveries, in addition to the seconds of virtual time. */
  @AuxCounters
  @State(Scope.Thread)
  public static class Delivered {
    /** The number of messages that were handled. */
    public long messages;
  }

  /** A cluster that continues from one call to the next. */
  @State(Scope.Thread)
  public static class Running {
    /** Milliseconds between two rounds of messages: 1 represents a load, 50 heartbeats. */
    @Param({"1", "50"})
    public int interval;

    /** How much of the trace is kept. */
    @Param({"HASH", "NOTHING"})
    public Recorder.Keep keep;

    private Cluster cluster;
    private long before;

    /** Starts the cluster. */
    @Setup(Level.Iteration)
    public void start() {
      cluster = Cluster.simulated(42);
      cluster.keep(keep);
      cluster.start(() -> new Talker(Duration.ofMillis(interval)), NAMES);
      before = heard();
    }

    /** Closes the cluster. */
    @TearDown(Level.Iteration)
    public void stop() {
      cluster.close();
    }

    private long heard() {
      long sum = 0;
      for (String name : NAMES) {
        sum += cluster.state(name, Talker.Heard.class).messages();
      }
      return sum;
    }

    private long newlyHeard() {
      long now = heard();
      long difference = now - before;
      before = now;
      return difference;
    }
  }

  /**
   * One second of virtual time, so operations per second say how much faster it is than real time.
   */
  @Benchmark
  public void virtualSecond(Running running, Delivered delivered) {
    running.cluster.runFor(SECOND);
    delivered.messages += running.newlyHeard();
  }

  /** Creates and closes a world with five nodes. */
  @Benchmark
  public long world() {
    try (Cluster cluster = Cluster.simulated(42)) {
      cluster.keep(Recorder.Keep.HASH);
      cluster.start(() -> new Talker(Duration.ofMillis(50)), NAMES);
      return cluster.now().toNanos();
    }
  }
}
