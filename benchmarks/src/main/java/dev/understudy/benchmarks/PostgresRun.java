package dev.understudy.benchmarks;

import dev.understudy.benchmarks.Contender.Round;
import dev.understudy.benchmarks.PostgresReport.Row;
import dev.understudy.drills.EtcdComparison;
import dev.understudy.drills.MeasuredCluster;
import dev.understudy.postgres.Installation;
import dev.understudy.replication.Mode;
import dev.understudy.service.ProcessProtocol;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Measures processes of ours, of PostgreSQL and of etcd, which take turns in short rounds. */
final class PostgresRun {
  static final int BYTES = 1024;
  static final int FIRST_WRITES = 1000;
  static final List<String> WITH_AIMS = List.of("quorum", "raft");

  /** The environment variable that names some of the systems, with commas between them. */
  private static final String ONLY = "UNDERSTUDY_SYSTEMS";

  /** In the order of their turns, in which those that are compared are close. */
  private static final List<String> SYSTEMS = List.of(
      "postgres-async",
      "async",
      "quorum",
      "postgres-any-1",
      "raft",
      "etcd",
      "postgres-any-2",
      "sync");

  private final Effort effort;
  private final Consumer<String> progress;
  private final Installation installation =
      Installation.find().orElseThrow(() -> new IllegalStateException(Installation.MISSING));
  private final List<String> values = Contender.values(BYTES);
  private final Map<String, Contender> running = new LinkedHashMap<>();
  private final List<Row> rows = new ArrayList<>();

  PostgresRun(Effort effort, Consumer<String> progress) {
    this.effort = effort;
    this.progress = step -> progress.accept("postgres: " + step);
  }

  PostgresReport run() throws InterruptedException {
    Optional<String> etcd = EtcdComparison.version();
    try {
      for (String system : chosen(etcd.isPresent())) {
        running.put(system, start(system));
        progress.accept(system + " runs as processes " + running.get(system).pids());
      }
      warmUp();
      double idle = idleProcessors();
      Duration time = Duration.ofMillis(effort.isQuick() ? 500 : 1000);
      takeTurns(PostgresReport.ALONE, 1, time.dividedBy(2));
      takeTurns(PostgresReport.MANY, Contender.CLIENTS, time);
      for (String system : WITH_AIMS) {
        if (running.containsKey(system)) {
          startAgain(system);
        }
      }
      return PostgresReport.of(effort, installation.version(), etcd.orElse(""), idle, rows);
    } catch (IOException | SQLException failed) {
      throw new IllegalStateException("PostgreSQL does not start: " + failed.getMessage(), failed);
    } finally {
      running.values().forEach(Contender::close);
    }
  }

  static boolean isOurs(String system) {
    return !system.startsWith("postgres") && !system.equals("etcd");
  }

  private List<String> chosen(boolean hasEtcd) {
    List<String> present =
        SYSTEMS.stream().filter(name -> hasEtcd || !name.equals("etcd")).toList();
    String only = System.getenv(ONLY);
    List<String> asked = only == null ? present : List.of(only.split(",", -1));
    if (!present.containsAll(asked)) {
      throw new IllegalArgumentException(
          ONLY + " is '" + only + "': give some of " + String.join(",", present));
    }
    return present.stream().filter(asked::contains).toList();
  }

  private Contender start(String system) throws IOException, InterruptedException, SQLException {
    return switch (system) {
      case "postgres-async" -> Contender.postgres(installation, 0);
      case "postgres-any-1" -> Contender.postgres(installation, 1);
      case "postgres-any-2" -> Contender.postgres(installation, 2);
      case "etcd" -> Contender.of(MeasuredCluster.etcd(Contender.TIMEOUT));
      case "raft" -> Contender.of(MeasuredCluster.ours(system, Contender.TIMEOUT));
      default -> {
        String protocol =
            ProcessProtocol.replication(Mode.valueOf(system.toUpperCase(Locale.ROOT)));
        yield Contender.of(MeasuredCluster.ours(protocol, Contender.TIMEOUT));
      }
    };
  }

  /** Ours need longer, until three JVMs have compiled. A lone writer takes other branches. */
  private void warmUp() throws InterruptedException {
    for (String system : running.keySet()) {
      progress.accept("warming up " + system);
      boolean isOurs = isOurs(system);
      for (int i = 0; i < (isOurs && !effort.isQuick() ? 5 : 1); i++) {
        running.get(system).write(1, values, Duration.ofMillis(isOurs ? 5000 : 300));
        running.get(system).write(Contender.CLIENTS, values, Duration.ofSeconds(isOurs ? 3 : 1));
      }
    }
  }

  /** How many processors all members together use while nobody writes. */
  private double idleProcessors() throws InterruptedException {
    long before = running.values().stream().mapToLong(Contender::processorNanos).sum();
    Thread.sleep(2000);
    return (running.values().stream().mapToLong(Contender::processorNanos).sum() - before) / 2e9;
  }

  /** Every other round goes backwards, so that a drift of the machine favours no system. */
  private void takeTurns(String load, int writers, Duration time) throws InterruptedException {
    List<String> order = new ArrayList<>(running.keySet());
    Map<String, List<Round>> rounds = new LinkedHashMap<>();
    order.forEach(system -> rounds.put(system, new ArrayList<>()));
    int count = effort.isQuick() ? 3 : 10;
    for (int round = 1; round <= count; round++) {
      progress.accept(load + ", round " + round + " of " + count);
      for (String system : order) {
        rounds.get(system).add(running.get(system).write(writers, values, time));
      }
      Collections.reverse(order);
    }
    rounds.forEach((system, its) -> rows.add(Row.of(system, load, its)));
  }

  /** Pairs the first writes to new members with as many to the warm ones. The client is warm. */
  private void startAgain(String system) throws IOException, InterruptedException, SQLException {
    List<Round> cold = new ArrayList<>();
    List<Round> warm = new ArrayList<>();
    int count = effort.isQuick() ? 3 : 5;
    for (int start = 1; start <= count; start++) {
      progress.accept(system + " start " + start + " of " + count);
      try (Contender started = start(system)) {
        cold.add(firstWrites(started));
      }
      warm.add(firstWrites(running.get(system)));
    }
    rows.add(Row.of(system, PostgresReport.COLD, cold));
    rows.add(Row.of(system, PostgresReport.WARM, warm));
  }

  private Round firstWrites(Contender contender) throws InterruptedException {
    return contender.write(1, values, Duration.ofMinutes(1), FIRST_WRITES);
  }
}
