package dev.understudy.benchmarks.harness;

import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One row of {@code ReplicationBenchmark}: a system and the number of writes in flight. */
public record Cell(String system, Mode mode, Kind kind, int concurrency) {
  /** The rows in memory. ASYNC and SEMI_SYNC have no floor. */
  static List<Cell> inMemory(boolean isQuick) {
    List<Cell> cells = new ArrayList<>();
    Kind usual = new Kind(3, Kind.SHORT, false);
    for (int concurrency : List.of(256, 1)) {
      cells.addAll(quorums(usual, concurrency));
      if (!isQuick) {
        Stream.of(Mode.ASYNC, Mode.SEMI_SYNC, Mode.SYNC)
            .forEach(mode -> cells.add(new Cell("replica", mode, usual, concurrency)));
        cells.add(new Cell("floor", Mode.SYNC, usual, concurrency));
      }
    }
    cells.add(new Cell("client", Mode.QUORUM, usual, 1));
    if (!isQuick) {
      cells.addAll(quorums(new Kind(5, Kind.SHORT, false), 256));
      cells.addAll(quorums(new Kind(3, 1024, false), 256));
    }
    return cells;
  }

  /** The rows on disk, with each of these numbers of writes in flight. */
  static List<Cell> onDisk(Integer... concurrencies) {
    return Stream.of(concurrencies)
        .flatMap(concurrency -> quorums(new Kind(3, 1024, true), concurrency).stream())
        .toList();
  }

  private static List<Cell> quorums(Kind kind, int concurrency) {
    return Stream.of("floor", "replica", "raft", kind.onDisk() ? "parallel" : "microRaft")
        .map(system -> new Cell(system, Mode.QUORUM, kind, concurrency))
        .toList();
  }

  /** The rows of a group, which take turns in one JVM. */
  public static List<Cell> of(String group) {
    return switch (group) {
      case "memory" -> inMemory(false);
      case "memory-quick" -> inMemory(true);
      case "disk" -> onDisk(256, 1);
      case "disk-256" -> onDisk(256);
      default -> throw new IllegalArgumentException("no group of rows is called " + group);
    };
  }

  /** Starts the system. */
  public Replicated open() {
    if (system.equals("microRaft") && kind.onDisk()) {
      throw new IllegalArgumentException("MicroRaft runs only in memory here: measure inMemory");
    }
    return switch (system) {
      case "replica" -> Replicas.asked(mode, kind);
      case "parallel" -> new Replicas(() -> new Replica(mode).withParallelSync(), kind, false);
      case "client" -> new Replicas(() -> new Replica(mode), kind, true);
      case "raft" -> Replicas.raft(kind);
      case "floor" -> new Floor(kind, mode.copies(kind.members(), 1) - 1);
      case "microRaft" -> new MicroRaft(kind.members(), kind.bytes());
      default ->
        throw new IllegalArgumentException("expected the system replica, parallel, client, raft,"
            + " floor or microRaft, but got " + system);
    };
  }
}
