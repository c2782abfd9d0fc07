package dev.understudy.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import dev.understudy.benchmarks.harness.Talker;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.replica.Replica;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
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
 * Measures the cost of recording a trace: the same run keeps all events, only their hash, or
 * nothing. This does not influence the run itself, so the times can be compared.
 *
 * <p>The measured time is processor time of the whole process, including garbage collection,
 * because other load on the machine influences it less.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(
    value = 1,
    jvmArgsAppend = {"-XX:+UseSerialGC", "-Xms1g", "-Xmx1g"})
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
@State(Scope.Thread)
public class RecordingBenchmark {
  private static final String[] NAMES = {"athens", "byzantium", "cyrene", "delphi", "ephesus"};
  private static final int CLIENTS = 8;

  /** What happens in a run. */
  public enum Story {
    /** Five nodes that only send small messages. */
    TALKERS {
      @Override
      void begin(Cluster cluster) {
        cluster.start(() -> new Talker(Duration.ofMillis(1)), NAMES);
      }
    },
    /** Five replicas with journals on disks, and clients that write without pause. */
    REPLICAS {
      @Override
      void begin(Cluster cluster) {
        cluster.start(() -> new Replica(dev.understudy.replication.Mode.QUORUM), NAMES);
        for (int i = 0; i < CLIENTS; i++) {
          writeForever(cluster.client("client " + i), "key " + i, 0);
        }
      }
    };

    abstract void begin(Cluster cluster);

    private static void writeForever(Client client, String key, long value) {
      client.put(key, "" + value).onSuccess(done -> writeForever(client, key, value + 1));
    }
  }

  /** The processor time for each kind of recording. */
  @AuxCounters(AuxCounters.Type.EVENTS)
  @State(Scope.Thread)
  public static class Processor {
    private final OperatingSystemMXBean system =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    /** Nanoseconds of runs that keep nothing. */
    public long nothing;

    /** Nanoseconds of runs that keep the hash. */
    public long hash;

    /** Nanoseconds of runs that keep every event. */
    public long events;
  }

  /** What happens in a run. */
  @Param({"TALKERS", "REPLICAS"})
  public Story story;

  private int turn;

  /**
   * Runs the same second of virtual time three times, each in a new world, and in alternating
   * order.
   */
  @Benchmark
  public long tell(Processor processor) {
    long sum = 0;
    turn++;
    for (int i = 0; i < 3; i++) {
      Recorder.Keep keep = Recorder.Keep.values()[(turn + i) % 3];
      long before = processor.system.getProcessCpuTime();
      sum += tell(keep);
      long nanos = processor.system.getProcessCpuTime() - before;
      switch (keep) {
        case NOTHING -> processor.nothing += nanos;
        case HASH -> processor.hash += nanos;
        case EVENTS -> processor.events += nanos;
      }
    }
    return sum;
  }

  private long tell(Recorder.Keep keep) {
    try (Cluster cluster = Cluster.simulated(42)) {
      cluster.keep(keep);
      story.begin(cluster);
      cluster.runFor(Duration.ofSeconds(1));
      return cluster.trace().hash();
    }
  }
}
