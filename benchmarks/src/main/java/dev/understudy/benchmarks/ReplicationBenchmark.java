package dev.understudy.benchmarks;

import dev.understudy.replication.Mode;
import java.util.List;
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
@Warmup(iterations = ReplicationBenchmark.WARM_UP, time = 1)
@Measurement(iterations = 2, time = 1)
@State(Scope.Benchmark)
public class ReplicationBenchmark {
  static final int WARM_UP = 8; // after three iterations it still doubled its speed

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

  /** A system under load, or several that take turns by iteration. */
  @State(Scope.Benchmark)
  public abstract static class Running {
    /** The number of copies, including the leader's. */
    @Param({"3", "5"})
    public int members;

    /** The length of a value. */
    @Param({"16", "1024"})
    public int bytes;

    private List<Replicated> systems;
    private int iteration;
    private Load load;
    private Measured measured;

    abstract List<Replicated> open();

    abstract int concurrency();

    boolean isOnDisk() {
      return false;
    }

    Kind kind() {
      return new Kind(members, bytes, isOnDisk());
    }

    /** Starts the systems. */
    @Setup
    public void startSystems() {
      systems = open();
    }

    /** Starts the load. */
    @Setup(Level.Iteration)
    public void start() throws InterruptedException, TimeoutException {
      Replicated system = systems.get(iteration++ % systems.size());
      load = new Load(system, concurrency(), isOnDisk() ? Load.BATCH_ON_DISK : Load.BATCH);
      load.start();
    }

    /** Stops the load, and reads the results. */
    @TearDown(Level.Iteration)
    public void stop() {
      load.stop();
      measured.readFrom(load);
    }

    /** Stops the systems. */
    @TearDown
    public void stopSystems() {
      systems.forEach(Replicated::close);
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
    List<Replicated> open() {
      return List.of(Replicas.asked(mode, kind()));
    }
  }

  /** The floor. */
  public static class Hops extends Concurrent {
    /** The mode whose number of acknowledgements it waits for. */
    @Param({"QUORUM", "SYNC"})
    public Mode mode;

    @Override
    List<Replicated> open() {
      return List.of(new Floor(kind(), needed()));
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

  /** Our Raft, which always waits for a quorum. */
  public static class OurRaft extends Concurrent {
    @Override
    List<Replicated> open() {
      return List.of(new Raft(kind()));
    }
  }

  /**
   * The floor and our systems with real disks, all waiting for a quorum. They take turns, because the
   * speed of a disk drifts by more than they differ.
   */
  public static class OnDisk extends Concurrent {
    /** The names of the systems in the report, in the order of their turns. */
    static final List<String> SYSTEMS = List.of("floor", "replica", "parallel", "raft");

    @Override
    List<Replicated> open() {
      return List.of(
          new Floor(kind(), members / 2),
          Replicas.asked(Mode.QUORUM, kind()),
          Replicas.withParallelSync(Mode.QUORUM, kind()),
          new Raft(kind()));
    }

    @Override
    boolean isOnDisk() {
      return true;
    }
  }

  /** MicroRaft, which always waits for a quorum. */
  public static class Peer extends Concurrent {
    @Override
    List<Replicated> open() {
      return List.of(new MicroRaft(members, bytes));
    }
  }

  /** An ordinary client, which has one operation under way. */
  public static class ThroughClient extends Running {
    @Override
    List<Replicated> open() {
      return List.of(Replicas.askedByClient(Mode.QUORUM, kind()));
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

  /** A write without a protocol. */
  @Benchmark
  public void floor(Hops running, Measured measured) throws InterruptedException, TimeoutException {
    running.awaitBatch(measured);
  }

  /** A write with copies that are synced to disk. */
  @Benchmark
  @OperationsPerInvocation(Load.BATCH_ON_DISK)
  public void onDisk(OnDisk running, Measured measured)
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
