package dev.understudy.benchmarks;

import dev.understudy.benchmarks.ReplicationBenchmark.Measured;
import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.harness.OpenLoop;
import dev.understudy.benchmarks.harness.Replicas;
import dev.understudy.benchmarks.statistics.Forks;
import dev.understudy.replication.Mode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures latency under load: three replicas on disk get writes from an {@link OpenLoop}. One
 * operation sends one write, so the score is below the rate only if the replicas do not keep up.
 */
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
    value = 1,
    jvmArgs = {"-XX:+UseParallelGC", "-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"})
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 1, time = 5)
@State(Scope.Thread)
public class LoadBenchmark {
  /** A mode at a rate. */
  public record Step(Mode mode, int rate) {
    /** All modes at rising rates. */
    public static List<Step> all() {
      return Stream.of(1, 2, 4, 8, 16, 24, 32, 48, 64, 96, 128, 192)
          .flatMap(
              thousands -> Stream.of(Mode.values()).map(mode -> new Step(mode, thousands * 1000)))
          .toList();
    }
  }

  /** What a write waits for. */
  @Param
  public Mode mode;

  /** The writes per second. With 0, all modes and rates take turns by iteration. */
  @Param("8000")
  public int rate;

  private final Map<Mode, Replicas> clusters = new EnumMap<>(Mode.class);
  private int iteration;
  private OpenLoop loop;
  private Measured latency;

  /** Prepares the loop, and in the first turn of a mode starts its replicas. */
  @Setup(Level.Iteration)
  public void start() {
    Step step = rate == 0 ? Forks.turn(Step.all(), iteration++) : new Step(mode, rate);
    Replicas replicas = clusters.computeIfAbsent(
        step.mode(), first -> Replicas.asked(first, new Kind(3, ModesBenchmark.BYTES, true)));
    clusters.values().forEach(Replicas::awaitFollowers); // or the last turn would disturb this one
    loop = new OpenLoop(replicas::write, step.rate(), System::nanoTime, LockSupport::parkNanos);
  }

  /** Sends one write when it is due. */
  @Benchmark
  public void send(Measured into) throws InterruptedException {
    latency = into;
    loop.send();
  }

  /** Waits for the last answers. */
  @TearDown(Level.Iteration)
  public void finish() throws InterruptedException {
    Histogram nanos = loop.finish();
    latency.p50Micros = nanos.getValueAtPercentile(50) / 1e3;
    latency.p99Micros = nanos.getValueAtPercentile(99) / 1e3;
  }

  /** Stops the replicas. */
  @TearDown
  public void stop() {
    clusters.values().forEach(Replicas::close);
  }
}
