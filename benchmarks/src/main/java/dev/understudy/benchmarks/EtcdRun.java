package dev.understudy.benchmarks;

import dev.understudy.benchmarks.EtcdReport.Failover;
import dev.understudy.benchmarks.EtcdReport.Throughput;
import dev.understudy.drills.EtcdComparison;
import dev.understudy.drills.EtcdComparison.Putter;
import dev.understudy.drills.EtcdComparison.Side;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Measures real processes of our Raft and of etcd in alternating rounds. */
final class EtcdRun {
  static final int CLIENTS = 64;
  static final Duration SHORT_TIMEOUT = Duration.ofMillis(200);
  private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration ROUND = Duration.ofSeconds(4);
  private static final int WARM_UP = 7; // rounds of each length, until all JVMs have compiled
  private static final List<Integer> LENGTHS = List.of(Kind.SHORT, 1024);

  private final Effort effort;
  private final Consumer<String> progress;

  EtcdRun(Effort effort, Consumer<String> progress) {
    this.effort = effort;
    this.progress = progress;
  }

  EtcdReport run() throws InterruptedException {
    String version = EtcdComparison.version().orElseThrow();
    return EtcdReport.of(effort, version, throughput(), failovers());
  }

  List<Throughput> throughput() {
    List<Throughput> rows = new ArrayList<>();
    try (EtcdComparison both = new EtcdComparison(USUAL_TIMEOUT)) {
      Map<Side, List<Putter>> clients = new EnumMap<>(Side.class);
      for (Side side : Side.values()) {
        clients.put(
            side, Stream.generate(() -> both.client(side)).limit(CLIENTS).toList());
      }
      progress.accept("etcd: warming up");
      for (int round = 0; round < (effort.isQuick() ? 2 : WARM_UP); round++) {
        for (int bytes : LENGTHS) {
          clients.values().forEach(side -> write(side, bytes, ROUND, new ConcurrentHistogram(3)));
        }
      }
      LENGTHS.forEach(bytes -> rows.addAll(throughput(clients, bytes)));
    }
    return rows;
  }

  private List<Throughput> throughput(Map<Side, List<Putter>> clients, int bytes) {
    progress.accept("etcd: " + CLIENTS + " clients write values of " + Kind.words(bytes));
    Map<Side, List<Double>> rates = new EnumMap<>(Side.class);
    Map<Side, Histogram> micros = new EnumMap<>(Side.class);
    for (int round = 0; round < (effort.isQuick() ? 2 : 7); round++) {
      for (Side side : Side.values()) {
        Histogram latency = micros.computeIfAbsent(side, first -> new ConcurrentHistogram(3));
        rates
            .computeIfAbsent(side, first -> new ArrayList<>())
            .add(write(clients.get(side), bytes, ROUND, latency));
      }
    }
    return Stream.of(Side.values())
        .map(side -> new Throughput(
            side,
            bytes,
            Figure.of(rates.get(side)),
            micros.get(side).getValueAtPercentile(50) / 1e3,
            micros.get(side).getValueAtPercentile(99) / 1e3))
        .toList();
  }

  /** Each client writes one value after the other for this long. Returns the writes per second. */
  private static double write(List<Putter> clients, int bytes, Duration time, Histogram micros) {
    Writes writes = new Writes(bytes);
    long before = micros.getTotalCount();
    long began = System.nanoTime();
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (Putter client : clients) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      ends.add(end);
      writeUntil(began + time.toNanos(), client, writes, micros, end);
    }
    ends.forEach(CompletableFuture::join);
    return (micros.getTotalCount() - before) * 1e9 / (System.nanoTime() - began);
  }

  private static void writeUntil(
      long nanos, Putter client, Writes writes, Histogram micros, CompletableFuture<Void> end) {
    long began = System.nanoTime();
    if (began >= nanos) {
      end.complete(null);
      return;
    }
    Command.Put put;
    synchronized (writes) {
      put = writes.next();
    }
    client.put(put.key(), put.value()).whenComplete((done, failure) -> {
      if (failure == null) {
        micros.recordValue((System.nanoTime() - began) / 1000);
        writeUntil(nanos, client, writes, micros, end);
      } else {
        end.completeExceptionally(failure);
      }
    });
  }

  List<Failover> failovers() {
    int kills = effort.isQuick() ? 5 : 30;
    Map<Side, List<Double>> millis = new EnumMap<>(Side.class);
    try (EtcdComparison both = new EtcdComparison(SHORT_TIMEOUT)) {
      for (int kill = 1; kill <= kills; kill++) {
        progress.accept("etcd: kill " + kill + " of " + kills);
        for (Side side : Side.values()) {
          millis
              .computeIfAbsent(side, first -> new ArrayList<>())
              .add(both.killLeader(side).toNanos() / 1e6);
        }
      }
    }
    return Stream.of(Side.values())
        .map(side -> new Failover(side, Percentiles.of(millis.get(side))))
        .toList();
  }
}
