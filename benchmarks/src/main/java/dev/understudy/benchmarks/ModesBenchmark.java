package dev.understudy.benchmarks;

import dev.understudy.benchmarks.harness.BareWork;
import dev.understudy.benchmarks.harness.BareWork.Steps;
import dev.understudy.benchmarks.harness.FairFloor;
import dev.understudy.benchmarks.harness.FairFloor.Syncs;
import dev.understudy.benchmarks.harness.Floor;
import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.harness.LastWriterWins;
import dev.understudy.benchmarks.harness.Replicas;
import dev.understudy.benchmarks.statistics.Forks;
import dev.understudy.cluster.Node;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.service.OwnNode;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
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
 * Measures how long a write waits in each mode. One operation is one acknowledged write to three
 * replicas: JMH's thread hands it to the leader's event loop, and sleeps until the answer. The
 * replicas are {@link LogReplica}s, unless a parameter names another class.
 *
 * <p>Each iteration has new replicas. Their threads then get new places on the processors, so a fork
 * does not keep one lucky placement, and no idle cluster disturbs the one that is measured.
 */
@BenchmarkMode(org.openjdk.jmh.annotations.Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(
    value = 3,
    jvmArgs = {"-XX:+UseParallelGC", "-Xms1g", "-Xmx2g", "-XX:+AlwaysPreTouch"})
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 10, time = 500, timeUnit = TimeUnit.MILLISECONDS)
public class ModesBenchmark {
  public static final int BYTES = 1024;
  public static final Duration ROUND_TRIP = Duration.ofMillis(10);

  /** The system property with the folder in which a learner's node was saved. */
  public static final String NODE = "understudy.node";

  /** The system property that is true if that node is a replica of E06, and no store. */
  public static final String HAS_MODES = "understudy.node.has.modes";

  /** The implementation that stands for such a replica. */
  public static final String YOURS = "yours";

  /** The implementation that students read. */
  public static final String LOG_REPLICA = "LogReplica";

  /** The large implementation, with snapshots and changes of mode and members. */
  public static final String REPLICA = "Replica";

  /** The large implementation, with a leader that syncs while its followers do. */
  public static final String PARALLEL = "Replica.withParallelSync";

  /** The implementation without a leader, in which the last writer wins. It is asynchronous. */
  public static final String ACTIVE_ACTIVE = "ActiveActiveNode";

  /** The implementation with consensus. It waits for a quorum, and syncs in parallel. */
  public static final String RAFT = "RaftServer";

  /** In place of an implementation: all rows take turns. */
  public static final String ALL = "all";

  /** In place of an implementation: the rows of the short table take turns. */
  public static final String SUMMARY = "summary";

  /** A log without snapshots gets at most this many measured writes. Each keeps 2 KiB of heap. */
  static final int MAX_LOG_WRITES = 10_000;

  private static final Map<String, Mode> ONLY_MODE =
      Map.of(ACTIVE_ACTIVE, Mode.ASYNC, RAFT, Mode.QUORUM);
  private static final RaftOptions QUICK_ELECTION = // each iteration begins with one
      RaftOptions.defaults().withElectionTimeout(Duration.ofMillis(150));
  private static final int FIRST_WRITES = 3; // not measured, because they start threads
  private static final List<Subject> FLOORS =
      Stream.of(Syncs.values()).map(Subject::floor).toList();

  /** Where the copies are. */
  public enum Setting {
    MEMORY,
    DISK,
    /** On disks, and one of the two followers is a {@link #ROUND_TRIP} away. */
    DISTANT
  }

  /** What an iteration measures. A learner's store has no mode, and a baseline no setting either. */
  public record Subject(Setting setting, String implementation, Mode mode) {
    public static final Subject HOP = new Subject(null, "hop", null);

    /** These steps without replicas. */
    public static Subject bare(Steps steps) {
      return new Subject(null, steps.name(), null);
    }

    /** These syncs by plain threads. */
    public static Subject floor(Syncs syncs) {
      return new Subject(null, syncs.name(), null);
    }

    /** True if the leader syncs while its followers do. */
    public boolean syncsInParallel() {
      return implementation.equals(PARALLEL) || implementation.equals(RAFT);
    }

    /** True if no snapshot ever shortens the log. */
    boolean keepsWholeLog() {
      return implementation.equals(LOG_REPLICA) || implementation.equals(YOURS);
    }

    /** The rows of the short table in one setting. */
    public static List<Subject> summary(Setting setting) {
      return List.of(
          new Subject(setting, ACTIVE_ACTIVE, Mode.ASYNC),
          new Subject(setting, LOG_REPLICA, Mode.ASYNC),
          new Subject(setting, LOG_REPLICA, Mode.QUORUM),
          new Subject(setting, RAFT, Mode.QUORUM),
          new Subject(setting, LOG_REPLICA, Mode.SYNC));
    }

