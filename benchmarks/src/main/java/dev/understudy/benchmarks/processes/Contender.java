package dev.understudy.benchmarks.processes;

import dev.understudy.benchmarks.harness.Scratch;
import dev.understudy.benchmarks.harness.Writes;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.drills.EtcdComparison.Putter;
import dev.understudy.drills.MeasuredCluster;
import dev.understudy.postgres.Installation;
import dev.understudy.postgres.PostgresCluster;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Three processes of one system, and the clients that write to it in rounds. */
public final class Contender implements AutoCloseable {
  public static final int CLIENTS = 64;
  public static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final int KEYS = 16; // of each client: shared keys would measure row locks
  private static final int MAX_SETTLE_POLLS = 30;
  private static final String UPSERT =
      "insert into store values (?, ?) on conflict (key) do update set value = excluded.value";

  /** One round. The processor time is that of members and clients, including their work after the round. */
  public record Round(double writesPerSecond, Histogram micros, double processorMicrosPerWrite) {
    /** Two rounds of the same length as one. */
    Round and(Round other) {
      Histogram both = micros.copy();
      both.add(other.micros);
      return new Round(
          (writesPerSecond + other.writesPerSecond) / 2,
          both,
          (processorMicrosPerWrite + other.processorMicrosPerWrite) / 2);
    }

    /** Its rate and its latency, in words. */
    public String text() {
      return Figure.digits(writesPerSecond) + " writes/s, p50 "
          + Figure.digits(micros.getValueAtPercentile(50) / 1e3) + " ms, p99 "
          + Figure.digits(micros.getValueAtPercentile(99) / 1e3) + " ms";
    }

    public static Figure figure(List<Round> rounds, Function<Round, Double> value) {
      return Figure.of(rounds.stream().map(value).toList());
    }

    public static Figure millis(List<Round> rounds, int percentile) {
      return figure(rounds, round -> round.micros().getValueAtPercentile(percentile) / 1e3);
    }
  }

  private final Runnable end;
  private final PostgresCluster postgres; // null for other systems
  private final List<Long> pids;
  private final BiConsumer<Loop, Integer> clients; // runs a loop with this many writers
  private final List<ProcessHandle> processes; // PostgreSQL has one for each connection

  private Contender(
      Runnable end, PostgresCluster postgres, List<Long> pids, BiConsumer<Loop, Integer> clients) {
    this.end = end;
    this.postgres = postgres;
    this.pids = pids;
    this.clients = clients;
    processes = pids.stream()
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .flatMap(member -> Stream.concat(Stream.of(member), member.descendants()))
        .toList();
  }

  /** Ours or etcd. A client sends its next write from the thread that got the answer. */
  public static Contender of(MeasuredCluster cluster) {
    List<Putter> clients = Stream.generate(cluster::client).limit(CLIENTS).toList();
    return new Contender(
        cluster::close, null, cluster.pids(), (loop, writers) -> loop.run(clients, writers));
  }

  /** The members of a library, which another process ends. Each writer takes one of these clients. */
  static Contender of(List<Long> pids, List<Putter> clients) {
    return new Contender(() -> {}, null, pids, (loop, writers) -> loop.run(clients, writers));
  }

  public static Contender of(FloorCluster floor) {
    return new Contender(
        floor::close,
        null,
        floor.pids(),
        (loop, writers) ->
            floor.write(writers, loop.values().get(0), loop.endNanos(), loop.micros()));
  }

  /** PostgreSQL that waits for this many standbys. A client has a connection and a thread. */
  public static Contender postgres(Installation installation, int awaited)
      throws IOException, InterruptedException, SQLException {
    Scratch scratch = new Scratch();
    PostgresCluster cluster = new PostgresCluster(installation, scratch.make(), awaited);
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
    List<Long> pids = cluster.start();
    try (Statement setup = cluster.connect().createStatement()) {
      // The free space lets a row's next version stay in its page, with no new index entry.
      setup.execute("create table store (key text primary key, value text) with (fillfactor = 50)");
    }
    List<Putter> clients = new ArrayList<>();
    while (clients.size() < CLIENTS) {
      PreparedStatement upsert = cluster.connect().prepareStatement(UPSERT);
      clients.add((key, value) -> execute(upsert, key, value));
    }
    Runnable end = () -> {
      cluster.close();
      scratch.remove();
    };
    return new Contender(end, cluster, pids, (loop, writers) -> loop.run(clients, writers));
  }

