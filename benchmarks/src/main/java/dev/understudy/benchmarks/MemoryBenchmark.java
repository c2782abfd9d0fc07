package dev.understudy.benchmarks;

import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.harness.Load;
import dev.understudy.benchmarks.harness.Replicas;
import dev.understudy.replica.Status;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the memory that replicas use while a follower is cut off for a long time, compared with
 * a cluster in which all keep up. There are three replicas with a quorum in one JVM. The memory is
 * measured after a number of writes, when the log has been compacted many times, and after four
 * times as many.
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(
    value = 1,
    jvmArgs = {"-XX:+UseSerialGC", "-Xms2g", "-Xmx2g", "-XX:-UsePerfData"})
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@State(Scope.Benchmark)
public class MemoryBenchmark {
  private static final int UNDER_WAY = 256;
  private static final int MEMBERS = 3;

  /** The results. */
  @AuxCounters(AuxCounters.Type.EVENTS)
  @State(Scope.Thread)
  public static class Found {
    /** The number of entries that the last follower lacked in the end. */
    public double lag;

    /** The number of entries in the leader's log in the end. */
    public double entries;

    /** Used heap after the first part of the writes. */
    public double kibAtFirst;

    /** Used heap after all of them. */
    public double kibAtLast;
  }

  /** Whether the last follower is cut off from the beginning. */
  @Param({"false", "true"})
  public boolean away;

  /** The number of writes before the first measurement, a multiple of {@link Load#BATCH}. */
  @Param({"300000"})
  public int writes;

  /** Writes, and measures the memory twice. */
  @Benchmark
  public void keep(Found found) throws InterruptedException, TimeoutException {
    Kind kind = new Kind(MEMBERS, Kind.SHORT, false);
    try (Replicas replicas = Replicas.asked(dev.understudy.replication.Mode.QUORUM, kind)) {
      if (away) {
        replicas.cutOffLast();
      }
      write(replicas, writes);
      found.kibAtFirst = usedKib();
      write(replicas, 3 * writes);
      found.kibAtLast = usedKib();
      Status status = replicas.status();
      found.entries = status.entries();
      found.lag = status.followers().get(MEMBERS - 2).entries();
    }
  }

  private static void write(Replicas replicas, int many)
      throws InterruptedException, TimeoutException {
    Load load = new Load(replicas, UNDER_WAY, Load.BATCH);
    load.start(); // includes the first batch
    for (int done = Load.BATCH; done < many; done += Load.BATCH) {
      load.awaitBatch();
    }
    load.stop();
  }

  private static double usedKib() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return (runtime.totalMemory() - runtime.freeMemory()) / 1024.0;
  }
}