    /** A round of turns of {@link #ALL} or {@link #SUMMARY}. The handover shows a busy machine. */
    public static List<Subject> round(String rows) {
      return rows.equals(ALL)
          ? everything()
          : Stream.of(List.of(HOP), summary(Setting.DISK), summary(Setting.DISTANT))
              .flatMap(List::stream)
              .toList();
    }

    /** Rows in memory have two turns, because placement changes them most. */
    private static List<Subject> everything() {
      if (Boolean.getBoolean(HAS_MODES)) {
        return yoursAndOurs();
      }
      List<Subject> all = baselines(Syncs.values());
      for (Setting setting :
          List.of(Setting.MEMORY, Setting.DISK, Setting.MEMORY, Setting.DISTANT)) {
        for (String implementation : List.of(LOG_REPLICA, REPLICA)) {
          for (Mode mode : Mode.values()) {
            all.add(new Subject(setting, implementation, mode));
          }
        }
        if (setting != Setting.MEMORY) {
          all.add(new Subject(setting, PARALLEL, Mode.QUORUM));
        }
        all.add(new Subject(setting, ACTIVE_ACTIVE, Mode.ASYNC));
        all.add(new Subject(setting, RAFT, Mode.QUORUM));
        if (System.getProperty(NODE) != null) {
          Class<?> node = own().rewritten(unchanged -> unchanged);
          all.add(new Subject(setting, node.getSimpleName(), null));
        }
      }
      return all;
    }

    private static List<Subject> baselines(Syncs... floors) {
      List<Subject> all = new ArrayList<>(List.of(HOP));
      for (Steps steps : Steps.values()) {
        all.add(bare(steps));
      }
      for (Syncs syncs : floors) {
        all.add(floor(syncs));
      }
      return all;
    }

    private static List<Subject> yoursAndOurs() {
      List<Subject> all = baselines(Syncs.LEADER, Syncs.MAJORITY, Syncs.ALL);
      for (Setting setting : List.of(Setting.DISK, Setting.DISTANT)) {
        for (Mode mode : List.of(Mode.ASYNC, Mode.SEMI_SYNC, Mode.SYNC)) {
          all.add(new Subject(setting, YOURS, mode));
          all.add(new Subject(setting, LOG_REPLICA, mode));
        }
      }
      return all;
    }
  }

  /** The replicas of one thread. */
  @State(Scope.Thread)
  public static class Writer {
    /** Where the copies are. */
    @Param
    public Setting setting;

    /**
     * Also {@link #REPLICA}, {@link #PARALLEL}, {@link #ACTIVE_ACTIVE} or {@link #RAFT}. With {@link
     * #ALL} or {@link #SUMMARY}, rows take turns.
     */
    @Param(LOG_REPLICA)
    public String implementation;

    /** What a write waits for. */
    @Param
    public Mode mode;

    private final Map<Setting, Replicas> stores = new EnumMap<>(Setting.class);
    private List<Subject> subjects;
    private Class<?> yours; // loaded once, so that its compiled code outlives an iteration
    private int iteration;
    private Subject current;
    private long writes; // to the current replicas
    Runnable write;
    private Runnable stop;

    /** Starts a learner's stores, which live through the fork because elections take long. */
    @Setup
    public void choose() {
      Mode possible = ONLY_MODE.getOrDefault(implementation, mode);
      if (mode != possible) {
        throw new IllegalArgumentException(
            implementation + " has no mode " + mode + ": add -p mode=" + possible);
      }
      subjects = implementation.equals(ALL) || implementation.equals(SUMMARY)
          ? Subject.round(implementation)
          : List.of(new Subject(setting, implementation, mode));
      if (Boolean.getBoolean(HAS_MODES)) {
        yours = own().rewritten(unchanged -> unchanged);
      }
      for (Subject subject : subjects) {
        if (subject.mode() == null && subject.setting() != null) {
          stores.computeIfAbsent(subject.setting(), where -> start(own(), where));
        }
      }
      if (subjects.size() > 1) { // a single row has all of JMH's warm-up to itself
        warmUpEachClass();
      }
    }

    /** A class with records of its own would otherwise be encoded by cold code, and look slow. */
    private void warmUpEachClass() {
      for (Subject subject : subjects) {
        Mode first = ONLY_MODE.getOrDefault(subject.implementation(), Mode.ASYNC);
        if (subject.setting() == Setting.DISK && subject.mode() == first) {
          try (Replicas replicas = start(() -> replica(subject, yours), Setting.DISK)) {
            replicas.warmUp(16);
          }
        }
      }
      if (stores.containsKey(Setting.DISK)) {
        stores.get(Setting.DISK).warmUp(1); // a learner's store may expect one request at a time
      }
    }

    /** Starts the replicas whose turn it is. */
    @Setup(Level.Iteration)
    public void begin() {
      open(Forks.turn(subjects, iteration++));
    }