  private static CompletableFuture<?> execute(PreparedStatement upsert, String key, String value) {
    try {
      upsert.setString(1, key);
      upsert.setString(2, value);
      return CompletableFuture.completedFuture(upsert.executeUpdate());
    } catch (SQLException failed) {
      return CompletableFuture.failedFuture(failed);
    }
  }

  /** Values of this length, made before any round. */
  public static List<String> values(int bytes) {
    Writes writes = new Writes(bytes);
    return Stream.generate(() -> writes.next().value()).limit(1009).toList();
  }

  /** The ids of the members, the leader's first. */
  public List<Long> pids() {
    return pids;
  }

  /** One round of this system and one of the other, in the order ABBA, which cancels a drift. */
  public List<Round> takeTurns(Contender other, int writers, List<String> values, Duration turn)
      throws InterruptedException {
    Round first = write(writers, values, turn);
    Round theirs = other.write(writers, values, turn).and(other.write(writers, values, turn));
    return List.of(first.and(write(writers, values, turn)), theirs);
  }

  /** Each writer writes one value after the other. Returns when the members are idle again. */
  public Round write(int writers, List<String> values, Duration time) throws InterruptedException {
    long used = processorNanos() + clientNanos();
    Histogram micros = new ConcurrentHistogram(3);
    long began = System.nanoTime();
    clients.accept(new Loop(values, began + time.toNanos(), micros), writers);
    double rate = micros.getTotalCount() * 1e9 / (System.nanoTime() - began);
    settle();
    return new Round(
        rate, micros, (processorNanos() + clientNanos() - used) / 1e3 / micros.getTotalCount());
  }

  /** Keeps a follower's backlog, a snapshot and the compiler out of the next system's round. */
  private void settle() throws InterruptedException {
    try {
      if (postgres != null) {
        postgres.settle();
      }
    } catch (SQLException failed) {
      throw new IllegalStateException("PostgreSQL has failed: " + failed.getMessage(), failed);
    }
    for (int poll = 0; poll < MAX_SETTLE_POLLS; poll++) {
      long before = processorNanos();
      Thread.sleep(100);
      if (processorNanos() - before <= Duration.ofMillis(10).toNanos()) { // one tick of the kernel
        return;
      }
    }
  }

  private static long clientNanos() {
    return ProcessHandle.current()
        .info()
        .totalCpuDuration()
        .orElse(Duration.ZERO)
        .toNanos();
  }

  /** The processor time that the members have used. */
  public long processorNanos() {
    return processes.stream()
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  @Override
  public void close() {
    end.run();
  }

  /** The closed loop of a round, for clients that block and for those that do not. */
  private record Loop(List<String> values, long endNanos, Histogram micros) {
    void run(List<Putter> clients, int writers) {
      IntStream.range(0, writers)
          .mapToObj(number -> start(clients.get(number), number))
          .toList()
          .forEach(CompletableFuture::join);
    }

    private CompletableFuture<Void> start(Putter client, int number) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      new Thread(() -> writeFrom(0, client, number, end), "writer " + number).start();
      return end;
    }

    private void writeFrom(int first, Putter client, int number, CompletableFuture<Void> end) {
      for (int i = first; i == 0 || System.nanoTime() < endNanos; i++) {
        String key = "key" + (number * KEYS + i % KEYS);
        String value = values.get((number * KEYS + i) % values.size());
        long began = System.nanoTime();
        CompletableFuture<Void> write = client
            .put(key, value)
            .thenRun(() -> micros.recordValue((System.nanoTime() - began) / 1000))
            .toCompletableFuture();
        if (!write.isDone() || write.isCompletedExceptionally()) {
          int next = i + 1;
          var _ = write
              .thenRun(() -> writeFrom(next, client, number, end))
              .exceptionally(failure -> {
                end.completeExceptionally(failure);
                return null;
              });
          return;
        }
      }
      end.complete(null);
    }
  }
}
