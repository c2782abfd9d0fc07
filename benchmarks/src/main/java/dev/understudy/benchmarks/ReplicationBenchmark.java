package dev.understudy.benchmarks;

import dev.understudy.replication.Mode;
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

/**
 * Measures the cost of a replicated write in real time, compared with the {@link Floor} and with
 * MicroRaft. One operation is one acknowledged write. A {@link Load} keeps a number of them under
 * way, and measures their latency. All iterations use the same system, so its snapshots and the
 * collection of its garbage are part of the result.
 */
@BenchmarkMode(org.openjdk.jmh.annotations.Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@OperationsPerInvocation(Load.BATCH)
@Fork(
    value = 1,
    jvmArgs = {
      "-XX:+UseParallelGC",
      "-Xms1g",
      "-Xmx1g",
      "-XX:+AlwaysPreTouch",
      "-XX:-BackgroundCompilation",
      "-XX:-UsePerfData"
    })
@Warmup(iterations = 8, time = 1) // after three iterations it still doubled its speed
@Measurement(iterations = 2, time = 1)
@State(Scope.Benchmark)
public class ReplicationBenchmark {
  /** The results of an iteration, in addition to its writes per second. */
  @AuxCounters(AuxCounters.Type.EVENTS)
  @State(Scope.Thread)
  public static class Measured {
    /** The median latency. */
    public double p50Micros;

    /** The 99th percentile of the latency. */
    public double p99Micros;

    /** The processor time of the whole JVM for one write. */
    public double cpuMicros;

    void readFrom(Load load) {
      p50Micros = load.micros(50);
      p99Micros = load.micros(99);
      cpuMicros = load.cpuMicrosPerWrite();
    }
  }

  /** A system under load. */
  @State(Scope.Benchmark)
  public abstract static class Running {
    /** The number of copies, including the leader's. */
    @Param({"3", "5"})
    public int members;

    /** The length of a value. */
    @Param({"16", "1024"})
    public int bytes;

    private Replicated system;
    private Load load;
    private Measured measured;

    abstract Replicated open();

    abstract int concurrency();

    boolean isOnDisk() {
      return false;
    }

    Kind kind() {
      return new Kind(members, bytes, isOnDisk());
    }

    /** Starts the system. */
    @Setup
    public void startSystem() {
      system = open();
    }

    /** Starts the load. */
    @Setup(Level.Iteration)
    public void start() throws InterruptedException, TimeoutException {
      load = new Load(system, concurrency(), isOnDisk() ? Load.BATCH_ON_DISK : Load.BATCH);
      load.start();
    }

    /** Stops the load, and reads the results. */
    @TearDown(Level.Iteration)
    public void stop() {
      load.stop();
      measured.readFrom(load);
    }

    /** Stops the system. */
    @TearDown
    public void stopSystem() {
      system.close();
    }

    void awaitBatch(Measured into) throws InterruptedException, TimeoutException {
      measured = into;
      load.awaitBatch();
    }
  }

  /** A system with several writes under way. */
  @State(Scope.Benchmark)
  public abstract static class Concurrent extends Running {
    /** The number of writes under way. */
    @Param({"1", "16", "256"})
    public int concurrency;

    @Override
    int concurrency() {
      return concurrency;
    }
  }

  /** Our replicas. */
  public static class Ours extends Concurrent {
    /** The replication mode. */
    @Param({"ASYNC", "SEMI_SYNC", "QUORUM", "SYNC"})
    public Mode mode;

    @Override
    Replicated open() {
      return Replicas.asked(mode, kind());
    }
  }

  /** The same with real disks. */
  public static class OursOnDisk extends Ours {
    @Override
    boolean isOnDisk() {
      return true;
    }
  }

  /** The same, and the leader syncs while its followers do. */
  public static class OursInParallel extends OursOnDisk {
    @Override
    Replicated open() {
      return Replicas.withParallelSync(mode, kind());
    }
  }

  /** The floor. */
  public static class Hops extends Concurrent {
    /** The mode whose number of acknowledgements it waits for. */
    @Param({"QUORUM", "SYNC"})
    public Mode mode;

    @Override
    Replicated open() {
      return new Floor(kind(), needed());
    }

    private int needed() {
      return switch (mode) {
        case ASYNC -> 0;
        case SEMI_SYNC -> 1;
        case QUORUM -> members / 2;
        case SYNC -> members - 1;
      };
    }
  }

  /** The same with real disks. */
  public static class HopsOnDisk extends Hops {
    @Override
    boolean isOnDisk() {
      return true;
    }
  }

  /** Our Raft, which always waits for a quorum. */
  public static class OurRaft extends Concurrent {
    @Override
    Replicated open() {
      return new Raft(kind());
    }
  }

  /** The same with real disks. */
  public static class OurRaftOnDisk extends OurRaft {
    @Override
    boolean isOnDisk() {
      return true;
    }
  }

  /** MicroRaft, which always waits for a quorum. */
  public static class Peer extends Concurrent {
    @Override
    Replicated open() {
      return new MicroRaft(members, bytes);
    }
  }

  /** An ordinary client, which has one operation under way. */
  public static class ThroughClient extends Running {
    @Override
    Replicated open() {
      return Replicas.askedByClient(Mode.QUORUM, kind());
    }

    @Override
    int concurrency() {
      return 1;
    }
  }

  /** A write that is requested on the leader's event loop. */
  @Benchmark
  public void replica(Ours running, Measured measured)
      throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** The same with Raft. */
  @Benchmark
  public void raft(OurRaft running, Measured measured)
      throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** The same with copies that are synced to disk. */
  @Benchmark
  @OperationsPerInvocation(Load.BATCH_ON_DISK)
  public void raftOnDisk(OurRaftOnDisk running, Measured measured)
      throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** A write without a protocol. */
  @Benchmark
  public void floor(Hops running, Measured measured) throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** A write that is requested on the leader's event loop, with copies that are synced to disk. */
  @Benchmark
  @OperationsPerInvocation(Load.BATCH_ON_DISK)
  public void replicaOnDisk(OursOnDisk running, Measured measured)
      throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** The same with a leader that syncs while its followers do. */
  @Benchmark
  @OperationsPerInvocation(Load.BATCH_ON_DISK)
  public void parallelOnDisk(OursInParallel running, Measured measured)
      throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** A write without a protocol, with the same syncs. */
  @Benchmark
  @OperationsPerInvocation(Load.BATCH_ON_DISK)
  public void floorOnDisk(HopsOnDisk running, Measured measured)
      throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** A write with MicroRaft. */
  @Benchmark
  public void microRaft(Peer running, Measured measured)
      throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** A write of an ordinary client on its own event loop. */
  @Benchmark
  public void client(ThroughClient running, Measured measured)
      throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }
}