    /** Replaces replicas whose log would otherwise fill the heap in a long iteration. Not timed. */
    @Setup(Level.Invocation)
    public void limitLog() {
      if (writes == MAX_LOG_WRITES && current.keepsWholeLog()) {
        end();
        open(current);
      }
      writes++;
    }

    private void open(Subject subject) {
      current = subject;
      writes = 0;
      if (subject.equals(Subject.HOP)) {
        Hop hop = new Hop();
        write = hop::call;
        stop = hop::stop;
      } else if (FLOORS.contains(subject)) {
        FairFloor floor = FairFloor.onDisk(Syncs.valueOf(subject.implementation()), BYTES);
        for (int i = 0; i < FIRST_WRITES; i++) {
          floor.write();
        }
        write = floor::write;
        stop = floor::close;
      } else if (subject.setting() == null) {
        Steps steps = Steps.valueOf(subject.implementation());
        BareWork work = new BareWork(BYTES, ROUND_TRIP);
        work.run(steps); // starts the timers' thread
        write = () -> work.run(steps);
        stop = work::close;
      } else if (subject.mode() == null) {
        write = stores.get(subject.setting())::put;
        stop = () -> {};
      } else {
        Replicas replicas = start(() -> replica(subject, yours), subject.setting());
        write = replicas::put;
        stop = replicas::close;
      }
    }

    /** Stops the current replicas. */
    @TearDown(Level.Iteration)
    public void end() {
      LockSupport.parkNanos(
          3_000_000); // for the messages and syncs that the last write left behind
      stop.run();
    }

    /** Stops a learner's stores. */
    @TearDown
    public void stopStores() {
      stores.values().forEach(Replicas::close);
    }
  }

  /** An event loop that only answers. */
  @State(Scope.Thread)
  public static class Hop {
    private final Floor floor = new Floor(new Kind(1, BYTES, false), 0);

    void call() {
      CompletableFuture<Boolean> answer = new CompletableFuture<>();
      floor.onLeader(() -> answer.complete(true));
      Replicas.await(answer);
    }

    /** Stops the event loop. */
    @TearDown
    public void stop() {
      floor.close();
    }
  }

  /** One acknowledged write. */
  @Benchmark
  public void write(Writer writer) {
    writer.write.run();
  }

  /**
   * The handover to an idle event loop and back. It must wake the loop's thread, so a write can be
   * quicker: it may find the leader awake, and busy with the followers' answers to the last one.
   */
  @Benchmark
  public void hop(Hop hop) {
    hop.call();
  }

  private static Replicas start(OwnNode own, Setting setting) {
    return own.setUp()
        .map(setUp -> prepared(new Replicas(setUp, kind(setting), false), setting))
        .orElseGet(() -> start(() -> own.create(Duration.ofSeconds(1)), setting));
  }

  private static Replicas start(Supplier<Node> factory, Setting setting) {
    return prepared(new Replicas(factory, kind(setting), false), setting);
  }

  private static Kind kind(Setting setting) {
    return new Kind(3, BYTES, setting != Setting.MEMORY);
  }

  private static Replicas prepared(Replicas replicas, Setting setting) {
    replicas.put(); // finds the leader
    if (setting == Setting.DISTANT) {
      replicas.moveFollowerAway(ROUND_TRIP);
    }
    for (int i = 0; i < FIRST_WRITES; i++) {
      replicas.put();
    }
    return replicas;
  }

  static Node replica(Subject subject, Class<?> yours) {
    return switch (subject.implementation()) {
      case LOG_REPLICA -> new LogReplica(subject.mode());
      case REPLICA -> new Replica(subject.mode());
      case PARALLEL -> new Replica(subject.mode()).withParallelSync();
      case ACTIVE_ACTIVE -> new LastWriterWins();
      case RAFT -> new RaftServer(new KeyValueMachine(), QUICK_ELECTION);
      case YOURS -> create(yours, subject.mode());
      default ->
        throw new IllegalArgumentException(
            "expected the implementation LogReplica, Replica, " + PARALLEL + ", " + ACTIVE_ACTIVE
                + " or " + RAFT + ", but got " + subject.implementation());
    };
  }

  /** JMH demands a package, and code in a package cannot name a class that has none. */
  private static Node create(Class<?> replica, Mode mode) {
    try {
      Constructor<?> constructor = replica.getDeclaredConstructor(Mode.class, SemiSync.class);
      constructor.setAccessible(true);
      return (Node) constructor.newInstance(mode, SemiSync.DEFAULT);
    } catch (ReflectiveOperationException failed) {
      throw new IllegalArgumentException(
          "cannot create " + replica.getName() + " in the mode " + mode + ": " + failed.getCause(),
          failed);
    }
  }

  private static OwnNode own() {
    return OwnNode.in(Path.of(System.getProperty(NODE)));
  }
}
